// @ts-check
// Writes the package's locators: the two modules that know the URLs of the engines, the worker and the posters.
//
// Browsers and Node load `engines.js` and `poster-url.js`. The manifest's `browser` field gives bundlers variants in which every
// URL is a literal, so that they copy each file. The literals are in `.jsx` files, although they contain no JSX: Vite 7's dev server
// pre-bundles a dependency's `.js` files into its cache, which breaks their relative URLs, but leaves a `.jsx` import with a query in place.

import { copyFileSync, readdirSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { enginesModule } from "../embed.mjs";

export const BROWSER_FIELD = { "./engines.js": "./engines.bundler.js", "./poster-url.js": "./poster-url.bundler.js" };

/** The locators, as the element imports them. */
export const LOCATORS = Object.keys(BROWSER_FIELD);

/**
 * @param {string} out The package's folder, which already has the posters.
 * @param {Record<string, { script: string, scriptUrl: string, wasm: string, hash: string }>} engines
 */
export function writeLocators(out, engines) {
  const posters = readdirSync(join(out, "posters"), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".svg"))
    .map((name) => `posters/${name.replaceAll(sep, "/")}`)
    .sort()
    .map((path) => `  ${JSON.stringify(path)}: new URL(${JSON.stringify(`./${path}`)}, import.meta.url),\n`);
  // The WebAssembly is stored once, under its stable name, so its hash goes into the query. Bundlers add their own.
  const hashed = Object.entries(engines).map(([name, engine]) => [name, { ...engine, wasm: `${engine.wasm}?hash=${engine.hash}` }]);
  const files = {
    "engines.js": enginesModule(Object.fromEntries(hashed), "undefined"),
    "engines.jsx": enginesModule(engines, "undefined"),
    "engines.bundler.js": 'export { ENGINES, ORIGIN, SITE, readFile, startWorker } from "./engines.jsx?in-place";\n',
    "posters.jsx": `export const POSTERS = {\n${posters.join("")}};\n`,
    // The table is a chunk of its own, so that it stays out of the page's main bundle.
    "poster-url.bundler.js": 'export const posterUrl = async (path) => (await import("./posters.jsx?in-place")).POSTERS[path];\nexport const PREPARED = undefined;\n',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(out, name), text);
  copyFileSync("src/web/embed/poster-url.js", join(out, "poster-url.js"));
}
