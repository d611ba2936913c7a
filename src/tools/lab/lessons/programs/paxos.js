// @ts-check
import { node } from "../../api.js";

// Single-decree Paxos. Unlike the lab's solution, a node asks itself without a message, which keeps the picture clear.

/** @typedef {{ ballot: number, value: unknown }} Vote */
/** @typedef {import("../../api.js").Body} Body */

const MAJORITY = Math.floor(node.ids.length / 2) + 1;
/** @type {{ promised?: number, vote?: Vote }} */
let { promised, vote } = node.records.at(-1) ?? {};
let highest = 0;
/** @type {Vote | undefined} */
let chosen;

/** @type {(body: Body) => Promise<Body>} */
async function respond({ type, ballot, value }) {
  const least = (promised ?? 0) + (type === "prepare" ? 1 : 0);
  if (ballot < least) return { type: "refuse", promised };
  promised = ballot;
  if (type === "accept") vote = { ballot, value };
  const response = type === "prepare" && vote ? { type: "prepare_voted", vote } : { type: `${type}_ok`, vote };
  node.append({ promised, vote });
  await node.sync();
  return response;
}

// Resolves to the votes of a majority that grants the request, or else to null.
/** @type {(body: Body) => Promise<Vote[] | null>} */
function quorum(body) {
  /** @type {Body[]} */
  const grants = [];
  return new Promise((resolve) => {
    const calls = node.ids.map(async (id) => {
      const response = await (id === node.id ? respond(body) : node.rpc(id, body));
      if (response?.type === "refuse") highest = Math.max(highest, response.promised);
      else if (response && grants.push(response) === MAJORITY) resolve(grants.flatMap((grant) => grant.vote ?? []));
    });
    Promise.all(calls).then(() => resolve(null));
  });
}

/** @param {unknown} own */
async function attempt(own) {
  // The nodes take turns with the numbers, so no two use the same.
  let ballot = node.ids.indexOf(node.id) + 1;
  while (ballot <= Math.max(highest, promised ?? 0)) ballot += node.ids.length;
  const votes = await quorum({ type: "prepare", ballot });
  if (!votes) return;
  const { value } = votes.reduce((a, b) => (b.ballot > a.ballot ? b : a), { ballot: 0, value: own });
  if (await quorum({ type: "accept", ballot, value })) chosen = { ballot, value };
}

node.on("propose", async (request) => {
  while (!chosen) {
    await attempt(request.body.value);
    // A random pause ends a duel between proposers.
    if (!chosen) await node.sleep(150 + Math.random() * 50);
  }
  node.reply(request, { type: "propose_ok", value: chosen.value });
});

node.on("prepare", async (message) => node.reply(message, await respond(message.body)));
node.on("accept", async (message) => node.reply(message, await respond(message.body)));

node.show(() => ({ role: chosen ? "decided" : "", promised, vote: vote && [vote], value: vote?.value }), {
  cards: { promised: "number", vote: "tiles" },
  about: { kind: "decision" },
  carries: ["value", "vote", "ballot"],
  colors: { Ann: "blue", Bob: "green" },
  labels: {
    propose: { zh: "提议" },
    propose_ok: { en: "seat:", zh: "座位归" },
    decided: { zh: "已决定" },
    promised: { en: "promise", zh: "承诺号" },
    vote: { zh: "投给" },
    prepare: { zh: "准备" },
    prepare_ok: { en: "promise", zh: "承诺" },
    prepare_voted: { en: "ok, but voted", zh: "同意，但投过" },
    accept: { zh: "请接受" },
    accept_ok: { en: "voted", zh: "已接受" },
    refuse: { zh: "拒绝" },
  },
});
