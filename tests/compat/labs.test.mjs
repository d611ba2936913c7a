// Lab programs, lab links and tapes of releases f286690f and a3181632, in the package. stored.test.mjs compares their pins, and npx.test.mjs
// grades them.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

const { Cluster } = await import(pathToFileURL(resolve(process.env.PACKAGE ?? "target/package", "package.js")));
const read = (release, path) => readFileSync(`tests/compat/stored/${release}/${path}`, "utf8");

/** `violated` is the name of a property, if the run violates one. `end` is the last step of a tape that opens earlier. */
async function assertOpens(name, source, { step, violated, end }) {
  const cluster = await Cluster.open(source);
  try {
    assert.deepEqual([name, cluster.state().place.step, await cluster.notices()], [name, Number(step), []]);
    if (end) await cluster.seek(end.step);
    const properties = (await cluster.verdicts()).verdicts.map(({ property }) => property);
    assert.ok(violated ? properties.includes(violated) : properties.length === 0, `${name} violates [${properties}]`);
  } finally {
    cluster.close();
  }
}

for (const [release, counts] of [["f286690f", { links: 4, solutions: 11, tapes: 3 }], ["a3181632", { links: 3, solutions: 3, challenges: 16, tapes: 3 }]]) {
  test(`the lab links of ${release} open at their step, with their violation`, async () => {
    const links = JSON.parse(read(release, "labs/links.expected.json"));
    assert.equal(links.length, counts.links);
    for (const { file, violation, ...expected } of links) {
      const violated = violation && /^“?(.+?)”? is violated/.exec(violation)[1];
      await assertOpens(file, { link: read(release, `labs/${file}`) }, { violated, ...expected });
    }
  });

  for (const table of ["solutions", "challenges"].filter((name) => counts[name])) {
    test(`the programs in ${table}.tsv of ${release} get the same verdicts`, async () => {
      const rows = read(release, `labs/${table}.tsv`).trim().split("\n").map((line) => line.split("\t"));
      assert.equal(rows.length, counts[table]);
      for (const [name, link, step, violated] of rows) await assertOpens(name, { link }, { step, violated });
    });
  }

  test(`the tapes of ${release} open at their step, with their violation`, async () => {
    const tapes = JSON.parse(read(release, "tapes/expected.json"));
    assert.equal(tapes.length, counts.tapes);
    for (const { file, ...expected } of tapes) await assertOpens(file, { file: read(release, `tapes/${file}`) }, expected);
  });
}

async function openProgram(context, program) {
  const cluster = await Cluster.open({ scenario: "lab/playground", settings: { "options.program.0": program } });
  context.after(() => cluster.close());
  let requests = 0;
  async function probe(name) {
    await cluster.intervene({ command: { client: 0, command: `probe name=${name}` } });
    await cluster.until(`c1.answered = ${++requests}`);
    return JSON.parse((await cluster.facts()).n1.value);
  }
  return { cluster, probe };
}

test("everything that a program could call behaves as it did", async (context) => {
  const { cluster, probe } = await openProgram(context, read("f286690f", "labs/api.js"));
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

test("what a3181632 added for programs and their conditions behaves as it did", async (context) => {
  const { cluster, probe } = await openProgram(context, read("a3181632", "labs/api.js"));
  assert.deepEqual(await probe("clone"), [[["a", [1, 3]]], [2], 5, [["a", [1]]]]);
  assert.deepEqual(await probe("microtask"), ["now", "later"]);
  assert.deepEqual(await probe("date"), ["2024-02-29T12:00:00.000Z", 12, 29, 1_000]);
  assert.equal(await probe("console"), 9);
  assert.deepEqual(await probe("rewrite"), []);
  await cluster.intervene({ crash: { node: 0, unsynced: "lost" } });
  await cluster.intervene({ restart: { node: 0 } });
  assert.deepEqual(await probe("records"), ["kept", "appended"]);

  assert.deepEqual((await cluster.facts()).n1.shown_fields, ["value", "count", "copies", "seen", "replies", "open", "events"]);
  const shown = ["3 nodes show count >= 3", "n1 shows copies.x.version = 2", "n1 shows open.0 = n2", "n1 shows seen has tea", "n1 shows seen.length = 2"];
  for (const claim of [...shown, "n1 shows value != n2 shows value", "any client got total < 300"]) {
    assert.equal(await cluster.holds(claim), true, claim);
  }
  assert.equal(await cluster.holds("n1 shows missing != 1"), false);
});
