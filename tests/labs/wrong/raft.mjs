// Mistakes that the Raft labs have in common. Each keeps a value that a new term should replace.

const declare = (line) => ["let timer = 0;", `let timer = 0;\n${line}`];

/** `checks` names the checks and the property that differ between the labs. */
export const keptByElections = (checks) => [
  { mistake: "a leader's role kept in a newer term", check: checks.role, property: "Election Safety", edits: [['role = "follower";\n  term = seen;', "term = seen;"]] },
  { mistake: "an earlier vote kept by a candidate", check: "random", property: "Election Safety", edits: [["votedFor = node.id;", "votedFor ??= node.id;"]] },
  { mistake: "the votes kept from an earlier term", check: checks.votes, property: "Majority vote", edits: [["const votes = new Set([node.id]);", ""], declare("const votes = new Set([node.id]);")] },
  { mistake: "the promise of an earlier sync kept", check: "sweeps", property: checks.unsynced, edits: [["});\n  durable = node.sync();", "});\nnode.sync();"]] },
  { mistake: "the first term kept on disk", check: "sweeps", property: "Election Safety", edits: [["append({ term,", "append({ term: (first ??= term),"], declare("let first;")] },
  { mistake: "an earlier vote kept on a candidate's disk", check: "sweeps", property: "Election Safety", edits: [["votedFor = node.id;\n  save();", "votedFor = node.id;"]] },
  { mistake: "an earlier vote kept on a follower's disk", check: "sweeps", property: "Election Safety", edits: [["votedFor = src;\n    save();", "votedFor = src;"]] },
  {
    mistake: "the old term kept on disk for the same candidate",
    check: "sweeps",
    property: "Election Safety",
    edits: [["votedFor = null;\n  save();", "votedFor = null;"], ["votedFor = src;\n    save();", "votedFor = src;\nif (saved !== src) save();"], ["node.append({ term,", "saved = votedFor;\nnode.append({ term,"], declare("let saved;")],
  },
];

/** `last` is the lab's expression for the last index. */
export const keptByLogs = (last) => [
  { mistake: "the peers' matchIndex kept from an earlier term", check: "sweeps", property: "Leader Completeness", edits: [[`${last} : 0;`, `${last} : matchIndex[id] ?? 0;`]] },
  { mistake: "the leader's own matchIndex kept from an earlier term", check: "sweeps", property: "Leader Completeness", edits: [[`? ${last} : 0;`, "? matchIndex[id] ?? 0 : 0;"]] },
  { mistake: "nextIndex kept from an earlier term", check: "next-index", property: "Leader Completeness", edits: [[`nextIndex[id] = ${last}`, `nextIndex[id] ??= ${last}`]] },
  {
    mistake: "a pending AppendEntries kept from an earlier term",
    check: "sweeps",
    property: "Leader Completeness",
    edits: [["commit };\n  const response = await node.rpc(peer, request", "commit };\nconst response = await node.rpc(peer, request, 5000"], ["if (term !== request.term) return;", 'if (role !== "leader") return;']],
  },
  { mistake: "a conflicting entry kept", check: "sweeps", property: "Leader Completeness", edits: [["entry.term !== termAt(prevIndex + i + 1)", "!termAt(prevIndex + i + 1)"]] },
  { mistake: "a conflicting entry's term kept", check: "sweeps", property: "Leader Completeness", edits: [["...entries.slice(first))", "...entries.map((entry, i) => ({ ...entry, term: termAt(prevIndex + i + 1) || entry.term })).slice(first))"]] },
  { mistake: "a conflicting entry kept on disk", check: "truncate", property: "Leader Completeness", edits: [["if (first < 0) return;", `if (first < 0) return;\nconst before = ${last};`], ["save(prevIndex + first);", `save(Math.min(before, ${last}));`]] },
  { mistake: "the entries after a conflict kept", check: "truncate", property: "Leader Completeness", edits: [["Infinity, ...entries.slice(first)", "entries.length - first, ...entries.slice(first)"]] },
  { mistake: "the entries after a conflict kept on disk", check: "truncate", property: "Leader Completeness", edits: [["Infinity, ...record.entries", "record.entries.length, ...record.entries"]] },
];
