// @ts-check
import { node } from "../../api.js";

// The first node that responds in time acts as leader, and keeps the first proposal. A partition yields two leaders.
let isLeader = node.id === "n1";
/** @type {unknown} */
let value;

/** @param {unknown} proposal */
function decide(proposal) {
  isLeader = true;
  value ??= proposal;
  return { type: "decide_ok", value };
}

node.on("propose", async (request) => {
  for (const id of node.ids) {
    const response = id === node.id ? decide(request.body.value) : await node.rpc(id, { type: "decide", value: request.body.value });
    if (response) return node.reply(request, { type: "propose_ok", value: response.value });
  }
});

node.on("decide", (message) => node.reply(message, decide(message.body.value)));

node.show(() => ({ role: isLeader ? "leader" : "backup", value }), {
  cards: { value: "tiles" },
  about: { kind: "decision" },
  carries: ["value"],
  colors: { Ann: "blue", Bob: "green" },
  labels: {
    propose: { zh: "提议" },
    propose_ok: { en: "seat:", zh: "座位归" },
    leader: { zh: "领导者" },
    backup: { zh: "备用" },
    value: { en: "seat", zh: "座位" },
    decide: { en: "propose", zh: "提议" },
    decide_ok: { en: "seat:", zh: "座位归" },
  },
});
