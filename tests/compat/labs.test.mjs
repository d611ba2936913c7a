// Lab programs, lab links and tapes of release f286690f, in the package. npx.test.mjs grades them.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

const { Cluster } = await import(pathToFileURL(resolve(process.env.PACKAGE ?? "target/package", "package.js")));
const read = (path) => readFileSync(`tests/compat/stored/f286690f/${path}`, "utf8");

/** `violated` is the name of a property, if the run violates one. `end` is the last step of a tape that opens earlier. */
async function assertOpens(name, source, { step, digest, violated, end }) {
  const cluster = await Cluster.open(source);
  try {
    assert.deepEqual([name, cluster.state().place.step, await cluster.digest(), await cluster.notices()], [name, Number(step), digest, []]);
    if (end) assert.deepEqual({ step: await cluster.seek(end.step), digest: await cluster.digest() }, end, name);
    const properties = (await cluster.verdicts()).verdicts.map(({ property }) => property);
    assert.ok(violated ? properties.includes(violated) : properties.length === 0, `${name} violates [${properties}]`);
  } finally {
    cluster.close();
  }
}

test("lab links open at their step, with their digest and violation", async () => {
  const links = JSON.parse(read("labs/links.expected.json"));
  assert.equal(links.length, 4);
  for (const { file, step, digest, violation } of links) {
    const violated = violation && /^“?(.+?)”? is violated/.exec(violation)[1];
    await assertOpens(file, { link: read(`labs/${file}`) }, { step, digest, violated });
  }
});

test("the reference solution of each lab still serves its sample requests", async () => {
  const rows = read("labs/solutions.tsv").trim().split("\n").map((line) => line.split("\t"));
  assert.equal(rows.length, 11);
  for (const [name, link, step, digest] of rows) await assertOpens(name, { link }, { step, digest });
});

test("tapes open at their step, with their digest and violation", async () => {
  const tapes = JSON.parse(read("tapes/expected.json"));
  assert.equal(tapes.length, 3);
  for (const { file, ...expected } of tapes) await assertOpens(file, { file: read(`tapes/${file}`) }, expected);
});

test("everything that a program could call behaves as it did", async (context) => {
  const cluster = await Cluster.open({ scenario: "lab/playground", settings: { "options.program.0": read("labs/api.js") } });
  context.after(() => cluster.close());
  let requests = 0;
  async function probe(name) {
    await cluster.intervene({ command: { client: 0, command: `probe name=${name}` } });
    await cluster.until(`c1.answered = ${++requests}`);
    return JSON.parse((await cluster.facts()).n1.value);
  }

  assert.deepEqual(await probe("names"), ["n1", ["n1", "n2", "n3"], ["n2", "n3"]]);
  assert.deepEqual(await probe("request"), ["c1", "n1", "probe", "number"]);
  assert.deepEqual(await probe("send"), [["n1", "n1", "灯"]]);
  assert.deepEqual(await probe("rpc"), ["double_ok", 42, "number"]);
  assert.deepEqual(await probe("timeout"), [[null, 100], [null, 30]]);
  assert.deepEqual(await probe("timers"), ["tick", "once", "tick"]);
  assert.deepEqual(await probe("clock"), [7, 7, 7, 5]);
  assert.deepEqual(await probe("random"), [3049147085, 3760014206]);
  assert.equal(await probe("console"), 5);
  assert.deepEqual(await probe("write"), []);
  await cluster.intervene({ crash: { node: 0, unsynced: "lost" } });
  await cluster.intervene({ restart: { node: 0 } });
  assert.deepEqual(await probe("records"), [{ synced: true }]);

  const { role, term, is_leader, last_index, commit } = (await cluster.facts()).n1;
  assert.deepEqual([role, term, is_leader, last_index, commit], ["leader", 3, true, 2, 1]);
});
