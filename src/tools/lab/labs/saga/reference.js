// @ts-check
import { node } from "../../api.js";

let available = node.id === "n2" ? 100 : 200;
// At n1: trying, confirm or cancel, then confirmed or canceled.
// At a participant: reserved, sold or canceled.
const states = new Map();
const amounts = new Map();
// Resolves when everything saved so far is on disk.
let durable = Promise.resolve();

/** @param {number} id @param {string} state */
function enter(id, state) {
  states.set(id, state);
  // One record, so that a crash cannot separate the state from the stock.
  node.append({ id, state, amount: amounts.get(id), available });
  durable = node.sync();
  return durable;
}

// The coordinator.

// A promise of each order's outcome, which all copies of its request share.
const outcomes = new Map();

node.on("order", async (request) => {
  const { id, amount } = request.body;
  if (!outcomes.has(id)) outcomes.set(id, begin(id, amount));
  node.reply(request, { type: "order_ok", confirmed: await outcomes.get(id) });
});

/** @param {number} id @param {number} amount */
async function begin(id, amount) {
  await enter(id, "trying");
  const replies = await Promise.all(node.peers.map((peer) => node.rpc(peer, { type: "try", id, amount }, 200)));
  return finish(id, replies.every((reply) => reply?.ok) ? "confirm" : "cancel");
}

/** @param {number} id @param {string} type */
async function finish(id, type) {
  await enter(id, type);
  // A try that timed out may have reserved, so every participant is told.
  await Promise.all(node.peers.map(async (peer) => {
    let reply = null;
    while (!reply) reply = await node.rpc(peer, { type, id }, 200);
  }));
  enter(id, `${type}ed`);
  return type === "confirm";
}

// A participant.

node.on("try", async (message) => {
  const { id, amount } = message.body;
  if (!states.has(id) && amount <= available) {
    available -= amount;
    amounts.set(id, amount);
    enter(id, "reserved");
  }
  const ok = states.get(id) === "reserved";
  await durable;
  node.reply(message, { type: "try_ok", ok });
});

node.on("confirm", async (message) => {
  await enter(message.body.id, "sold");
  node.reply(message, { type: "confirm_ok" });
});

node.on("cancel", async (message) => {
  const { id } = message.body;
  if (states.get(id) === "reserved") available += amounts.get(id);
  // Also without a reservation, because the try may still be in flight.
  await enter(id, "canceled");
  node.reply(message, { type: "cancel_ok" });
});

/** @param {string} state */
const ids = (state) => [...states.keys()].filter((id) => states.get(id) === state);

node.on("read", (request) => {
  node.reply(request, { type: "read_ok", available, reserved: ids("reserved"), sold: ids("sold") });
});

// Recovery.

for (const record of node.records) {
  states.set(record.id, record.state);
  amounts.set(record.id, record.amount);
  available = record.available;
}

for (const [id, state] of node.id === "n1" ? states : []) {
  if (state === "confirmed" || state === "canceled") outcomes.set(id, state === "confirmed");
  else outcomes.set(id, finish(id, state === "trying" ? "cancel" : state));
}

node.show(() => (node.id === "n1" ? { role: "coordinator", states } : { role: "participant", available, states }));
