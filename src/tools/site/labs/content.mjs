// @ts-check
// Reads the labs in `src/tools/lab/labs/`. docs/internals/LABS.md describes their files.

import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { tools } from "./bundle.mjs";

/** @import { Bilingual, Lab } from "../../lab/runtime/types.ts" */

const LABS_FOLDER = fileURLToPath(new URL("../../lab/labs", import.meta.url));
const SCRIPT_SEEDS = 3;

/** @type {(path: string) => string} */
const read = (path) => readFileSync(`${LABS_FOLDER}/${path}`, "utf8");
/** @type {(count: number) => number[]} */
const firstSeeds = (count) => Array.from({ length: count }, (_, index) => index + 1);

/** @type {() => { id: string, title: Bilingual }[]} */
export const labScenarios = () => JSON.parse(read("index.json")).scenarios;

/**
 * A program has no imports. The one in its file is for the type checker, as are its lines of types.
 * @param {string} source
 */
export const withoutTypes = (source) => source.replace(/^\/\/ @ts-check\nimport .*\n|^ *\/\*\* @.*\*\/\n/gm, "").trimStart();

export const labIds = () => labScenarios().map(({ id }) => id.replace("lab/", ""));

/** @type {(id: string, lang: "en" | "zh") => string[]} */
const taskSections = (id, lang) => read(`${id}/task.${lang}.md`).split(/^---\n/m);

/** @type {(id: string, lang: "en" | "zh") => string} */
export const labTask = (id, lang) => taskSections(id, lang)[0];

/**
 * A task file has the task, the starter code and the hints, separated by `---` lines.
 * @param {string} id
 * @param {"en" | "zh"} lang
 */
function readText(id, lang) {
  const markdown = tools("markdown-it")();
  const [task, code = "", ...hints] = taskSections(id, lang);
  const starter = /^```js\n(.*)^```/ms.exec(code)?.[1];
  if (!starter) throw new Error(`${id}/task.${lang}.md needs its starter code after the first --- line.`);
  const title = labScenarios().find((it) => it.id === `lab/${id}`)?.title[lang] ?? id;
  return { title, task: markdown.render(task), starter, hints: hints.map((hint) => markdown.render(hint)) };
}

/**
 * @param {string} id
 * @returns {Lab}
 */
export function readLab(id) {
  /** @type {{ steps: number, checks: { id: string, title: Bilingual, seeds?: number }[] }} */
  const { steps, checks } = JSON.parse(read(`${id}/checks.json`));
  const scripted = checks.map((check) => ({ ...check, script: read(`${id}/${check.id}.lamp`), seeds: firstSeeds(check.seeds ?? SCRIPT_SEEDS) }));
  const random = { id: "random", title: { en: "Adversarial search", zh: "对抗式搜索" }, seeds: [], steps };
  const reference = existsSync(`${LABS_FOLDER}/${id}/reference.js`) ? withoutTypes(read(`${id}/reference.js`)) : "";
  return { id, text: { en: readText(id, "en"), zh: readText(id, "zh") }, reference, checks: [...scripted, random] };
}
