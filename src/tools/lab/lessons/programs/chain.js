// @ts-check
import { node, setTimeout } from "../../api.js";

// Each node forwards an update to the next one at once.
const NEXT = node.ids[node.ids.indexOf(node.id) + 1];
/** @type {string[]} */
const delivered = [];
/** @type {import("../../api.js").LabEvent[]} */
const events = [];
let sent = 0;

/** @param {string} update */
function receive(update) {
  delivered.push(update);
  events.push({ text: update });
  if (!NEXT) return;
  node.send(NEXT, { type: "news", update });
  sent += 1;
}

node.on("news", ({ body }) => receive(body.update));

if (node.id === "n1") {
  for (const [update, ms] of Object.entries({ A: 10, B: 30, C: 50 })) setTimeout(() => receive(update), ms);
}

node.show(() => ({ delivered, events, sent }), {
  spacetime: { ms: 250 },
  carries: ["update"],
  colors: { A: "blue", B: "green", C: "plum" },
  labels: { news: { en: "update", zh: "更新" } },
});
