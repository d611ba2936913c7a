// @ts-check
import { node } from "../../api.js";

/** @typedef {{ version: number, writer: string, value: unknown }} Copy */

const MAJORITY = Math.floor(node.ids.length / 2) + 1;
const EMPTY = { version: 0, writer: "", value: null };
/** @type {Map<string, Copy>} */
const copies = new Map(node.records);

/** @type {(a: Copy, b: Copy) => boolean} */
const isNewer = (a, b) => a.version > b.version || (a.version === b.version && a.writer > b.writer);

/**
 * Asks every node until a majority has responded, and resolves to their copies.
 * @param {{ type: string, key: string, copy?: Copy }} body
 * @returns {Promise<Copy[]>}
 */
function quorum(body) {
  /** @type {Copy[]} */
  const found = [];
  return new Promise((resolve) => {
    node.ids.forEach(async (id) => {
      let response = null;
      while (!response && found.length < MAJORITY) response = await node.rpc(id, body, 200);
      if (response && found.push(response.copy) === MAJORITY) resolve([...found]);
    });
  });
}

/** @param {string} key */
async function newest(key) {
  const found = await quorum({ type: "query", key });
  return found.reduce((best, copy) => (isNewer(copy, best) ? copy : best));
}

node.on("write", async (request) => {
  const { key, value, msg_id } = request.body;
  const { version } = await newest(key);
  // The node's name would not do: it runs several writes at once.
  const writer = `${request.src}/${msg_id}`;
  await quorum({ type: "store", key, copy: { version: version + 1, writer, value } });
  node.reply(request, { type: "write_ok" });
});

node.on("read", async (request) => {
  const { key } = request.body;
  const copy = await newest(key);
  // Write it back, so that no later read can miss it.
  await quorum({ type: "store", key, copy });
  node.reply(request, { type: "read_ok", value: copy.value });
});

node.on("query", (message) => {
  node.reply(message, { type: "query_ok", copy: copies.get(message.body.key) ?? EMPTY });
});

node.on("store", async (message) => {
  const { key, copy } = message.body;
  if (isNewer(copy, copies.get(key) ?? EMPTY)) {
    copies.set(key, copy);
    node.append([key, copy]);
  }
  await node.sync();
  node.reply(message, { type: "store_ok" });
});

node.show(() => ({ copies: new Map([...copies].map(([key, copy]) => [key, `${copy.value} (v${copy.version})`])) }));
