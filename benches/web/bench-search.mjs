// @ts-check
// Breaks each rule in turn, and measures how long the built checker takes to find a violation, whether its story ends in
// harm, and how long that story is. Times are printed, never judged. The exit status is 1 if a link or a script does not
// replay its violation. With STORIES=FOLDER, each story's link and picture are saved there.
//
//   node benches/web/bench-search.mjs [SITE_FOLDER [PROTOCOL...]]

import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

/** @import { Counterexample, Progress, Rules, SearchMethods } from "../../src/view/search/api/search.d.ts" */

const SLICE_STEPS = 10_000;
const TARGET = { seconds: 10, share: 0.9, passages: 8, messages: 25 };
const GIVE_UP_SECONDS = 3 * TARGET.seconds;
const [folder = "dist", ...chosen] = process.argv.slice(2);
const built = readdirSync(folder).flatMap((file) => /^checker-(.*)-[0-9a-f]{16}\.js$/.exec(file)?.[1] ?? []);
const protocols = chosen.length > 0 ? chosen : built;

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
 * @returns {{ found: number, total: number, result: Counterexample | null }} The seconds until the first violation, and in all.
 */
function finish(checker) {
  const started = performance.now();
  let found = Infinity;
  for (;;) {
    /** @type {Progress} */
    const { phase, best, result } = JSON.parse(checker.advance(SLICE_STEPS, "en"));
    const seconds = (performance.now() - started) / 1000;
    if (best) found = Math.min(found, seconds);
    if (phase === "done") return { found, total: seconds, result };
    if (phase === "searching" && seconds > GIVE_UP_SECONDS) checker.stop();
  }
}

/**
 * @typedef {object} Engine
 * @property {(source: string) => void} open
 * @property {(step: number) => number} seek
 * @property {() => string} digest
 * @property {(lang: string) => string} verdicts
 * @property {(format: string, step: number | undefined, showsAll: boolean, lang: string) => string | undefined} story
 */

/**
 * Whether the script gives the same run as the link, and the engine's own checkers find the same failure in it.
 * @param {Engine} engine
 * @param {Counterexample} result
 */
function replays(engine, result) {
  engine.open(result.script);
  engine.seek(result.after.steps);
  const digest = engine.digest();
  engine.open(result.link);
  /** @type {{ verdicts: { property: string }[] }} */
  const { verdicts } = JSON.parse(engine.verdicts("en"));
  return engine.digest() === digest && verdicts.some(({ property }) => property === result.property);
}

/**
 * The size of the open run's story.
 * @param {Engine} engine
 */
function measure(engine) {
  /** @type {{ passages: { rows: object[] }[], ends_in_harm: boolean, restored: { link: string } } | null} */
  const story = JSON.parse(engine.story("json", undefined, false, "en") ?? "null");
  if (!story) return undefined;
  const messages = story.passages.flatMap(({ rows }) => rows).filter((row) => "message" in row).length;
  return { passages: story.passages.length, messages, isHarm: story.ends_in_harm, restored: story.restored.link };
}

/** Whether any checker objects to the run of a link. @param {Engine} engine @param {string} link */
function fails(engine, link) {
  engine.open(link);
  return JSON.parse(engine.verdicts("en")).verdicts.length > 0;
}

/** @param {string} name @param {Engine} engine @param {Counterexample} result */
function save(name, engine, result) {
  const stories = process.env.STORIES;
  if (!stories) return;
  mkdirSync(stories, { recursive: true });
  writeFileSync(join(stories, `${name}.link`), `#${result.link}\n`);
  writeFileSync(join(stories, `${name}.svg`), engine.story("svg", undefined, false, "en") ?? "");
}

/** @type {{ found: number, total: number, isExact: boolean, failsIntact?: boolean, story?: ReturnType<typeof measure> }[]} */
const rows = [];
console.log("| protocol | broken rule | found, s | in all, s | interventions | steps | passages | messages | harm | property |");
console.log("|---|---|--:|--:|--:|--:|--:|--:|---|---|");
for (const protocol of protocols) {
  const [{ Checker }, { Engine }] = await Promise.all([load(`checker-${protocol}`), load(`engine-${protocol}`)]);
  /** @type {SearchMethods} */
  const checker = new Checker();
  const engine = new Engine();
  /** @type {Rules} */
  const { rules } = JSON.parse(checker.rules("en"));
  for (const { name } of rules) {
    checker.startSearch(JSON.stringify({ rules: [name], story: true }), "en");
    const { found, total, result } = finish(checker);
    if (!result) {
      rows.push({ found, total, isExact: true });
      console.log(`| ${protocol} | ${name} | not in ${total.toFixed(1)} | | | | | | | |`);
      continue;
    }
    const [isReplayed, story] = [replays(engine, result), measure(engine)];
    const isExact = isReplayed && story !== undefined;
    save(`${protocol}.${name}`, engine, result);
    const failsIntact = story && fails(engine, story.restored);
    rows.push({ found, total, isExact, failsIntact, story });
    const notes = `${result.randomFaults ? " (random faults remain)" : ""}${failsIntact ? " (fails with the rule restored)" : ""}${isExact ? "" : " (DOES NOT REPLAY)"}`;
    const sizes = [result.after.interventions, result.after.steps, story?.passages, story?.messages, story?.isHarm ? "yes" : "no"];
    console.log(`| ${[protocol, name, found.toFixed(2), total.toFixed(2), ...sizes, result.property + notes].join(" | ")} |`);
  }
}

const stories = rows.flatMap((row) => row.story ?? []);
const quick = rows.filter((row) => row.found <= TARGET.seconds).length;
const short = stories.filter(({ passages, messages }) => passages <= TARGET.passages && messages <= TARGET.messages).length;
const inexact = rows.filter((row) => !row.isExact).length;
const outOf = `of ${rows.length} (target: ${Math.ceil(TARGET.share * rows.length)})`;
const waits = rows.flatMap((row) => (row.story ? [row.total] : [])).sort((a, b) => a - b);
const percentiles = [0.5, 0.9, 1].map((share) => waits[Math.ceil(share * waits.length) - 1]?.toFixed(1));
console.log(`\nfound within ${GIVE_UP_SECONDS} s: ${rows.filter((row) => row.found <= GIVE_UP_SECONDS).length} of ${rows.length}`);
console.log(`found within ${TARGET.seconds} s: ${quick} ${outOf}`);
console.log(`told in at most ${TARGET.passages} passages and ${TARGET.messages} messages: ${short} ${outOf}`);
console.log(`ending in harm: ${stories.filter((story) => story.isHarm).length} of ${stories.length}`);
console.log(`failing with the rule restored: ${rows.filter((row) => row.failsIntact).length}`);
console.log(`links or scripts that do not replay: ${inexact}`);
console.log(`seconds until the story is ready (median, 90th percentile, worst): ${percentiles.join(", ")}`);
process.exitCode = inexact > 0 ? 1 : 0;
