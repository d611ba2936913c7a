export default [
  { mistake: "constant balances", check: "calm", property: "Consistent snapshot", edits: [["= body.balance", "= 100"]] },
  { mistake: "no channel state", check: "in-flight", property: "Consistent snapshot", edits: [["if (open.has(src))", "if (false)"]] },
  { mistake: "the balance at the last marker", check: "in-flight", property: "Consistent snapshot", edits: [["balance: recording.balance", "balance"]] },
  { mistake: "recording behind the marker", check: "after-marker", property: "Consistent snapshot", edits: [["if (open.has(src)) ", ""]] },
  { mistake: "recording only for the latest snapshot", check: "overlap", property: "Consistent snapshot", edits: [["of recordings.values()", "of [...recordings.values()].slice(-1)"]] },
  { mistake: "the recorded balance kept from an earlier snapshot", check: "overlap", property: "Consistent snapshot", edits: [["{ balance, open: new", "{ balance: (first ??= balance), open: new"], ["let lastId", "let first;\nlet lastId"]] },
  { mistake: "the open channels kept from an earlier snapshot", check: "overlap", property: "No program errors", edits: [["open: new Set(node.peers)", "open"], ["let lastId", "const open = new Set(node.peers);\nlet lastId"]] },
  { mistake: "the transfers kept from an earlier snapshot", check: "overlap", property: "Consistent snapshot", edits: [["transfers: [] }", "transfers }"], ["let lastId", "const transfers = [];\nlet lastId"]] },
  { mistake: "the reported balances kept from an earlier snapshot", check: "overlap", property: "Consistent snapshot", edits: [["balances: {}", "balances"], ["let lastId", "const balances = {};\nlet lastId"]] },
  { mistake: "the reported transfers kept from an earlier snapshot", check: "overlap", property: "Consistent snapshot", edits: [["in_flight: [] }", "in_flight }"], ["let lastId", "const in_flight = [];\nlet lastId"]] },
];
