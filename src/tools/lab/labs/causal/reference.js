// @ts-check
import { node } from "../../api.js";

/** @typedef {{ origin: string, message: number, deps: Record<string, number> }} Post */

// How many messages this node has delivered from each origin.
const clock = Object.fromEntries(node.ids.map((id) => [id, 0]));
/** @type {number[]} */
const delivered = [];
/** @type {Map<number, Post>} */
const held = new Map();

/** @param {Post} post */
const isReady = ({ deps }) => node.ids.every((id) => deps[id] <= clock[id]);

/** @param {Post} post */
function deliver({ origin, message }) {
  held.delete(message);
  delivered.push(message);
  clock[origin] += 1;
  // Each delivery can unblock another post.
  const next = [...held.values()].find(isReady);
  if (next) deliver(next);
}

/** @type {(peer: string, post: Post) => Promise<void>} */
async function send(peer, post) {
  let ack = null;
  while (!ack) ack = await node.rpc(peer, { type: "post", post });
}

node.on("broadcast", (request) => {
  const { message } = request.body;
  // Copy the clock, because it changes between retries.
  const post = { origin: node.id, message, deps: { ...clock } };
  deliver(post);
  for (const peer of node.peers) send(peer, post);
  node.reply(request, { type: "broadcast_ok" });
});

node.on("post", (request) => {
  node.reply(request, { type: "post_ok" });
  const { post } = request.body;
  if (delivered.includes(post.message)) return;
  if (isReady(post)) deliver(post);
  else held.set(post.message, post);
});

node.on("read", (request) => {
  node.reply(request, { type: "read_ok", messages: delivered });
});

node.show(() => ({ delivered, clock, held: [...held.keys()] }));
