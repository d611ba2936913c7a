// The package keeps everything that releases d06d5f3, ebd6c69 and f286690f offered. It may add to it. PACKAGE names another build to test.
// The element's events, parts and CSS properties need a browser: tests/e2e/specs/compat*.spec.js.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { describeLaterApi } from "./js-api-f286690f.mjs";
import { describeApi } from "./js-api.mjs";

const folder = resolve(process.env.PACKAGE ?? "target/package");
const STORED = "tests/compat/stored/d06d5f3";
const lines = (path) => readFileSync(path, "utf8").trim().split("\n");

const { Cluster } = await import(pathToFileURL(resolve(folder, "package.js")));
const current = new Set(await describeApi(folder));
const released = lines("tests/compat/js-api.txt");
const areaOf = (line) => /^\w+/.exec(line)[0];

for (const area of new Set(released.map(areaOf))) {
  test(`${area}: nothing is removed or retyped`, () => {
    assert.deepEqual(released.filter((line) => areaOf(line) === area && !current.has(line)), []);
  });
}

test("nothing that ebd6c69 or f286690f added is removed or retyped", async () => {
  const additions = new Set(await describeLaterApi(folder));
  const recorded = ["ebd6c69", "f286690f"].flatMap((release) => lines(`tests/compat/js-api-${release}.txt`));
  assert.deepEqual(recorded.filter((line) => !additions.has(line)), []);
});

test("TypeScript written against the releases still compiles", () => {
  const ts = createRequire(resolve("scripts/lint/package.json"))("typescript");
  const program = ts.createProgram(["tests/compat/consumer.ts", "tests/compat/consumer-ebd6c69.ts", "tests/compat/consumer-f286690f.ts"], {
    strict: true,
    noEmit: true,
    skipDefaultLibCheck: true,
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.Preserve,
    types: [],
    paths: { lamplight: [resolve(folder, "lamplight.d.ts")] },
  });
  assert.equal(ts.formatDiagnostics(ts.getPreEmitDiagnostics(program), ts.createCompilerHost({})), "");
});

const runs = new Map(lines(`${STORED}/links.tsv`).map((line) => line.split("\t")).map(([name, link, step, digest]) => [name, { link, step, digest }]));

const corrected = lines(`${STORED}/corrected.tsv`).map((line) => line.split("\t")[0]);

async function assertOpens(name, source) {
  const { step, digest } = runs.get(name);
  const cluster = await Cluster.open(source);
  if (corrected.includes(name)) assert.notEqual(await cluster.digest(), digest, name);
  else assert.deepEqual([name, cluster.state().place.step, await cluster.digest()], [name, Number(step), digest]);
  cluster.close();
}

test("stored links open at the same step with the same digest", async () => {
  for (const [name, { link }] of runs) await assertOpens(name, { link });
});

test("stored files open at the same step with the same digest", async () => {
  const files = readdirSync(STORED).filter((name) => name.endsWith(".json"));
  assert.notEqual(files.length, 0);
  for (const name of files) await assertOpens(name.replace(/\.json$/, ""), { file: readFileSync(`${STORED}/${name}`, "utf8") });
});

for (const [release, count] of [["ebd6c69", 202 + 35 + 35], ["f286690f", 36 + 11]]) {
  test(`the saved runs of ${release} replay to their digests without a notice`, async () => {
    const stored = `tests/compat/stored/${release}`;
    const changed = lines(`${stored}/corrected.tsv`).map((line) => line.split("\t")[0]);
    let replayed = 0;
    for (const [name, link, steps, digest] of lines(`${stored}/links.tsv`).map((line) => line.split("\t"))) {
      const files = ["json", "lamp"].map((extension) => `${stored}/${name}.${extension}`).filter((path) => existsSync(path));
      for (const source of [{ link }, ...files.map((path) => ({ file: readFileSync(path, "utf8") }))]) {
        const cluster = await Cluster.open(source);
        await cluster.seek(Number(steps));
        if (changed.includes(name)) assert.notEqual(await cluster.digest(), digest, name);
        else assert.deepEqual([name, await cluster.digest(), await cluster.notices()], [name, digest, []]);
        cluster.close();
        replayed += 1;
      }
    }
    assert.equal(replayed, count);
  });
}

test("a link opens when its checksum looks like a quoted name", async () => {
  const cluster = await Cluster.open({ link: "#run=2.ASYA2f-0CSIwInJhZnQiClsiY2FsbSIsMzA4NjAxMzA2NF0KMTcKMTQ4Cg" });
  const { scenario, seed, step } = cluster.state().place;
  assert.deepEqual([scenario, seed, step], ["raft/calm", "17", 148]);
  cluster.close();
});

test("links and files of 5588e95 open with a notice and every intervention", async () => {
  const stored = "tests/compat/stored/5588e95";
  const count = (file) => JSON.parse(file).interventions?.length ?? 0;
  for (const [name, link] of lines(`${stored}/links.tsv`).map((line) => line.split("\t"))) {
    const file = existsSync(`${stored}/${name}.json`) ? readFileSync(`${stored}/${name}.json`, "utf8") : undefined;
    for (const source of file ? [{ link }, { file }] : [{ link }]) {
      const cluster = await Cluster.open(source);
      assert.match((await cluster.notices())[0], /earlier version/, name);
      if (file) assert.equal(count(await cluster.file()), count(file), name);
      cluster.close();
    }
  }
});

test("links of every version open after a mail filter has encoded them twice", async () => {
  for (const release of ["5588e95", "d06d5f3", "link-3"]) {
    const [, link] = lines(`tests/compat/stored/${release}/links.tsv`).find((line) => line.startsWith("paxos_")).split("\t");
    const cluster = await Cluster.open({ link: encodeURIComponent(encodeURIComponent(`https://example.org/${link}`)) });
    assert.equal(cluster.state().place.protocol, "paxos");
    cluster.close();
  }
});

test("a trace opens as a file", async () => {
  const cluster = await Cluster.open({ scenario: "paxos/calm" });
  await cluster.seek(20);
  const again = await Cluster.open({ file: await cluster.exportText("trace") });
  assert.deepEqual([await again.digest(), await again.notices()], [await cluster.digest(), []]);
  cluster.close();
  again.close();
});
