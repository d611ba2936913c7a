export default [
  {
    design: "a read without a write-back when its majority agrees",
    edits: [
      ["const copy = await newest(key);", 'const found = await quorum({ type: "query", key });\nconst copy = found.reduce((best, it) => (isNewer(it, best) ? it : best));'],
      ['await quorum({ type: "store", key, copy });', 'if (found.some((it) => isNewer(copy, it))) await quorum({ type: "store", key, copy });'],
      ['node.on("query", (message) => {', 'node.on("query", async (message) => {\nconst copy = copies.get(message.body.key) ?? EMPTY;\nawait node.sync();'],
      ["copy: copies.get(message.body.key) ?? EMPTY", "copy"],
    ],
  },
];
