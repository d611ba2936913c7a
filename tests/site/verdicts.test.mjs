// An engine's verdicts and the Properties tab come from different modules, and must agree.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { isProtocolInTier } from "../tier.mjs";

const folder = process.env.PAGE ?? "dist";

async function load(name) {
  const path = resolve(folder, readdirSync(folder).find((file) => file.replace(/(-[0-9a-f]{16})?\.js$/, "") === name));
  const glue = await import(pathToFileURL(path));
  glue.initSync({ module: readFileSync(path.replace(/\.js$/, "_bg.wasm")) });
  return glue;
}

const found = readFileSync("tests/fixtures/found-runs.txt", "utf8").trim().split("\n").slice(1).map((line) => line.split(" "));
const scripts = ["gluster:paused-checker-a", "zab:replay-says-0-zab-ack_before_fsync"].map((name) => [name, readFileSync(`tests/field/verdicts/${name.split(":")[1]}.lamp`, "utf8")]);

for (const [name, source] of [...found, ...scripts]) {
  const [protocol] = name.split(":");
  if (!isProtocolInTier(protocol)) continue;
  test(`${name} has the same statuses in both`, async () => {
    const { Engine } = await load(`engine-${protocol}`);
    const { Checker } = await load(`checker-${protocol}`);
    const engine = new Engine();
    engine.open(source, undefined, "en");
    // A script opens at its start.
    engine.seek(JSON.parse(engine.figure("en")).place.recorded);
    const { verdicts, undecided } = JSON.parse(engine.verdicts("en"));
    const { properties } = JSON.parse(new Checker().properties(JSON.stringify({ source: engine.file() })));
    const violated = properties.filter(({ status }) => status === "violated");
    assert.ok(verdicts.length + undecided.length > 0);
    assert.deepEqual(violated.map(({ name, step }) => [name, step]).sort(), verdicts.map(({ property, step }) => [property, step]).sort());
    assert.equal(properties.some(({ status }) => status === "undecided"), undecided.length > 0);
  });
}
