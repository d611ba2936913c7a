export default [
  { mistake: "always aborting", check: "calm", property: "Validity", edits: [["isUnanimous ? ", "false ? "]] },
  { mistake: "one yes is enough", check: "calm", property: "Atomicity", edits: [["votes.every", "votes.some"]] },
  { mistake: "a timeout counts as yes", check: "missing-vote", property: "Atomicity", edits: [["vote?.state === \"prepared\"", "vote?.state !== \"aborted\""]] },
  { mistake: "aborting alone after a timeout", check: "in-doubt", property: "Atomicity", edits: [["node.send(COORDINATOR, { type: \"inquiry\", id })", "enter(id, \"aborted\")"]] },
  { mistake: "no inquiry", check: "lost-decision", property: "Termination", edits: [["if (state === \"prepared\")", "if (false)"]] },
  { mistake: "a vote before sync", check: "participant-crash", property: "Atomicity", edits: [["\"prepare_ok\", state: await durableState(id)", "\"prepare_ok\", state: states.get(id)"]] },
  { mistake: "a decision before sync", check: "coordinator-crash", property: "Atomicity", edits: [["const state = await durableState(id)", "const state = states.get(id)"]] },
  { mistake: "ignoring an unknown transaction", check: "undecided", property: "Termination", edits: [["if (voting.has(id))", "if (!states.has(id))"]] },
  { mistake: "giving up after 50 inquiries", check: "retry-limit", property: "Termination", edits: [["setInterval(", "const tries = {};\nsetInterval("], ["if (state === \"prepared\")", "if (state === \"prepared\" && (tries[id] = (tries[id] ?? 0) + 1) <= 50)"]] },
  { mistake: "a vote kept from an earlier transaction", check: "random", property: "Atomicity", edits: [["{ type: \"prepare\", id })", "{ type: \"prepare\", id }).then((vote) => (last[peer] = vote ?? last[peer]))"], ["const voting", "const last = {};\nconst voting"]] },
  { mistake: "a status before the sync of a cancellation", check: "sweeps", property: "Atomicity", edits: [["await durableState(request.body.id)", 'states.get(request.body.id) ?? "unknown"']] },
  { mistake: "a presumed abort that is not recorded", check: "sweeps", property: "Atomicity", edits: [['enter(id, "aborted");\n  node.send', 'return node.send(src, { type: "decision", id, state: "aborted" });\n  node.send']] },
];
