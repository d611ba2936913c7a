// @ts-check
import { node } from "../../api.js";

// One Chandy-Lamport snapshot, started at n1. Unlike the lab's solution, it keeps what it has recorded on display.
let balance = 100;
/** @type {number | undefined} */
let saved;
let caught = 0;
// The peers whose marker has not arrived yet.
/** @type {Set<string>} */
let awaits = new Set();
/** @type {number[]} */
const reports = [];
/** @type {((total: number) => void) | undefined} */
let respond;

node.on("transfer", (request) => {
  const { to, amount } = request.body;
  balance -= amount;
  node.send(to, { type: "money", amount });
  node.reply(request, { type: "transfer_ok" });
});

node.on("money", ({ src, body }) => {
  balance += body.amount;
  if (awaits.has(src)) caught += body.amount;
});

function record() {
  awaits = new Set(node.peers);
  for (const peer of node.peers) node.send(peer, { type: "marker" });
  return balance;
}

node.on("snapshot", (request) => {
  if (node.id !== "n1" || respond) return node.reply(request, { type: "error", code: 10 });
  respond = (total) => node.reply(request, { type: "snapshot_ok", total });
  saved = record();
});

node.on("marker", ({ src }) => {
  saved ??= record();
  awaits.delete(src);
  if (awaits.size > 0) return;
  if (node.id === "n1") collect(saved + caught);
  else node.send("n1", { type: "report", amount: saved + caught });
});

/** @param {number} amount */
function collect(amount) {
  if (reports.push(amount) === node.ids.length) respond?.(reports.reduce((a, b) => a + b));
}

node.on("report", ({ body }) => collect(body.amount));

node.show(() => ({ balance, saved, caught, awaits }), {
  cards: { balance: "number", saved: "tiles", awaits: "channels" },
  about: { kind: "snapshot", field: "saved", caught: "caught", total: 300 },
  spacetime: { ms: 280, cut: "saved" },
  carries: ["amount", "total"],
  colors: { money: "amber", transfer: "amber", caught: "amber", saved: "plum", marker: "plum" },
  labels: {
    balance: { en: "has", zh: "余额" },
    saved: { zh: "记下" },
    transfer: { en: "send", zh: "转账" },
    transfer_ok: { en: "sent", zh: "已转出" },
    money: { en: "$", zh: "¥" },
    snapshot: { en: "audit", zh: "审计" },
    snapshot_ok: { en: "total", zh: "合计" },
    marker: { zh: "标记" },
    report: { zh: "报告" },
    caught: { en: "in flight", zh: "在途" },
    awaits: { en: "link being recorded", zh: "正在记录的链路" },
  },
});
