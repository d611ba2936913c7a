// @ts-check
// Adds the history dialog (`src/tools/history/page/`) and its checker module to the site. The page loads them on demand.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundle } from "./labs/bundle.mjs";
import { hashedName } from "./modules.mjs";

/**
 * Returns the definition with which `src/tools/history/page/element.ts` has to be bundled.
 * @param {string} site
 * @param {string} module The checker's name in the site.
 */
export function addHistory(site, module) {
  /** @type {(name: string, extension: string, text: string) => string} */
  const place = (name, extension, text) => {
    const file = `${hashedName(name, text)}.${extension}`;
    writeFileSync(join(site, file), text);
    return `./${file}`;
  };
  const checker = `./${module}.js`;
  const worker = place("history-worker", "js", bundle("src/tools/history/page/worker.ts", { define: { HISTORY_CHECKER: JSON.stringify(checker) } }));
  const examples = { registers: readFileSync("src/tools/history/samples/history.edn", "utf8"), transactions: readFileSync("src/tools/history/samples/list-append.edn", "utf8") };
  const define = { HISTORY_WORKER: JSON.stringify(worker), HISTORY_EXAMPLES: JSON.stringify(examples) };
  const files = { script: place("history", "js", bundle("src/tools/history/page/panel.ts", { define })), style: place("history", "css", bundle("styles/history.css")) };
  return { HISTORY_FILES: JSON.stringify(files) };
}
