// @ts-check
import { node } from "../../api.js";

// Last-write-wins by each node's own clock.
const SYNC_TIMEOUT_MS = 2000;
/** @type {import("../../api.js").LabEvent[]} */
const events = [];
let kept = { value: "–", stamp: 0 };
let discarded = "–";
let offset = 0;

const now = () => Date.now() + offset;

/** @type {(value: string, stamp: number) => void} */
function merge(value, stamp) {
  if (stamp > kept.stamp || (stamp === kept.stamp && value > kept.value)) {
    kept = { value, stamp };
    events.push({ text: value, stamp });
  } else {
    discarded = value;
    events.push({ text: value, stamp, status: "discarded" });
  }
}

node.on("write", (request) => {
  const { value } = request.body;
  const stamp = now();
  merge(value, stamp);
  for (const peer of node.peers) node.send(peer, { type: "copy", value, stamp });
  node.reply(request, { type: "write_ok" });
});

node.on("copy", ({ body }) => merge(body.value, body.stamp));

node.on("time", (request) => {
  events.push({ stamp: now() });
  node.reply(request, { type: "time_ok", ms: now() });
});

// Assumes that the response took half of the round trip.
node.on("sync", async (request) => {
  const sent = now();
  events.push({ stamp: sent });
  const response = await node.rpc(node.peers[0], { type: "time" }, SYNC_TIMEOUT_MS);
  if (!response) return;
  const change = Math.round(response.ms + (now() - sent) / 2 - now());
  if (change !== 0) events.push({ stamp: now(), status: "discarded" });
  offset += change;
  events.push({ stamp: now() });
  node.reply(request, { type: "sync_ok", change });
});

const OK = { en: "ok", zh: "成功" };
node.show(() => ({ kept, discarded, events }), {
  spacetime: { ms: 1000 },
  carries: ["value", "ms"],
  colors: { tea: "blue", milk: "green" },
  labels: { time: { en: "time?", zh: "几点" }, time_ok: { en: "time", zh: "时间" }, write: { zh: "写入" }, copy: { zh: "拷贝" }, sync: { zh: "同步" }, write_ok: OK, sync_ok: OK },
});
