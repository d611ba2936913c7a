// @ts-check
// Adds the analysis tools (`src/analysis/`) to the site. The page loads them on demand.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { hashedName } from "./modules.mjs";

const EXAMPLES = "docs/scripts";

/**
 * Returns the definitions with which `src/analysis/loader.ts` has to be bundled.
 * @param {string} site
 */
export function addAnalysis(site) {
  const { buildSync } = createRequire(join(process.env.NODE_TOOLS_DIR ?? "", "package.json"))("esbuild");
  /** @type {(entry: string, name: string, extension: string, define?: Record<string, string>) => string} */
  const bundle = (entry, name, extension, define) => {
    const [{ text }] = buildSync({ entryPoints: [entry], define, bundle: true, format: "esm", target: "es2022", charset: "utf8", write: false }).outputFiles;
    const file = `${hashedName(name, text)}.${extension}`;
    writeFileSync(join(site, file), text);
    return `./${file}`;
  };

  const worker = bundle("src/analysis/worker.ts", "analysis-worker", "js");
  const names = readdirSync(EXAMPLES).filter((name) => name.endsWith(".lamp"));
  const examples = names.sort().map((name) => ({ name, text: readFileSync(join(EXAMPLES, name), "utf8") }));
  const define = { ANALYSIS_WORKER: JSON.stringify(worker), EXAMPLE_SCRIPTS: JSON.stringify(examples) };
  const files = { script: bundle("src/analysis/main.ts", "analysis", "js", define), style: bundle("styles/analysis.css", "analysis", "css") };
  return { ANALYSIS_FILES: JSON.stringify(files) };
}
