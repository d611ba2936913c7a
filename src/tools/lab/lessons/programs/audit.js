// @ts-check
import { node } from "../../api.js";

// Adds up the balances that the banks report, and so misses money in flight.
let balance = 100;
/** @type {number | undefined} */
let saved;

node.on("transfer", (request) => {
  const { to, amount } = request.body;
  balance -= amount;
  node.send(to, { type: "money", amount });
  node.reply(request, { type: "transfer_ok" });
});

node.on("money", ({ body }) => (balance += body.amount));

node.on("snapshot", async (request) => {
  saved = balance;
  const reports = await Promise.all(node.peers.map((peer) => node.rpc(peer, { type: "ask" }, 900)));
  if (reports.every(Boolean)) node.reply(request, { type: "snapshot_ok", total: reports.reduce((sum, report) => sum + report?.saved, saved) });
});

node.on("ask", (message) => {
  saved = balance;
  node.reply(message, { type: "ask_ok", saved });
});

node.show(() => ({ balance, saved }), {
  cards: { balance: "number", saved: "tiles" },
  about: { kind: "snapshot", field: "saved", total: 300 },
  carries: ["amount", "saved", "total"],
  colors: { money: "amber", transfer: "amber", saved: "plum", ask_ok: "plum" },
  labels: {
    balance: { en: "has", zh: "余额" },
    saved: { zh: "记下" },
    transfer: { en: "send", zh: "转账" },
    transfer_ok: { en: "sent", zh: "已转出" },
    money: { en: "$", zh: "¥" },
    snapshot: { en: "audit", zh: "审计" },
    snapshot_ok: { en: "total", zh: "合计" },
    ask: { zh: "询问" },
    ask_ok: { en: "saved", zh: "记下" },
  },
});
