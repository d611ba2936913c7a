// The package keeps everything that releases d06d5f3, ebd6c69, f286690f, a3181632 and 09c41c5b offered. It may add to it. PACKAGE names another build to test.
// The element's events, parts and CSS properties need a browser: tests/e2e/specs/compat*.spec.js.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { describeApiWithTours } from "./js-api-09c41c5b.mjs";
import { describeApi } from "./js-api.mjs";

const folder = resolve(process.env.PACKAGE ?? "target/package");
const STORED = "tests/compat/stored/d06d5f3";
const LATER = ["ebd6c69", "f286690f", "a3181632", "09c41c5b"];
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

test("nothing that a later release added is removed or retyped", async () => {
  const additions = new Set(await describeApiWithTours(folder));
  const recorded = LATER.flatMap((release) => lines(`tests/compat/js-api-${release}.txt`));
  assert.deepEqual(recorded.filter((line) => !additions.has(line)), []);
});

test("TypeScript written against the releases still compiles", () => {
  const ts = createRequire(resolve("scripts/lint/package.json"))("typescript");
  const program = ts.createProgram(["tests/compat/consumer.ts", ...LATER.map((release) => `tests/compat/consumer-${release}.ts`)], {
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

for (const [release, count] of [["ebd6c69", 202 + 35 + 35], ["f286690f", 36 + 11], ["a3181632", 117 + 8], ["09c41c5b", 77 + 4]]) {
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

for (const [release, count] of [["a3181632", 29 + 18 + 1], ["09c41c5b", 51 + 9 + 3]]) {
  test(`the scripts of ${release} keep their steps, stops and met expectations, and their links open at the same end`, async () => {
    const table = (name) => lines(`tests/compat/stored/${release}/${name}.tsv`).map((line) => line.split("\t"));
    const changed = table("corrected").map(([name]) => name);
    const links = new Map(table("links"));
    const scripts = table("scripts");
    assert.equal(scripts.length, count);
    for (const [path, steps, digest, met, stops] of scripts) {
      const script = readFileSync(`tests/compat/stored/${release}/${path}`, "utf8");
      const cluster = await Cluster.open({ protocol: /^(?:protocol|scenario) ([\w-]+)/m.exec(script)[1] });
      const report = await cluster.runScript(script);
      assert.equal(report.error, null, `${path}: ${report.error?.text}`);
      await cluster.load({ link: report.link });
      const metNow = report.expectations.filter(({ holds }) => holds).map(({ line }) => String(line));
      // An expectation that failed in the release may come to hold.
      const unmet = met.split(" ").filter((line) => line !== "-" && !metNow.includes(line));
      const found = [path, report.steps, await cluster.digest(), unmet, report.stops.map(({ step }) => step).join(" ") || "-"];
      assert[changed.includes(path) ? "notDeepEqual" : "deepEqual"](found, [path, Number(steps), digest, [], stops]);

      const name = /^scripts\/(.+)\.lamp$/.exec(path)?.[1];
      if (name && !changed.includes(name)) {
        await cluster.load({ link: links.get(name) });
        assert.deepEqual([name, cluster.state().place.step, await cluster.digest()], [name, Number(steps), digest]);
      }
      cluster.close();
    }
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
