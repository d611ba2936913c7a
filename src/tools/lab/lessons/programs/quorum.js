// @ts-check
import { node } from "../../api.js";

// A linearizable store: each operation asks a majority for the newest copy, and then stores a copy on a majority.

/** @typedef {{ version: number, writer: string, value: unknown }} Copy */

const MAJORITY = Math.floor(node.ids.length / 2) + 1;
const EMPTY = { version: 0, writer: "", value: null };
/** @type {Map<string, Copy>} */
const copies = new Map(node.records);
// The responses to this node's latest round.
/** @type {Map<string, Copy>} */
let replies = new Map();

/** @param {string} key */
const own = (key) => copies.get(key) ?? EMPTY;
/** @type {(a: Copy, b: Copy) => Copy} */
const newer = (a, b) => (a.version > b.version || (a.version === b.version && a.writer > b.writer) ? a : b);

/** @type {(key: string, copy: Copy) => Promise<void>} */
function keep(key, copy) {
  copies.set(key, newer(copy, own(key)));
  node.append([key, own(key)]);
  return node.sync();
}

// Counts this node, asks the others until it has a majority, and resolves to the newest copy.
/** @type {(body: { type: string, key: string, copy?: Copy }) => Promise<Copy>} */
function quorum(body) {
  const found = new Map([[node.id, own(body.key)]]);
  replies = found;
  return new Promise((resolve) => {
    node.peers.forEach(async (peer) => {
      let response = null;
      while (!response && found.size < MAJORITY) response = await node.rpc(peer, body, 200);
      if (response) found.set(peer, response.copy ?? body.copy);
      if (found.size === MAJORITY) resolve([...found.values()].reduce(newer));
    });
  });
}

/** @type {(key: string, copy: Copy) => Promise<void>} */
async function store(key, copy) {
  await keep(key, copy);
  await quorum({ type: "store", key, copy });
}

node.on("write", async (request) => {
  const { key, value, msg_id } = request.body;
  const { version } = await quorum({ type: "query", key });
  await store(key, { version: version + 1, writer: `${request.src}/${msg_id}`, value });
  node.reply(request, { type: "write_ok" });
});

node.on("read", async (request) => {
  const { key } = request.body;
  const copy = await quorum({ type: "query", key });
  // Write it back, so that no later read can miss it.
  if (copy.version > 0) await store(key, copy);
  node.reply(request, { type: "read_ok", value: copy.value });
});

node.on("query", (message) => node.reply(message, { type: "query_ok", copy: own(message.body.key) }));

node.on("store", async (message) => {
  await keep(message.body.key, message.body.copy);
  node.reply(message, { type: "store_ok" });
});

node.show(() => ({ copies, replies }), {
  cards: { copies: "tiles", replies: "tally" },
  about: { kind: "store", field: "copies" },
  carries: ["value", "copy"],
  colors: { tea: "blue", milk: "green", Ann: "blue", Bob: "green" },
  labels: {
    copies: { en: "" },
    read: { zh: "读取" },
    read_ok: { en: "result:", zh: "结果" },
    write: { zh: "写入" },
    write_ok: { en: "saved", zh: "已写入" },
    store: { en: "copy", zh: "复制" },
    store_ok: { en: "ack", zh: "确认" },
    query: { zh: "查询" },
    query_ok: { en: "I have", zh: "我有" },
    seat: { zh: "座位" },
    replies: { zh: "" },
  },
});
