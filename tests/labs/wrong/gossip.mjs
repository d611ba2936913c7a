export default [
  { mistake: "slow rounds", check: "calm", property: "Latency goal", edits: [["ROUND_MS = 80", "ROUND_MS = 250"]] },
  { mistake: "taking message 0 for none", check: "calm", property: "Latency goal", edits: [["[...unacknowledged]", "[...unacknowledged].filter(Boolean)"]] },
  { mistake: "fast rounds", check: "load", property: "Message goal", edits: [["ROUND_MS = 80", "ROUND_MS = 30"]] },
  { mistake: "an exchange for each broadcast", check: "load", property: "Message goal", edits: [["unacknowledged.add(message);", "unacknowledged.add(message);\nexchange();"]] },
  { mistake: "batches between all pairs", check: "load", property: "Message goal", edits: [["if (node.id !== HUB) setInterval(exchange, ROUND_MS);", "node.on(\"all\", ({ body }) => body.messages.forEach((it) => delivered.add(it)));\nsetInterval(() => node.peers.forEach((peer) => node.send(peer, { type: \"all\", messages: [...delivered] })), 190);"]] },
  { mistake: "one random peer per round", check: "load", property: "Latency goal", edits: [["if (node.id !== HUB) setInterval", "setInterval"], ["HUB, { type: \"gossip\", messages, known }", "node.peers[Math.floor(Math.random() * node.peers.length)], { type: \"gossip\", messages: [...delivered], known: 0 }"]] },
  { mistake: "forgetting more than the batch", check: "load", property: "Latency goal", edits: [["unacknowledged.delete(message)", "unacknowledged.clear()"]] },
  { mistake: "sending a batch once", check: "loss", property: "Reliable delivery", edits: [["[...unacknowledged];", "[...unacknowledged];\nunacknowledged.clear();"]] },
  { mistake: "giving up after 50 timeouts", check: "partition", property: "Reliable delivery", edits: [["let known = 0;", "let known = 0;\nlet timeouts = 0;"], ["if (!response) return;", "if (!response) return ++timeouts > 50 && unacknowledged.clear();"]] },
  { mistake: "the batch kept from an earlier round", check: "loss", property: "Reliable delivery", edits: [["const messages = [...unacknowledged];", "if (!messages.length) messages = [...unacknowledged];"], ["let known", "let messages = [];\nlet known"]] },
];
