// @ts-check
import { node } from "../../api.js";

/** @type {Set<number>} */
const delivered = new Set();
let unacked = 0;

/** @type {(peer: string, message: number) => Promise<void>} */
async function relay(peer, message) {
  unacked += 1;
  // A crashed peer looks like a partitioned one, so never give up.
  let ack = null;
  while (!ack) ack = await node.rpc(peer, { type: "relay", message });
  unacked -= 1;
}

/** @type {(message: number, sender: string) => void} */
function deliver(message, sender) {
  if (delivered.has(message)) return;
  delivered.add(message);
  // Every node relays, because the origin can crash at any time.
  for (const peer of node.peers) {
    if (peer !== sender) relay(peer, message);
  }
}

node.on("broadcast", (request) => {
  deliver(request.body.message, node.id);
  node.reply(request, { type: "broadcast_ok" });
});

node.on("relay", (request) => {
  deliver(request.body.message, request.src);
  node.reply(request, { type: "relay_ok" });
});

node.on("read", (request) => {
  node.reply(request, { type: "read_ok", messages: [...delivered] });
});

node.show(() => ({ unacked, delivered }));
