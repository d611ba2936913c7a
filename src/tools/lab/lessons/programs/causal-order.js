// @ts-check
import { node, setTimeout } from "../../api.js";

// A chat over causal broadcast, without retries.
const clock = node.ids.map(() => 0);
/** @type {string[]} */
const delivered = [];
/** @type {import("../../api.js").LabEvent[]} */
const events = [];
/** @type {Map<string, { origin: string, after: number[] }>} */
const waiting = new Map();

/** @type {(message: string, origin: string, note?: string) => void} */
function deliver(message, origin, note = "") {
  delivered.push(message);
  clock[node.ids.indexOf(origin)] += 1;
  events.push({ text: message, note: note || `[${clock}]` });
  if (node.id === "n2" && message === "Lunch?") setTimeout(() => broadcast("Yes!"), 30);
}

function deliverReady() {
  for (const [message, { origin, after }] of waiting) {
    if (clock.some((count, at) => after[at] > count)) continue;
    waiting.delete(message);
    deliver(message, origin);
    deliverReady();
  }
}

/** @param {string} message */
function broadcast(message) {
  const after = [...clock];
  deliver(message, node.id, `after=[${after}]`);
  for (const peer of node.peers) node.send(peer, { type: "post", after, message });
}

node.on("post", ({ src, body: { message, after } }) => {
  if (delivered.includes(message)) return;
  waiting.set(message, { origin: src, after });
  deliverReady();
  if (waiting.has(message)) events.push({ text: message, status: "waiting", note: `after=[${after}]` });
});

if (node.id === "n1") {
  setTimeout(() => broadcast("Lunch?"), 10);
  setTimeout(() => broadcast("Pizza"), 215);
}
if (node.id === "n2") setTimeout(() => broadcast("Sushi"), 215);

node.show(() => ({ delivered, clock, waiting: [...waiting.keys()], events }), {
  spacetime: {},
  carries: ["message"],
  colors: { "Lunch?": "blue", "Yes!": "green", Pizza: "amber", Sushi: "plum" },
  labels: { post: { zh: "发言" }, "Lunch?": { zh: "吃饭吗" }, "Yes!": { zh: "好啊" }, Pizza: { zh: "披萨" }, Sushi: { zh: "寿司" } },
});
