// @ts-check
import { node, setInterval } from "../../api.js";

// An observed-remove set: each insert has a unique tag, and a remove marks the tags that its node has seen.
/** @type {Record<string, { value: string, removed: boolean }>} */
const tags = {};
let inserts = 0;

const list = () => new Set(Object.values(tags).flatMap(({ value, removed }) => (removed ? [] : [value])));

node.on("insert", (request) => {
  tags[`${node.id}:${++inserts}`] = { value: request.body.element, removed: false };
  node.reply(request, { type: "insert_ok" });
});

node.on("remove", (request) => {
  for (const item of Object.values(tags)) item.removed ||= item.value === request.body.element;
  node.reply(request, { type: "remove_ok" });
});

setInterval(() => {
  for (const peer of node.peers) node.send(peer, { type: "gossip", tags: Object.keys(tags), items: Object.values(tags) });
}, 200);

node.on("gossip", ({ body }) => {
  for (const [at, tag] of body.tags.entries()) if (!tags[tag]?.removed) tags[tag] = body.items[at];
});

node.show(() => ({ list: list(), tags }), {
  cards: { list: "tiles", tags: "tiles" },
  about: { kind: "replicas", field: "list" },
  carries: ["element", "items"],
  colors: { tea: "blue", gossip: "blue" },
  labels: {
    list: { zh: "清单" },
    tags: { en: "tag", zh: "标签" },
    insert: { zh: "添加" },
    insert_ok: { en: "inserted", zh: "已添加" },
    remove: { zh: "删除" },
    remove_ok: { en: "removed", zh: "已删除" },
    gossip: { zh: "同步" },
  },
});
