// @ts-check
import { node, setInterval } from "../../api.js";

// A counter that merges by keeping the larger total. It converges, but loses concurrent increments.
let count = 0;

node.on("add", (request) => {
  count += request.body.delta;
  node.reply(request, { type: "add_ok" });
});

setInterval(() => {
  for (const peer of node.peers) node.send(peer, { type: "gossip", count });
}, 200);

node.on("gossip", ({ body }) => (count = Math.max(count, body.count)));

node.show(() => ({ count }), {
  cards: { count: "number" },
  about: { kind: "counter", field: "count" },
  carries: ["delta", "count"],
  colors: { gossip: "blue" },
  labels: {
    count: { en: "likes", zh: "点赞" },
    add: { zh: "点赞" },
    add_ok: { en: "added", zh: "已点赞" },
    gossip: { zh: "同步" },
  },
});
