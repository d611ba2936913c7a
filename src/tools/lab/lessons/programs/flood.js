// @ts-check
import { node, setTimeout } from "../../api.js";

// Flooding: a node forwards a new update to every peer except the one that sent it.
/** @type {string[]} */
const delivered = [];
/** @type {import("../../api.js").LabEvent[]} */
const events = [];
let sent = 0;

/** @param {string} update @param {string} from */
function receive(update, from) {
  if (delivered.includes(update)) {
    events.push({ text: update, status: "discarded" });
    return;
  }
  delivered.push(update);
  events.push({ text: update });
  for (const peer of node.peers.filter((id) => id !== from)) {
    node.send(peer, { type: "news", update });
    sent += 1;
  }
}

node.on("news", ({ src, body }) => receive(body.update, src));

if (node.id === "n1") setTimeout(() => receive("A", node.id), 10);

node.show(() => ({ delivered, events, sent }), {
  spacetime: { ms: 75 },
  carries: ["update"],
  colors: { A: "blue" },
  labels: { news: { en: "update", zh: "更新" } },
});
