// @ts-check
// Breaks each rule in turn, and measures how long the built checker takes to find a violation and how small it shrinks it.
// Times are printed, never judged. The exit status is 1 if a link or a script does not replay its violation.
//
//   node benches/web/bench-search.mjs [SITE_FOLDER [PROTOCOL...]]

import { readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

/** @import { Counterexample, Progress, Rules, SearchMethods } from "../../src/search/api/search.d.ts" */

const SLICE_STEPS = 10_000;
const TARGET = { seconds: 10, share: 0.9, interventions: 6 };
const [folder = "dist", ...chosen] = process.argv.slice(2);
const protocols = chosen.length > 0 ? chosen : ["raft", "paxos", "two-phase-commit"];

/** @param {string} module Such as `checker-raft`. */
async function load(module) {
  const name = readdirSync(folder).find((file) => /^(.*)-[0-9a-f]{16}\.js$/.exec(file)?.[1] === module);
  if (!name) throw new Error(`${folder} has no module "${module}".`);
  const loaded = await import(pathToFileURL(resolve(folder, name)).href);
  loaded.initSync({ module: readFileSync(join(folder, name.replace(/\.js$/, "_bg.wasm"))) });
  return loaded;
}

/**
 * Runs the checker's job to its end, and stops a search that misses the target.
 * @param {SearchMethods} checker
 * @returns {{ found: number, total: number, result: Counterexample | null }} The seconds until shrinking starts, and in all.
 */
function finish(checker) {
  const started = performance.now();
  let found = Infinity;
  for (;;) {
    /** @type {Progress} */
    const { phase, result } = JSON.parse(checker.advance(SLICE_STEPS, "en"));
    const seconds = (performance.now() - started) / 1000;
    if (phase === "shrinking" || result) found = Math.min(found, seconds);
    if (phase === "done") return { found, total: seconds, result };
    if (phase === "searching" && seconds > 3 * TARGET.seconds) checker.stop();
  }
}

/**
 * Whether the link violates the same property, and the script gives the same run. The engine confirms an invariant
 * violation independently; only the checker can judge the other properties.
 * @param {SearchMethods} checker
 * @param {{ open(source: string): void, seek(step: number): number, holds(condition: string): boolean, sentence(lang: string): string, digest(): string }} engine
 * @param {Counterexample} result
 */
function replays(checker, engine, result) {
  engine.open(result.script);
  engine.seek(result.after.steps);
  const digest = engine.digest();
  engine.open(result.link);
  if (engine.digest() !== digest) return false;
  if (result.kind === "invariant") return engine.holds("violated") && JSON.parse(engine.sentence("en")).text.startsWith(result.explanation);
  checker.startShrink(result.link, "en");
  checker.stop();
  return finish(checker).result?.property === result.property;
}

/** @type {{ found: number, interventions: number | undefined, isExact: boolean }[]} */
const rows = [];
console.log("| protocol | broken rule | found, s | shrunk, s | interventions | steps | property |\n|---|---|--:|--:|--:|--:|---|");
for (const protocol of protocols) {
  const [{ Checker }, { Engine }] = await Promise.all([load(`checker-${protocol}`), load(`engine-${protocol}`)]);
  /** @type {SearchMethods} */
  const checker = new Checker();
  const engine = new Engine();
  /** @type {Rules} */
  const { rules } = JSON.parse(checker.rules("en"));
  for (const { name } of rules) {
    checker.startSearch(JSON.stringify({ rules: [name] }), "en");
    const { found, total, result } = finish(checker);
    const isExact = !result || replays(checker, engine, result);
    rows.push({ found, interventions: result?.after.interventions, isExact });
    if (!result) {
      console.log(`| ${protocol} | ${name} | not in ${total.toFixed(1)} | | | | |`);
      continue;
    }
    const { before, after } = result;
    const notes = `${result.randomFaults ? " (random faults remain)" : ""}${isExact ? "" : " (DOES NOT REPLAY)"}`;
    const sizes = `${before.interventions} → ${after.interventions} | ${before.steps} → ${after.steps}`;
    console.log(`| ${protocol} | ${name} | ${found.toFixed(2)} | ${total.toFixed(2)} | ${sizes} | ${result.property}${notes} |`);
  }
}

const quick = rows.filter((row) => row.found <= TARGET.seconds).length;
const sizes = rows.flatMap((row) => row.interventions ?? []).sort((a, b) => a - b);
const inexact = rows.filter((row) => !row.isExact).length;
console.log(`\nfound within ${TARGET.seconds} s: ${quick} of ${rows.length} (target: ${Math.ceil(TARGET.share * rows.length)})`);
console.log(`interventions after shrinking: median ${sizes[sizes.length >> 1]}, at most ${sizes.at(-1)} (target: median ${TARGET.interventions})`);
console.log(`replayed from link and script: ${sizes.length - inexact} of ${sizes.length}`);
process.exitCode = inexact > 0 ? 1 : 0;
