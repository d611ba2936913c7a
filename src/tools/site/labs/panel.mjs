// @ts-check
// Adds the lab panel (`src/tools/lab/panel/`) to the site. The page loads it when a lab opens.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { hashedName } from "../modules.mjs";
import { bundle } from "./bundle.mjs";
import { labIds, readLab } from "./content.mjs";
import { LICENSES_FILE, licensesText } from "./licenses.mjs";

/**
 * Returns the definition with which `src/web/analysis/loader.ts` has to be bundled.
 * @param {string} site
 */
export function addLabPanel(site) {
  /** @type {(name: string, extension: string, text: string) => string} */
  const place = (name, extension, text) => {
    const file = `${hashedName(name, text)}.${extension}`;
    writeFileSync(join(site, file), text);
    return `./${file}`;
  };
  writeFileSync(join(site, LICENSES_FILE), licensesText());
  const worker = place("lab-worker", "js", bundle("src/tools/lab/panel/worker.ts"));
  const define = { LABS: JSON.stringify(labIds().map(readLab)), LAB_WORKER: JSON.stringify(worker) };
  const files = { script: place("lab", "js", bundle("src/tools/lab/panel/main.ts", { define })), style: place("lab", "css", bundle("styles/lab.css")) };
  return { LAB_FILES: JSON.stringify(files) };
}
