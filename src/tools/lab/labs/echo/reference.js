// @ts-check
import { node } from "../../api.js";

const SERVER = "n1";
/** @type {Map<string, number>} */
const counts = new Map();

node.on("echo", async (request) => {
  // Every retry has the same key, so the server can recognize it.
  const key = `${request.src}/${request.body.msg_id}`;
  let response = null;
  while (!response) response = await node.rpc(SERVER, { type: "count", key });
  node.reply(request, { type: "echo_ok", echo: request.body.echo, count: response.count });
});

node.on("count", (message) => {
  const { key } = message.body;
  if (!counts.has(key)) counts.set(key, counts.size + 1);
  node.reply(message, { type: "count_ok", count: counts.get(key) });
});

node.show(() => ({ role: node.id === SERVER ? "server" : "relay", counts }));
