// @ts-check
import { node, setTimeout } from "../../api.js";

// When each node works alone or sends a note, and what it calls the receipt of one.
/** @type {Record<string, { receipt: string, work: { name: string, ms: number, to?: string }[] }>} */
const PLANS = {
  n1: { receipt: "D", work: [{ name: "A", ms: 8 }, { name: "B", ms: 43, to: "n2" }, { name: "C", ms: 140 }] },
  n2: { receipt: "P", work: [{ name: "Q", ms: 100, to: "n3" }] },
  n3: { receipt: "Y", work: [{ name: "X", ms: 80 }, { name: "Z", ms: 163, to: "n1" }] },
};
const { receipt, work } = PLANS[node.id];
/** @type {import("../../api.js").LabEvent[]} */
const events = [];
/** @type {Record<string, number>} */
const stamps = {};
let clock = 0;

/** @param {string} name */
function tick(name, note = "") {
  clock += 1;
  stamps[name] = clock;
  events.push({ name, stamp: clock, note });
}

for (const { name, ms, to } of work) {
  setTimeout(() => {
    tick(name);
    if (to) node.send(to, { type: "note", clock });
  }, ms);
}

node.on("note", ({ body }) => {
  const before = clock;
  clock = Math.max(clock, body.clock);
  tick(receipt, `max(${before}, ${body.clock}) + 1 = ${clock + 1}`);
});

node.show(() => ({ clock, stamps, events }), { spacetime: {}, carries: ["clock"], colors: { note: "blue" }, labels: { note: { zh: "消息" } } });
