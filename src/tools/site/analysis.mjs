// @ts-check
// Adds the analysis tools (`src/web/analysis/`) to the site. The page loads them on demand.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundle } from "./labs/bundle.mjs";
import { hashedName } from "./modules.mjs";

/**
 * Returns the definitions with which `src/web/analysis/loader.ts` and the script editor have to be bundled.
 * @param {string} site
 */
export function addAnalysis(site) {
  /** @type {(entry: string, name: string, extension: string, define?: Record<string, string>) => string} */
  const place = (entry, name, extension, define) => {
    const text = bundle(entry, { define });
    const file = `${hashedName(name, text)}.${extension}`;
    writeFileSync(join(site, file), text);
    return `./${file}`;
  };

  const worker = place("src/web/analysis/worker.ts", "analysis-worker", "js");
  // The service worker recognizes hashed files by their names, so these bundles share one.
  const gif = place("src/web/analysis/animation/gif.ts", "analysis", "js");
  const define = { ANALYSIS_WORKER: JSON.stringify(worker), GIF_SCRIPT: JSON.stringify(gif) };
  const style = place("styles/analysis.css", "analysis", "css");
  /** @param {string} entry */
  const files = (entry) => JSON.stringify({ script: place(entry, "analysis", "js", define), style });
  return { ...define, ANALYSIS_FILES: files("src/web/analysis/main.ts"), ANIMATION_FILES: files("src/web/analysis/animation/main.ts") };
}
