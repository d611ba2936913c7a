// Variations that the reference solutions of the Raft labs have in common.

export const elections = [
  { design: "a candidate that keeps its role in a newer term", edits: [['  role = "follower";\n  term = seen;', '  if (role === "leader") role = "follower";\n  term = seen;']] },
  { design: "a term that is saved only with a vote or an entry", edits: [["votedFor = null;\n  save();", "votedFor = null;"]] },
  { design: "a vote that is not granted again", edits: [[" || votedFor === src", ""]] },
];

/** `last` is the lab's expression for the last index. */
export function logs(last) {
  const noOp = ["const ownTerm = term;", 'const ownTerm = term;\nserve({ body: { type: "read", key: "" } });'];
  const noClient = ["if (request) node.reply", "if (request?.src) node.reply"];
  return [
    { design: "a no-op entry in each term", edits: [noOp, noClient] },
    { design: "a sync before replication", edits: [["async function replicate(peer) {", 'async function replicate(peer) {\nconst sentIn = term;\nawait durable;\nif (term !== sentIn) return;'], ["node.peers.forEach(replicate);\n  await durable;\n  if (term === entry.term) acknowledge(node.id, index);", "await durable;\nif (term !== entry.term) return;\nacknowledge(node.id, index);\nnode.peers.forEach(replicate);"]] },
    {
      design: "replication only with heartbeats, and a step back for each refusal",
      edits: [["node.peers.forEach(replicate);\n  await durable;", "await durable;"], ["response.commit + 1", "Math.max(1, Math.min(prevIndex, response.last + 1))"], ["success, commit }", `success, last: ${last} }`]],
    },
    {
      design: "a leader that steps down without a majority, and followers that stay loyal to it",
      edits: [
        noOp,
        noClient,
        ["let timer = 0;", "let timer = 0;\nlet ledAt = -Infinity;\nconst heardAt = {};"],
        ["if (response.granted)", "heardAt[peer] = Date.now();\nif (response.granted)"],
        ["if (response.success)", "heardAt[peer] = Date.now();\nif (response.success)"],
        ["await node.sleep(50);", "await node.sleep(50);\nif (term === ownTerm && node.peers.filter((peer) => heardAt[peer] > Date.now() - 300).length + 1 < MAJORITY) return campaign();"],
        ["  const success =", "if (body.term === term) ledAt = Date.now();\nconst success ="],
        ["const { src, body } = message;", "const { src, body } = message;\nif (Date.now() < ledAt + 140) return;"],
      ],
    },
  ];
}
