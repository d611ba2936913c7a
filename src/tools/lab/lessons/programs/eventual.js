// @ts-check
import { node } from "../../api.js";

// An eventually consistent store in memory: a node responds from its own copy, and updates its peers afterwards.

/** @typedef {{ version: number, writer: string, value: unknown }} Copy */

const EMPTY = { version: 0, writer: "", value: 0 };
/** @type {Map<string, Copy>} */
const copies = new Map();

/** @param {string} key */
const own = (key) => copies.get(key) ?? EMPTY;
/** @type {(a: Copy, b: Copy) => Copy} */
const newer = (a, b) => (a.version > b.version || (a.version === b.version && a.writer > b.writer) ? a : b);

node.on("write", (request) => {
  const { key, value } = request.body;
  const copy = { version: own(key).version + 1, writer: node.id, value };
  copies.set(key, copy);
  node.peers.forEach(async (peer) => {
    let ack = null;
    while (!ack) ack = await node.rpc(peer, { type: "store", key, copy }, 200);
  });
  node.reply(request, { type: "write_ok" });
});

node.on("read", (request) => node.reply(request, { type: "read_ok", value: own(request.body.key).value }));

node.on("store", (message) => {
  const { key, copy } = message.body;
  copies.set(key, newer(copy, own(key)));
  node.reply(message, { type: "store_ok" });
});

node.show(() => ({ copies }), {
  cards: { copies: "tiles" },
  about: { kind: "store", field: "copies", initial: 0 },
  carries: ["value", "copy"],
  colors: { tea: "blue", milk: "green" },
  labels: {
    copies: { en: "" },
    read: { zh: "读取" },
    read_ok: { en: "result:", zh: "结果" },
    write: { zh: "写入" },
    write_ok: { en: "saved", zh: "已写入" },
    store: { en: "copy", zh: "复制" },
    store_ok: { en: "ack", zh: "确认" },
  },
});
