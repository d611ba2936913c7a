// @ts-check
// `site --students`: removes the answers from the built site. `tests/hosts/students.test.mjs` searches the result for them.

import { digestOf, restamp, textOf } from "./restamp.mjs";

/** @import { Site } from "./restamp.mjs" */

const LAB_PANEL = /^lab-[0-9a-f]{16}\.js$/;
/** A `reference` property with a string, minified or not. */
const REFERENCE = /(\breference"?: ?)(["'`])(?:\\.|(?!\2)[^\\])*\2/gs;
/** A challenge's last hint is its solution in words. */
const LAST_HINT = /<details><summary>.*<\/details>(?=\s*<details class="variant")/g;
/** The manual's example program solves the broadcast lab, in another language. A note keeps the links to it working. */
const SOLVED_EXAMPLE = "manual/examples/python/broadcast.py";
const OMITTED = "# This site omits the program, because it solves a lab.\n# 此程序是某个实验的解答，本站点不提供。\n";

/** @param {string} path */
export const hasAnswers = (path) => /^learn\/(teach(\.zh)?\.html|challenges\.json)$/.test(path) || LAB_PANEL.test(path);

/** @param {string} html */
const studentPage = (html) =>
  html
    .replace(LAST_HINT, "")
    .replace(/<div class="note">.*?<\/div>\n/gs, "")
    .replace(/(data-walk="notes" aria-pressed="false")>/, "$1 hidden>")
    .replace(/(data-keys="[^"]*)N [^,，"]*(, |，)/, "$1")
    .replace(/<a href="teach(\.zh)?\.html">.*?<\/a> ?/, "");

/** @param {string} json */
const studentGoals = (json) => JSON.stringify(JSON.parse(json).map((/** @type {object} */ task) => ({ ...task, solution: undefined, chosen: undefined })));

/** @type {(full: Site) => Site} */
export function studentSite(full) {
  const site = new Map([...full].filter(([path]) => !hasAnswers(path)));
  const panel = [...full.keys()].find((path) => LAB_PANEL.test(path)) ?? "";
  const script = textOf(full, panel).replace(REFERENCE, '$1""');
  // Caches assume that a hashed name never changes its content.
  const renamed = `lab-${digestOf(script)}.js`;
  const changed = new Map([[renamed, Buffer.from(script)]]);
  /** @type {(path: string, edit: (text: string) => string) => void} */
  const change = (path, edit) => void changed.set(path, Buffer.from(edit(textOf(site, path))));
  change("start.js", (text) => text.replaceAll(panel, renamed));
  for (const path of site.keys()) {
    if (/^learn\/.*\.html$/.test(path)) change(path, studentPage);
    if (/^learn\/goals\.\w+\.json$/.test(path)) change(path, studentGoals);
    if (path === SOLVED_EXAMPLE) change(path, () => OMITTED);
  }
  restamp(site, changed, ({ files, protocols: { lab } }) => {
    for (const path of [...full.keys()].filter(hasAnswers)) delete files[path];
    lab.source = lab.source.map((path) => (path === panel ? renamed : path));
  });
  return new Map([...site, ...changed]);
}
