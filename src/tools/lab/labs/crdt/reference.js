// @ts-check
import { node, setInterval } from "../../api.js";

// The counter: each node's total increments (P) and decrements (N).
const P = Object.fromEntries(node.ids.map((id) => [id, 0]));
const N = { ...P };
const count = () => node.ids.reduce((sum, id) => sum + P[id] - N[id], 0);

// The set: a unique tag for each insert, and the removed tags (tombstones).
/** @type {Map<string, string>} */
const tags = new Map();
/** @type {Set<string>} */
const removed = new Set();
let inserts = 0;

function elements() {
  const live = [...tags].filter(([tag]) => !removed.has(tag));
  return [...new Set(live.map(([, element]) => element))];
}

node.on("add", (request) => {
  const { delta } = request.body;
  if (delta >= 0) P[node.id] += delta;
  else N[node.id] -= delta;
  node.reply(request, { type: "add_ok" });
});

node.on("insert", (request) => {
  tags.set(`${node.id}:${++inserts}`, request.body.element);
  node.reply(request, { type: "insert_ok" });
});

node.on("remove", (request) => {
  for (const [tag, element] of tags) {
    if (element === request.body.element) removed.add(tag);
  }
  node.reply(request, { type: "remove_ok" });
});

node.on("read", (request) => {
  node.reply(request, { type: "read_ok", count: count(), elements: elements() });
});

setInterval(() => {
  const state = { type: "gossip", P, N, tags: [...tags], removed: [...removed] };
  for (const peer of node.peers) node.send(peer, state);
}, 200);

// The state only grows, so a late or duplicated message is harmless.
node.on("gossip", ({ body }) => {
  for (const id of node.ids) {
    P[id] = Math.max(P[id], body.P[id]);
    N[id] = Math.max(N[id], body.N[id]);
  }
  for (const [tag, element] of body.tags) tags.set(tag, element);
  for (const tag of body.removed) removed.add(tag);
});

node.show(() => ({
  count: count(),
  set: `{${elements().sort()}}`,
  tags: new Map([...tags].map(([tag, element]) => [tag, removed.has(tag) ? `${element} ×` : element])),
  P,
  N,
}));
