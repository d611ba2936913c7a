import { keptByElections, keptByLogs } from "./raft.mjs";

export default [
  { mistake: "a response before the commit", check: "calm", property: "Commit before reply", edits: [["waiting.set(entry, request);", "node.reply(request, apply(entry.command));"]] },
  { mistake: "a lie in show", check: "calm", property: "Commit before reply", edits: [["log: log.map((e) => e.term)", "log: []"]] },
  { mistake: "a cas that does not compare", check: "calm", property: "Linearizability", edits: [["found !== from", "false"]] },
  { mistake: "no log check when voting", check: "restriction", property: "Leader Completeness", edits: [[" && isUpToDate", ""]] },
  { mistake: "no check of the previous entry's term", check: "conflict", property: "State Machine Safety", edits: [["termAt(body.prevIndex) === body.prevTerm", "body.prevIndex <= log.length"]] },
  { mistake: "a local read", check: "stale-read", property: "Linearizability", edits: [["  const entry = { term,", "  if (request.body.type === \"read\") return node.reply(request, apply(request.body));\n  const entry = { term,"]] },
  { mistake: "truncating without a conflict", check: "late-append", property: "Leader Completeness", edits: [["entries.findIndex((entry, i) => entry.term !== termAt(prevIndex + i + 1))", "0"]] },
  { mistake: "acknowledging before sync", check: "slow-disk", property: "Leader Completeness", edits: [["await durable;\n  node.reply(message, { type: \"append_entries_ok\"", "node.reply(message, { type: \"append_entries_ok\""]] },
  { mistake: "a leader that counts itself before sync", check: "slow-disk", property: "Leader Completeness", edits: [["await durable;\n  if (term === entry.term)", "if (term === entry.term)"]] },
  { mistake: "committing an old term's entry by counting replicas", check: "figure-8", property: "Leader Completeness", edits: [["if (termAt(replicated) === term) ", ""]] },
  { mistake: "the term kept at a newer one", check: "random", property: "Progress", edits: [["term = seen;", ""]] },
  { mistake: "the heartbeat loop kept from an earlier term", check: "conflict", property: "Leader Completeness", edits: [["while (term === ownTerm)", "while (true)"]] },
  { mistake: "a conflicting entry's command kept", check: "random", property: "Linearizability", edits: [["...entries.slice(first))", "...entries.map((entry, i) => ({ ...entry, ...log[prevIndex + i], term: entry.term })).slice(first))"]] },
  ...keptByElections({ role: "sweeps", votes: "sweeps", unsynced: "Leader Completeness" }),
  ...keptByLogs("log.length"),
  { mistake: "a client's request kept for the entry that replaces its own", check: "sweeps", property: "Commit before reply", edits: [["new WeakMap()", "new Map()"], ["waiting.set(entry,", "waiting.set(index,"], ["waiting.get(entry)", "waiting.get(commit)"]] },
];
