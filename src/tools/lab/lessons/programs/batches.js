// @ts-check
import { node, setTimeout } from "../../api.js";

// Each node collects updates, one letter each, and forwards them together. Nothing repairs a loss.
const WAIT_MS = 50;
const NEXT = node.ids[node.ids.indexOf(node.id) + 1];
/** @type {string[]} */
const delivered = [];
/** @type {import("../../api.js").LabEvent[]} */
const events = [];
let sent = 0;
let batch = "";

function flush() {
  node.send(NEXT, { type: "news", updates: batch });
  sent += 1;
  batch = "";
}

/** @param {string} updates */
function receive(updates) {
  delivered.push(...updates);
  events.push({ text: updates });
  if (!NEXT) return;
  if (!batch) setTimeout(flush, WAIT_MS);
  batch += updates;
}

node.on("news", ({ body }) => receive(body.updates));

if (node.id === "n1") {
  for (const [update, ms] of Object.entries({ A: 10, B: 30, C: 50, D: 270 })) setTimeout(() => receive(update), ms);
}

node.show(() => ({ delivered, events, sent }), {
  spacetime: { ms: 250 },
  carries: ["updates"],
  colors: { A: "blue", B: "green", C: "plum", D: "amber", ABC: "blue" },
  labels: { news: { en: "update", zh: "更新" } },
});
