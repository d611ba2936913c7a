// @ts-check
import { node, setInterval } from "../../api.js";

// A message waits for one round to reach the hub, and for one more to leave it.
const ROUND_MS = 80;
const HUB = node.ids[0];
// A Set keeps its order of insertion, so a number identifies a prefix of it.
const delivered = new Set();
const unacknowledged = new Set();
// How many of the hub's messages this node has.
let known = 0;

node.on("broadcast", (request) => {
  const { message } = request.body;
  delivered.add(message);
  if (node.id !== HUB) unacknowledged.add(message);
  node.reply(request, { type: "broadcast_ok" });
});

// Push and pull: the reply acknowledges one batch and carries another.
async function exchange() {
  const messages = [...unacknowledged];
  const response = await node.rpc(HUB, { type: "gossip", messages, known });
  if (!response) return;
  for (const message of messages) unacknowledged.delete(message);
  for (const message of response.messages) delivered.add(message);
  known = Math.max(known, response.size);
}

if (node.id !== HUB) setInterval(exchange, ROUND_MS);

node.on("gossip", (request) => {
  for (const message of request.body.messages) delivered.add(message);
  const messages = [...delivered].slice(request.body.known);
  node.reply(request, { type: "gossip_ok", messages, size: delivered.size });
});

node.on("read", (request) => {
  node.reply(request, { type: "read_ok", messages: [...delivered] });
});

node.show(() => ({ delivered }));
