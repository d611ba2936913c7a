const declare = (line) => ["const MAJORITY", `${line}\nconst MAJORITY`];

export default [
  { design: "one-way messages of other types", file: "tests/labs/correct/paxos-messages.js" },
  { design: "the starter's design", file: "tests/field/labs/paxos-old-ballot-kept.js", edits: [["if (accepted?.value !== value) ", ""]] },
  { design: "ties broken in favor of the first node", edits: [["node.ids.indexOf(node.id) + 1", "9 - node.ids.indexOf(node.id)"]] },
  { design: "a pause before the first attempt", edits: [["  while (!chosen) {", "await node.sleep(Math.random() * 100);\nwhile (!chosen) {"]] },
  { design: "long timeouts, and no retry once the client has given up", edits: [["rpc(id, body)", "rpc(id, body, 300)"], ["  while (!chosen) {", "const deadline = Date.now() + 1000;\nwhile (!chosen) {\nif (Date.now() > deadline) return;"]] },
  // These keep a value across ballots without harm.
  { design: "the highest report of all ballots", edits: [["const latest = ", "latest = "], ["b : a));", "b : a), latest);"], declare("let latest = { ballot: 0 };")] },
  { design: "an adopted value that replaces the proposer's own", edits: [["const value = latest.ballot > 0 ? latest.value : own", "const value = (adopted = latest.ballot > 0 ? latest.value : adopted ?? own)"], declare("let adopted;")] },
];
