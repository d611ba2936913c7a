// @ts-check
import { clearTimeout, node, setTimeout } from "../../api.js";

const MAJORITY = Math.floor(node.ids.length / 2) + 1;
let { term, votedFor } = node.records.at(-1) ?? { term: 0, votedFor: null };
let role = "follower";
let timer = 0;
// Resolves when everything saved so far is on disk.
let durable = Promise.resolve();

function save() {
  node.append({ term, votedFor });
  durable = node.sync();
}

function resetTimer() {
  clearTimeout(timer);
  timer = setTimeout(campaign, 150 + Math.random() * 150);
}

/** @param {number} seen */
function observeTerm(seen) {
  if (seen <= term) return;
  if (role === "leader") resetTimer();
  role = "follower";
  term = seen;
  votedFor = null;
  save();
}

async function campaign() {
  role = "candidate";
  term += 1;
  votedFor = node.id;
  save();
  resetTimer();
  const request = { type: "request_vote", term };
  const votes = new Set([node.id]);
  await durable;
  node.peers.forEach(async (peer) => {
    const response = await node.rpc(peer, request);
    if (!response) return;
    observeTerm(response.term);
    if (role !== "candidate" || term !== request.term) return;
    if (response.granted) votes.add(peer);
    if (votes.size >= MAJORITY) lead();
  });
}

node.on("request_vote", async (message) => {
  const { src, body } = message;
  observeTerm(body.term);
  const isFree = votedFor === null || votedFor === src;
  const granted = body.term === term && isFree;
  if (granted) {
    votedFor = src;
    save();
    resetTimer();
  }
  await durable;
  node.reply(message, { type: "request_vote_ok", term, granted });
});

async function lead() {
  role = "leader";
  clearTimeout(timer);
  const ownTerm = term;
  while (term === ownTerm) {
    node.peers.forEach(sendHeartbeat);
    await node.sleep(50);
  }
}

/** @param {string} peer */
async function sendHeartbeat(peer) {
  const response = await node.rpc(peer, { type: "heartbeat", term });
  if (response) observeTerm(response.term);
}

node.on("heartbeat", async (message) => {
  observeTerm(message.body.term);
  if (message.body.term === term) {
    role = "follower";
    resetTimer();
  }
  await durable;
  node.reply(message, { type: "heartbeat_ok", term });
});

node.on("status", (request) => {
  node.reply(request, { type: "status_ok", role, term });
});

node.show(() => ({ role, term, votedFor }));
resetTimer();
