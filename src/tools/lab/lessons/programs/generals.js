// @ts-check
import { node, setTimeout } from "../../api.js";

// Each night the generals take turns to send a chain of messages. At dawn, a general attacks if it has all that were due to it.
const CHAIN = [{ type: "attack" }, { type: "ack" }, { type: "ack2" }, { type: "ack3" }];
const LENGTHS = [1, 1, 2, 2, 3, 3, 3, 4, 4, 4];
const DAY_MS = 200;
const DUSK_MS = 10;
const DAWN_MS = 160;
const isFirst = node.id === "n1";
/** @type {import("../../api.js").LabEvent[]} */
const events = [];
let night = 0;
let received = 0;
let role = "waits";

const length = () => LENGTHS[night - 1];
const needs = () => (isFirst ? Math.floor(length() / 2) : Math.ceil(length() / 2));

/** @param {number} position */
function send(position) {
  if (position < length()) node.send(node.peers[0], { ...CHAIN[position], night });
}

function dawn() {
  role = received >= needs() ? "attacks" : "stays";
  events.push({ text: role });
}

function dusk() {
  night += 1;
  received = 0;
  role = "waits";
  events.push({ text: `needs ${needs()}`, phase: isFirst ? `night ${night}` : "" });
  if (isFirst) setTimeout(() => send(0), DUSK_MS);
  setTimeout(dawn, DAWN_MS);
  if (night < LENGTHS.length) setTimeout(dusk, DAY_MS);
}

for (const [position, { type }] of CHAIN.entries()) {
  node.on(type, ({ body }) => {
    if (body.night !== night) return;
    received += 1;
    send(position + 1);
  });
}

// The first two days are free, so that a client can choose the protocol.
setTimeout(dusk, 2 * DAY_MS);
node.on("plan", (request) => {
  LENGTHS.fill(Math.min(request.body.messages, CHAIN.length));
  node.reply(request, { type: "plan_ok" });
});

const nights = Object.fromEntries(LENGTHS.map((_, at) => [`night ${at + 1}`, { zh: `第 ${at + 1} 夜` }]));
const counts = Object.fromEntries([0, 1, 2].map((count) => [`needs ${count}`, { zh: `需 ${count} 条` }]));
node.show(() => ({ role, night, needs: needs(), received, events }), {
  spacetime: { ms: 2 * DAY_MS },
  colors: { attacks: "amber", attack: "blue", ack: "blue", ack2: "blue", ack3: "blue" },
  labels: { ...nights, ...counts, plan: { zh: "约定" }, plan_ok: { en: "ok", zh: "成功" }, attacks: { zh: "进攻" }, stays: { zh: "不动" }, waits: { zh: "等待" }, attack: { zh: "命令" }, ack: { zh: "确认" }, ack2: { zh: "确认2" }, ack3: { zh: "确认3" } },
});
