// @ts-check
import { node, setTimeout } from "../../api.js";

// A chat that delivers each post as soon as it arrives.
/** @type {string[]} */
const delivered = [];
/** @type {import("../../api.js").LabEvent[]} */
const events = [];

/** @param {string} message */
function deliver(message) {
  delivered.push(message);
  events.push({ text: message });
  if (node.id === "n2" && message === "Lunch?") setTimeout(() => broadcast("Yes!"), 30);
}

/** @param {string} message */
function broadcast(message) {
  deliver(message);
  for (const peer of node.peers) node.send(peer, { type: "post", message });
}

node.on("post", ({ body }) => deliver(body.message));

if (node.id === "n1") {
  setTimeout(() => broadcast("Lunch?"), 10);
  setTimeout(() => broadcast("Pizza"), 215);
}
if (node.id === "n2") setTimeout(() => broadcast("Sushi"), 215);

node.show(() => ({ delivered, events }), {
  spacetime: {},
  carries: ["message"],
  colors: { "Lunch?": "blue", "Yes!": "green", Pizza: "amber", Sushi: "plum" },
  labels: { post: { zh: "发言" }, "Lunch?": { zh: "吃饭吗" }, "Yes!": { zh: "好啊" }, Pizza: { zh: "披萨" }, Sushi: { zh: "寿司" } },
});
