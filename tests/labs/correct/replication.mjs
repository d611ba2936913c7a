import { elections, logs } from "./raft.mjs";

export default [
  ...elections,
  ...logs("log.length"),
  { design: "the starter's design", file: "tests/field/labs/scripted/replication-match-kept.js", edits: [["matchIndex[id] ?? 0", "0"]] },
];
