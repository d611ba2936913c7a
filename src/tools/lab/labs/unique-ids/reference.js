// @ts-check
import { node } from "../../api.js";

const index = node.ids.indexOf(node.id);
/** @type {number} */
let issued = node.records.at(-1) ?? 0;

// Each node's IDs have a different remainder, so nodes never collide.
const nextId = () => issued * node.ids.length + index;

node.on("generate", async (request) => {
  // Take the ID now, because another request can run during the fsync.
  const id = nextId();
  issued += 1;
  node.append(issued);
  await node.sync();
  node.reply(request, { type: "generate_ok", id });
});

node.show(() => ({ index, issued, next: nextId() }));
