// @ts-check
import { node } from "../../api.js";

let balance = 100;
let lastId = 0;
/** @type {Map<number, { balance: number, open: Set<string>, transfers: object[] }>} */
const recordings = new Map();
// At n1: each snapshot's request, and the reports so far.
const collections = new Map();

node.on("transfer", (request) => {
  const { to, amount } = request.body;
  balance -= amount;
  node.send(to, { type: "money", amount });
  node.reply(request, { type: "transfer_ok" });
});

node.on("money", ({ src, body: { amount } }) => {
  balance += amount;
  for (const { open, transfers } of recordings.values()) {
    if (open.has(src)) transfers.push({ from: src, to: node.id, amount });
  }
});

/** @param {number} id */
function record(id) {
  const recording = { balance, open: new Set(node.peers), transfers: [] };
  recordings.set(id, recording);
  for (const peer of node.peers) node.send(peer, { type: "marker", id });
  return recording;
}

node.on("snapshot", (request) => {
  if (node.id !== "n1") return node.reply(request, { type: "error", code: 10 });
  collections.set(++lastId, { request, balances: {}, in_flight: [] });
  record(lastId);
});

node.on("marker", ({ src, body: { id } }) => {
  const recording = recordings.get(id) ?? record(id);
  recording.open.delete(src);
  if (recording.open.size > 0) return;
  recordings.delete(id);
  node.send("n1", { type: "report", id, balance: recording.balance, transfers: recording.transfers });
});

node.on("report", ({ src, body }) => {
  const { request, balances, in_flight } = collections.get(body.id);
  balances[src] = body.balance;
  in_flight.push(...body.transfers);
  if (Object.keys(balances).length < node.ids.length) return;
  collections.delete(body.id);
  node.reply(request, { type: "snapshot_ok", balances, in_flight });
});

node.show(() => {
  const [oldest] = recordings.values();
  return { role: oldest ? "recording" : "bank", balance, recorded: oldest?.balance ?? "–", "awaits marker from": oldest?.open ?? new Set() };
});
