// Every reference and every other correct design passes, every starter fails,
// and every wrong solution fails the check that names its mistake.
// LAB=echo selects one lab. SOAK=1 runs ten times the seeds of the page, and also searches the other designs.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { test } from "node:test";
import { labIds, readLab } from "../../src/tools/site/labs/content.mjs";
import { firstFailure, open, programOf, sweepsOf } from "./support.mjs";

const { LAB, SOAK } = process.env;
const SILENT = `
  node.show(() => ({ role: "follower", term: 0, log: [], commit: 0, snapshot: 0 }));
  for (const type of "echo generate broadcast read add insert remove transfer snapshot write cas txn cancel status propose increment order".split(" ")) node.on(type, () => {});`;
const withoutComments = (source) => source.replace(/\/\/.*/g, "").replace(/\s+/g, " ");
const more = (check) => ({ ...check, steps: check.steps && 10 * check.steps, seeds: Array.from({ length: 10 * check.seeds.length }, (_, index) => index + 1) });

async function assertPasses(lab, program, checks) {
  const result = await firstFailure(lab, program, checks);
  assert.equal(result && `${result.check.id}, seed ${result.seed}: ${result.outcome.text}`, undefined);
}

for (const id of LAB ? [LAB] : labIds().filter((id) => id !== "playground")) {
  const lab = readLab(id);
  const { default: wrong } = await import(`./wrong/${id}.mjs`);
  const correct = existsSync(`tests/labs/correct/${id}.mjs`) ? (await import(`./correct/${id}.mjs`)).default : [];

  test(`${id}: the reference passes`, () => assertPasses(lab, lab.reference, SOAK ? lab.checks.map(more) : lab.checks));

  // Only the scripts and the sweeps can depend on a design, and the random runs take most of the time.
  for (const solution of correct) {
    test(`${id}: ${solution.design} passes`, () => assertPasses(lab, programOf(lab, solution), SOAK ? lab.checks : [...lab.checks.filter(({ script }) => script), sweepsOf(lab)]));
  }

  test(`${id}: the starter runs and fails, and is the same in both languages`, async () => {
    const { en, zh } = lab.text;
    const { outcome } = await firstFailure(lab, en.starter);
    assert.equal(outcome.status, "failed", outcome.text);
    assert.notEqual(outcome.property, "No program errors", outcome.text);
    assert.equal(withoutComments(zh.starter), withoutComments(en.starter));
    assert.ok(en.hints.length >= 3 && zh.hints.length === en.hints.length && wrong.length >= 3);
  });

  test(`${id}: a program that never responds passes no check`, async () => {
    for (const check of lab.checks) assert.ok(await firstFailure(lab, SILENT, [check]), check.id);
  });

  for (const { mistake, check, property, ...solution } of wrong) {
    test(`${id}: ${mistake} fails "${check}", and its link tells the same failure`, async () => {
      const result = await firstFailure(lab, programOf(lab, solution), [...lab.checks, sweepsOf(lab)].filter(({ id }) => id === check));
      assert.equal(result?.outcome.property, property, result?.outcome.text);
      const run = open(result.outcome.link);
      assert.equal(JSON.parse(run.verdicts("en")).verdicts[0].property, property);
      assert.ok(run.story("json", undefined, false, "en").includes(property));
      run.free();
    });
  }
}
