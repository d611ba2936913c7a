// Loads the lab engine of the built site, or of the folder that PAGE names.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { bundle } from "../../src/tools/site/labs/bundle.mjs";

export const importText = (text) => import(`data:text/javascript;base64,${Buffer.from(`${text}\n//# sourceURL=bundle.js`).toString("base64")}`);

const folder = process.env.PAGE ?? "dist";
const script = join(folder, readdirSync(folder).find((name) => /^engine-lab-.*\.js$/.test(name)));

export const engine = await importText(readFileSync(script, "utf8"));
export const interpreter = await engine.default({ module_or_path: readFileSync(script.replace(/\.js$/, "_bg.wasm")) });

export const { runCheck, runTrial } = await importText(bundle("src/tools/lab/runtime/checks.ts"));

export const grading = (workload, program, lang = "en") => ({ grade: engine.grade, options: { workload, playground: false, program }, lang });

/** The search with a budget that its first run spends, so that only its systematic part remains. */
export const sweepsOf = (lab) => ({ ...lab.checks.at(-1), id: "sweeps", steps: 1 });

/** The result of the first check that does not pass, if there is one. */
export async function firstFailure(lab, program, checks = lab.checks) {
  for (const check of checks) {
    const result = await runCheck(grading(lab.id, program), check);
    if (result.outcome.status !== "passed") return result;
  }
}

export function edited(source, edits) {
  return edits.reduce((text, [from, to]) => {
    assert.equal(text.split(from).length, 2, `"${from}" must occur once`);
    return text.replace(from, () => to);
  }, source);
}

/** A solution in `wrong/` or `correct/` edits either a file of its own or the reference. */
export const programOf = (lab, { file, edits = [] }) => edited(file ? readFileSync(file, "utf8") : lab.reference, edits);

export function open(source) {
  const run = new engine.Engine();
  run.open(source);
  return run;
}

/** The sample run of a workload with this program. */
export const sample = (workload, program) => open(engine.grade({ sample: { options: grading(workload, program).options } }, "en"));
