// A stored run must never replace one whose inputs have changed: the build would then pass a false claim of a lesson.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runCache } from "../../src/tools/site/cache.mjs";
import { project } from "./project.mjs";

test("a run is repeated when its text, its engine or the code that drives it changes", async (t) => {
  const { root, write } = project(t);
  for (const folder of ["embed", "lesson"]) write(`src/web/${folder}/code.js`);
  process.chdir(root);
  let runs = 0;
  const modules = { paxos: "1", chain: "1" };
  const build = (inputs, options) => runCache({ profile: "dev", modules, ...options })({ name: "lesson", family: "one", inputs }, async () => (runs += 1));

  assert.equal(await build("text"), 1);
  modules.chain = "2";
  assert.equal(await build("text"), 1, "another family's engine does not matter");
  assert.equal(await build("edited"), 2);
  modules.paxos = "2";
  assert.equal(await build("edited", { acceptsOlderEngine: true }), 2);
  assert.equal(await build("edited"), 3);
  write("src/web/embed/code.js", "changed");
  assert.equal(await build("edited"), 4);
  write("target/site-cache/dev/lesson", "damaged");
  assert.equal(await build("edited"), 5);
});
