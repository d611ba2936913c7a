// @ts-check
import { node } from "../../api.js";

/** @typedef {{ ballot: number, value: unknown }} Proposal */

const MAJORITY = Math.floor(node.ids.length / 2) + 1;
/** @type {{ promised: number, accepted: Proposal }} */
let { promised, accepted } = node.records.at(-1) ?? { promised: 0, accepted: { ballot: 0, value: null } };
// The highest ballot that this proposer has seen. The last digit is its proposer's number.
let highest = promised;
/** @type {Proposal | undefined} */
let chosen;

/**
 * Resolves to what a majority has accepted once it grants the request, or else to null.
 * @param {{ type: string, ballot: number, value?: unknown }} body
 * @returns {Promise<Proposal[] | null>}
 */
function quorum(body) {
  /** @type {Proposal[]} */
  const reports = [];
  return new Promise((resolve) => {
    const calls = node.ids.map(async (id) => {
      const response = await node.rpc(id, body);
      highest = Math.max(highest, response?.promised ?? 0);
      if (response?.ok && reports.push(response.accepted) === MAJORITY) resolve([...reports]);
    });
    Promise.all(calls).then(() => resolve(null));
  });
}

/** @param {unknown} own */
async function attempt(own) {
  const ballot = highest - (highest % 10) + 10 + node.ids.indexOf(node.id) + 1;
  highest = ballot;
  const reports = await quorum({ type: "prepare", ballot });
  if (!reports) return;
  const latest = reports.reduce((a, b) => (b.ballot > a.ballot ? b : a));
  const value = latest.ballot > 0 ? latest.value : own;
  if (await quorum({ type: "accept", ballot, value })) chosen = { ballot, value };
}

node.on("propose", async (request) => {
  while (!chosen) {
    await attempt(request.body.value);
    // A random pause ends a duel between proposers.
    if (!chosen) await node.sleep(Math.random() * 100);
  }
  node.reply(request, { type: "propose_ok", value: chosen.value });
});

async function save() {
  const state = { promised, accepted };
  node.append(state);
  await node.sync();
  return state;
}

node.on("prepare", async (message) => {
  // Strictly higher, so that a restarted proposer cannot use a ballot twice.
  const ok = message.body.ballot > promised;
  if (ok) promised = message.body.ballot;
  node.reply(message, { type: "prepare_ok", ok, ...(await save()) });
});

node.on("accept", async (message) => {
  const { ballot, value } = message.body;
  const ok = ballot >= promised;
  if (ok) [promised, accepted] = [ballot, { ballot, value }];
  node.reply(message, { type: "accept_ok", ok, ...(await save()) });
});

node.show(() => ({ role: chosen ? "learned" : "acceptor", promised, accepted: accepted.ballot, value: accepted.value }));
