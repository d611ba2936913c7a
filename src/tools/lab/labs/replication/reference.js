// @ts-check
import { clearTimeout, node, setTimeout } from "../../api.js";

/** @import { Body, Message } from "../../api.js" */
/** @typedef {{ term: number, command: Body }} Entry */

const MAJORITY = Math.floor(node.ids.length / 2) + 1;
let term = 0;
/** @type {string | null} */
let votedFor = null;
// Entry i is log[i - 1], because indexes start at 1.
/** @type {Entry[]} */
const log = [];
let role = "follower";
let commit = 0;
let timer = 0;
// Resolves when everything saved so far is on disk.
let durable = Promise.resolve();
/** @type {Record<string, number>} */
const nextIndex = {};
/** @type {Record<string, number>} */
const matchIndex = {};
const store = new Map();
// Keyed by entry, because another leader may reuse the index.
/** @type {WeakMap<Entry, Message>} */
const waiting = new WeakMap();

/** @param {number} index */
const termAt = (index) => log[index - 1]?.term ?? 0;

// Saves the term, the vote and the entries after index `kept`.
function save(kept = log.length) {
  node.append({ term, votedFor, kept, entries: log.slice(kept) });
  durable = node.sync();
}

for (const record of node.records) {
  ({ term, votedFor } = record);
  log.splice(record.kept, Infinity, ...record.entries);
}

/** @param {Message} request */
async function serve(request) {
  if (role !== "leader") {
    return node.reply(request, { type: "error", code: 11 });
  }
  const entry = { term, command: request.body };
  const index = log.push(entry);
  save(index - 1);
  waiting.set(entry, request);
  node.peers.forEach(replicate);
  await durable;
  if (term === entry.term) acknowledge(node.id, index);
}

node.on("read", serve);
node.on("write", serve);
node.on("cas", serve);

/** @param {string} peer */
async function replicate(peer) {
  const prevIndex = nextIndex[peer] - 1;
  const entries = log.slice(prevIndex);
  const request = { type: "append_entries", term, prevIndex, prevTerm: termAt(prevIndex), entries, commit };
  const response = await node.rpc(peer, request);
  if (!response) return;
  observeTerm(response.term);
  if (term !== request.term) return;
  if (response.success) return acknowledge(peer, prevIndex + entries.length);
  // A shortcut: the follower's committed entries always match.
  nextIndex[peer] = response.commit + 1;
  replicate(peer);
}

node.on("append_entries", async (message) => {
  const { body } = message;
  observeTerm(body.term);
  if (body.term === term) {
    role = "follower";
    resetTimer();
  }
  const success = body.term === term && termAt(body.prevIndex) === body.prevTerm;
  if (success) {
    merge(body.prevIndex, body.entries);
    commitUpTo(Math.min(body.commit, body.prevIndex + body.entries.length));
  }
  await durable;
  node.reply(message, { type: "append_entries_ok", term, success, commit });
});

/** @param {number} prevIndex @param {Entry[]} entries */
function merge(prevIndex, entries) {
  // Truncate only at a conflict, because this request may be an old one.
  const first = entries.findIndex((entry, i) => entry.term !== termAt(prevIndex + i + 1));
  if (first < 0) return;
  log.splice(prevIndex + first, Infinity, ...entries.slice(first));
  save(prevIndex + first);
}

/** @param {string} id @param {number} index */
function acknowledge(id, index) {
  matchIndex[id] = Math.max(matchIndex[id], index);
  nextIndex[id] = matchIndex[id] + 1;
  const replicated = Object.values(matchIndex).sort((a, b) => b - a)[MAJORITY - 1];
  // Figure 8: an older term's entry can be overwritten even on a majority.
  if (termAt(replicated) === term) commitUpTo(replicated);
}

/** @param {number} index */
function commitUpTo(index) {
  while (commit < index) {
    const entry = log[commit++];
    const response = apply(entry.command);
    const request = waiting.get(entry);
    if (request) node.reply(request, response);
  }
}

/** @param {Body} command */
function apply({ type, key, value, from, to }) {
  const found = store.get(key) ?? null;
  if (type === "read") return { type: "read_ok", value: found };
  if (type === "cas" && found !== from) {
    return { type: "error", code: 22 };
  }
  store.set(key, type === "cas" ? to : value);
  return { type: `${type}_ok` };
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
  const request = { type: "request_vote", term, lastIndex: log.length, lastTerm: termAt(log.length) };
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
  const lastTerm = termAt(log.length);
  const isUpToDate = body.lastTerm === lastTerm ? body.lastIndex >= log.length : body.lastTerm > lastTerm;
  const granted = body.term === term && isFree && isUpToDate;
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
  for (const id of node.ids) {
    nextIndex[id] = log.length + 1;
    matchIndex[id] = id === node.id ? log.length : 0;
  }
  const ownTerm = term;
  while (term === ownTerm) {
    node.peers.forEach(replicate);
    await node.sleep(50);
  }
}

node.show(() => ({ role, term, log: log.map((e) => e.term), commit }));
resetTimer();
