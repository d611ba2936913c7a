// The engines in Node: the very modules that the page loads, with the digests that native runs have.
//
//   node tests/engines.mjs [FOLDER]     engines from that folder instead of dist

import { readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { expectedDigests } from "./digests/scenario.mjs";
import { familyOf, isProtocolInTier, siteHas } from "./tier.mjs";

/** How many steps of a scenario are watched at most. */
const WATCHED = 120;
const folder = resolve(process.argv[2] ?? "dist");

const catalogue = JSON.parse(readFileSync("static/catalogue.json", "utf8"));

let wrong = 0;
const expect = (is, what) => {
  if (is) return;
  wrong += 1;
  console.error(`not so: ${what}`);
};

// `tests/labs/` tests the lab engine.
const modules = readdirSync(folder).filter((name) => /^engine-(?!lab-).*\.js$/.test(name));
expect(modules.length === catalogue.protocols.filter(({ name }) => siteHas(familyOf(name))).length, `each protocol has one engine in ${folder}`);
for (const name of modules) {
  const protocol = name.replace(/^engine-/, "").replace(/(-[0-9a-f]{16})?\.js$/, "");
  if (!isProtocolInTier(protocol)) continue;
  const glue = await import(pathToFileURL(join(folder, name)));
  glue.initSync({ module: readFileSync(join(folder, name.replace(/\.js$/, "_bg.wasm"))) });
  const engine = new glue.Engine();

  // Every built-in scenario opens and steps, in both languages.
  const { scenarios } = catalogue.protocols.find(({ name }) => name === protocol);
  for (const { id, point } of scenarios) {
    const watched = new glue.Engine();
    watched.open(id, undefined, "en");
    for (let step = 0; step < Math.min(point, WATCHED); step += 1) {
      watched.figure(step % 2 ? "zh-Hans" : "en");
      watched.step(1);
    }
    watched.free();
  }
  const started = performance.now();
  const expected = expectedDigests(protocol);
  let differing = 0;
  for (const [scenario, digest] of expected) {
    engine.open(scenario, undefined);
    if (engine.digest() !== digest) differing += 1;
  }
  expect(differing === 0, `${protocol}: all runs are the same in Node, not ${differing} of ${expected.length} others`);
  console.log(`${protocol}: ${expected.length} runs, ${Math.round(performance.now() - started)} ms`);

  // What is refused is an error with a sentence, and leaves what is open.
  let refusal = "";
  try {
    engine.open(`${protocol}/nothing`, undefined);
  } catch (error) {
    refusal = error.message;
  }
  expect(refusal.includes("nothing"), `${protocol}: a scenario that is not there is refused by name: ${refusal}`);
  engine.seek(10);
  expect(JSON.parse(engine.stage("zh")).parties.length > 2, `${protocol}: its stage is plain data`);
  const time = engine.until("time >= 50ms", 5_000);
  expect(time > 10 && engine.holds("time >= 50ms and not step < 10"), `${protocol}: it goes on until a condition holds`);
  expect(JSON.parse(engine.facts()).n1.up === true, `${protocol}: its facts are plain data`);
  engine.free();
}
process.exit(wrong ? 1 : 0);
