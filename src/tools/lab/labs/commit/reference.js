// @ts-check
import { node, setInterval } from "../../api.js";

const COORDINATOR = "n1";
/** @type {Map<number, string>} */
const states = new Map(node.records);
// At the coordinator: the transactions whose votes it is collecting.
const voting = new Set();

/** @type {(id: number, state: string) => void} */
function enter(id, state) {
  states.set(id, state);
  node.append([id, state]);
}

/** @param {number} id */
async function durableState(id) {
  const state = states.get(id) ?? "unknown";
  await node.sync();
  return state;
}

node.on("txn", async (request) => {
  if (node.id !== COORDINATOR) return node.reply(request, { type: "error", code: 10 });
  const { id } = request.body;
  if (!states.has(id)) {
    voting.add(id);
    const votes = await Promise.all(node.peers.map((peer) => node.rpc(peer, { type: "prepare", id })));
    const isUnanimous = votes.every((vote) => vote?.state === "prepared");
    // A repeated request may have decided in the meantime.
    if (voting.delete(id)) enter(id, isUnanimous ? "committed" : "aborted");
  }
  const state = await durableState(id);
  for (const peer of node.peers) node.send(peer, { type: "decision", id, state });
  node.reply(request, { type: "txn_ok", state });
});

node.on("inquiry", async ({ src, body: { id } }) => {
  if (voting.has(id)) return;
  // The coordinator crashed before it decided, so no node has committed.
  if (!states.has(id)) enter(id, "aborted");
  node.send(src, { type: "decision", id, state: await durableState(id) });
});

node.on("prepare", async (message) => {
  const { id } = message.body;
  if (!states.has(id)) enter(id, "prepared");
  node.reply(message, { type: "prepare_ok", state: await durableState(id) });
});

// No sync is needed: after a crash, the participant asks again.
node.on("decision", ({ body: { id, state } }) => {
  if (states.get(id) !== state) enter(id, state);
});

node.on("cancel", async (request) => {
  const { id } = request.body;
  if (!states.has(id) && node.id !== COORDINATOR) enter(id, "aborted");
  node.reply(request, { type: "cancel_ok", state: await durableState(id) });
});

node.on("status", async (request) => {
  node.reply(request, { type: "status_ok", state: await durableState(request.body.id) });
});

setInterval(() => {
  for (const [id, state] of states) {
    if (state === "prepared") node.send(COORDINATOR, { type: "inquiry", id });
  }
}, 200);

node.show(() => ({ role: node.id === COORDINATOR ? "coordinator" : "participant", transactions: states }));
