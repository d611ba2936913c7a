import { keptByElections } from "./raft.mjs";

export default [
  { mistake: "a lie in show", check: "calm", property: "Truthful view", edits: [["({ role, term, votedFor })", "({ role: \"follower\", term, votedFor })"]] },
  { mistake: "no heartbeats", check: "calm", property: "Stable leader", edits: [["node.peers.forEach(sendHeartbeat);", ""]] },
  { mistake: "waiting for every vote", check: "failover", property: "Progress", edits: [["votes.size >= MAJORITY", "votes.size === node.ids.length"]] },
  { mistake: "a leader that never steps down", check: "partition", property: "Stable leader", edits: [["if (role === \"leader\") resetTimer();", "if (role === \"leader\") return;"]] },
  { mistake: "a majority of two in any cluster", check: "minority", property: "Majority vote", edits: [["votes.size >= MAJORITY", "votes.size >= 2"]] },
  { mistake: "voting twice", check: "one-vote", property: "Election Safety", edits: [[" && isFree", ""]] },
  { mistake: "a vote cleared by a heartbeat", check: "one-vote", property: "Election Safety", edits: [["if (message.body.term === term) {", "if (message.body.term === term) { votedFor = null;"]] },
  { mistake: "a vote forgotten across a restart", check: "restart", property: "Election Safety", edits: [["append({ term, votedFor })", "append({ term, votedFor: null })"]] },
  { mistake: "a candidate's own vote not saved", check: "restart", property: "Election Safety", edits: [["votedFor = node.id;\n  save();", "votedFor = node.id;"]] },
  { mistake: "a vote sent before sync", check: "slow-disk", property: "Election Safety", edits: [["await durable;\n  node.reply(message, { type: \"request_vote_ok\"", "node.reply(message, { type: \"request_vote_ok\""]] },
  { mistake: "no recheck after the vote arrives", check: "late-vote", property: "Election Safety", edits: [["if (role !== \"candidate\" || term !== request.term) return;", ""]] },
  { mistake: "a recheck of the role but not the term", check: "old-vote", property: "Election Safety", edits: [[" || term !== request.term", ""], ["rpc(peer, request)", "rpc(peer, request, 500)"]] },
  { mistake: "a deposed leader without a timer", check: "deposed", property: "Election timeout", edits: [["if (role === \"leader\") resetTimer();", ""]] },
  { mistake: "obeying a heartbeat of an old term", check: "stale-heartbeat", property: "Election timeout", edits: [["if (message.body.term === term) {", "{"]] },
  { mistake: "a vote granted to an old term", check: "stale-candidate", property: "Election timeout", edits: [["body.term === term && isFree", "isFree"]] },
  { mistake: "a heartbeat that does not reset the timer", check: "calm", property: "Stable leader", edits: [["role = \"follower\";\n    resetTimer();", "role = \"follower\";"]] },
  { mistake: "a leader whose timer keeps running", check: "calm", property: "Stable leader", edits: [["role = \"leader\";\n  clearTimeout(timer);", "role = \"leader\";"]] },
  { mistake: "the term kept at a newer one", check: "calm", property: "Progress", edits: [["term = seen;", ""]] },
  { mistake: "the heartbeat loop kept from an earlier term", check: "partition", property: "Progress", edits: [["while (term === ownTerm)", "while (true)"]] },
  ...keptByElections({ role: "partition", votes: "stale-candidate" }),
];
