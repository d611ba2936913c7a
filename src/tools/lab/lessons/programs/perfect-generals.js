// @ts-check
import { node, setTimeout } from "../../api.js";

// Acts out the impossibility proof: each night one message fewer arrives, and both generals must still attack.
const CHAIN = [{ type: "attack" }, { type: "ack" }, { type: "ack2" }];
const NIGHTS = ["all arrive", "without ack2", "without ack", "none arrives"];
const DAY_MS = 200;
const DUSK_MS = 10;
const DAWN_MS = 160;
const isFirst = node.id === "n1";
/** @type {import("../../api.js").LabEvent[]} */
const events = [];
let received = 0;
let role = "waits";

/** @param {number} position */
function send(position) {
  if (position < CHAIN.length) node.send(node.peers[0], CHAIN[position]);
}

/** @param {string} phase */
function dusk(phase) {
  received = 0;
  role = "waits";
  if (!isFirst) return;
  events.push({ phase });
  send(0);
}

function dawn() {
  role = "attacks";
  events.push({ text: role });
}

for (const [night, phase] of NIGHTS.entries()) {
  setTimeout(() => dusk(phase), night * DAY_MS + DUSK_MS);
  setTimeout(dawn, night * DAY_MS + DAWN_MS);
}

for (const [position, { type }] of CHAIN.entries()) {
  node.on(type, () => {
    received += 1;
    send(position + 1);
  });
}

node.show(() => ({ role, received, events }), {
  spacetime: { ms: 2 * DAY_MS },
  colors: { attacks: "amber", attack: "blue", ack: "blue", ack2: "blue" },
  labels: {
    "all arrive": { zh: "全部送达" },
    "without ack2": { zh: "去掉确认2" },
    "without ack": { zh: "再去掉确认" },
    "none arrives": { zh: "一条不剩" },
    attacks: { zh: "进攻" },
    waits: { zh: "等待" },
    attack: { zh: "命令" },
    ack: { zh: "确认" },
    ack2: { zh: "确认2" },
  },
});
