import { elections, logs } from "./raft.mjs";

export default [
  ...elections,
  ...logs("log.length"),
  // No election is as short as the default timeout, so the search must not make a timer late.
  { design: "a recheck of only the role, after RPCs that expire", edits: [["if (term !== request.term) return;", 'if (role !== "leader") return;']] },
  { design: "the starter's design", file: "tests/field/labs/replication-match-kept.js", edits: [["matchIndex[id] ?? 0", "0"]] },
];
