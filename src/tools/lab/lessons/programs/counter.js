// @ts-check
import { node, setInterval } from "../../api.js";

// A grow-only counter: each node adds to its own entry, and a merge keeps the larger value of each entry.
const added = Object.fromEntries(node.ids.map((id) => [id, 0]));

node.on("add", (request) => {
  added[node.id] += request.body.delta;
  node.reply(request, { type: "add_ok" });
});

setInterval(() => {
  for (const peer of node.peers) node.send(peer, { type: "gossip", entries: Object.values(added) });
}, 200);

node.on("gossip", ({ body }) => node.ids.forEach((id, at) => (added[id] = Math.max(added[id], body.entries[at]))));

node.show(() => ({ count: Object.values(added).reduce((a, b) => a + b), added }), {
  cards: { count: "number", added: "tiles" },
  about: { kind: "counter", field: "count" },
  carries: ["delta", "entries"],
  colors: { gossip: "blue", added: "blue" },
  labels: {
    count: { en: "likes", zh: "点赞" },
    add: { zh: "点赞" },
    add_ok: { en: "added", zh: "已点赞" },
    gossip: { zh: "同步" },
    added: { en: "at", zh: "来自" },
  },
});
