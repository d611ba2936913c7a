// @ts-check
// Measures the lab engine of the built site in Node: steps per second, seeks, and the time that each lab's checks take.

import { labIds, readLab } from "../../src/tools/site/labs/content.mjs";
import { firstFailure, interpreter, programOf, sample } from "../../tests/labs/support.mjs";

const STEPS = 20_000;
const SEEKS = 200;
const STARTS = 200;
/** The engine does not use it. */
const SPARE_SLOT = 100;

/** @param {() => unknown} work */
async function seconds(work) {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1_000;
}

const run = sample("replication", readLab("replication").reference);
run.act('{"workload":{"workload":{}}}');
console.log(`Raft with three clients: ${Math.round(STEPS / (await seconds(() => run.seek(STEPS))))} steps per second (target: 8,000)`);
const { calls } = interpreter;
const seeking = await seconds(() => Array.from({ length: SEEKS }, (_, index) => run.seek((index * 7_919) % STEPS)));
console.log(`a seek: ${((1_000 * seeking) / SEEKS).toFixed(1)} ms, ${interpreter.calls - calls} calls of the program (target: 0)`);

// A search runs programs headless, and only the engine's grader can ask for that. So this edits each node's first input.
const call = interpreter.call.bind(interpreter);
interpreter.call = (/** @type {number} */ slot, /** @type {string} */ input) => call(slot, input.replace('"start":{', '$&"headless":["role","term","log","commit"],'));
const uncached = `${readLab("replication").reference}\n// headless`;
const headless = sample("replication", uncached);
headless.act('{"workload":{"workload":{}}}');
console.log(`the same run, headless: ${Math.round(STEPS / (await seconds(() => headless.seek(STEPS))))} steps per second`);
const starting = await seconds(() => {
  for (let seed = 0; seed < STARTS; seed++) {
    interpreter.load(SPARE_SLOT, uncached);
    interpreter.call(SPARE_SLOT, JSON.stringify({ now: 0, start: { id: "n1", ids: ["n1"], seed, records: [] } }));
  }
});
console.log(`a node's start, headless: ${((1_000 * starting) / STARTS).toFixed(1)} ms\n`);
interpreter.call = call;

console.log("| lab | reference passes, s (target: 30) | slowest first failure, s (target: 5) |\n|---|--:|--:|");
for (const lab of labIds().map(readLab).filter(({ reference }) => reference)) {
  const { default: wrong } = await import(`../../tests/labs/wrong/${lab.id}.mjs`);
  let slowest = 0;
  for (const solution of wrong) slowest = Math.max(slowest, await seconds(() => firstFailure(lab, programOf(lab, solution))));
  console.log(`| ${lab.id} | ${(await seconds(() => firstFailure(lab, lab.reference))).toFixed(1)} | ${slowest.toFixed(1)} |`);
}
