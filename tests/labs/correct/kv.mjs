import { elections, logs } from "./raft.mjs";

const rename = (type, name) => [[`type: "${type}",`, `type: "${name}",`], [`on("${type}"`, `on("${name}"`]];

export default [
  ...elections,
  ...logs("lastIndex()"),
  { design: "other message types", edits: [...rename("request_vote", "elect"), ...rename("append_entries", "copy")] },
  { design: "a compaction after every entry", edits: [["ENTRIES_MAX = 10", "ENTRIES_MAX = 0"]] },
  { design: "a compaction on a timer", edits: [["  compact();\n}", "}\nsetInterval(compact, 400);"]] },
  // An old suffix is never committed, and the next AppendEntries removes it.
  { design: "a conflicting suffix kept after a received snapshot", edits: [["matches ? ", "true ? "]] },
];
