// @ts-check
// Writes `lamplight-figures`: the element, the commands `figures` and `render`, and the main protocols. A docs author needs
// nothing else, and CDNs refuse a package as large as the whole one.

import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { bundleEmbed } from "../embed.mjs";
import { LICENSES_FILE } from "../labs/licenses.mjs";
import { LOCATORS, writeLocators } from "./package-locators.mjs";

const PROTOCOLS = ["raft", "paxos", "multi-paxos", "two-phase-commit", "consistent-hashing"];
const COPIED = ["retry-import.js", "engine-worker.js", "lamplight.css", "plugins", "LICENSE-APACHE", "LICENSE-MIT", LICENSES_FILE, "README.md", "docs/guides", "docs/reference"];
/** What only the other commands need. */
const OTHER_COMMANDS = ["site", "site.json", "grade.mjs", "server-libraries.mjs"];

/**
 * @param {string} whole The folder of the package `lamplight`.
 * @param {string} out
 * @param {Record<string, { script: string, scriptUrl: string, wasm: string, hash: string }>} wholeEngines
 */
export async function writeSmallPackage(whole, out, wholeEngines) {
  rmSync(out, { recursive: true, force: true });
  for (const folder of ["engines", "posters"]) mkdirSync(join(out, folder), { recursive: true });
  /** @type {typeof wholeEngines} */
  const engines = {};
  for (const protocol of PROTOCOLS.filter((name) => name in wholeEngines)) {
    const { script, wasm } = wholeEngines[protocol];
    // `src/web/embed/carrier.js` unpacks it. A name that ends in .gz would make some hosts unpack it first.
    engines[protocol] = { ...wholeEngines[protocol], wasm: `${wasm}.bin` };
    writeFileSync(join(out, engines[protocol].wasm), gzipSync(readFileSync(join(whole, wasm)), { level: 9 }));
    // The script is always given its module, but a bundler insists on the file that it names as its default.
    writeFileSync(join(out, script), readFileSync(join(whole, script), "utf8").replace(`${protocol}_bg.wasm`, "$&.bin"));
  }
  if (!Object.keys(engines).length) return rmSync(out, { recursive: true });
  await bundleEmbed({ outdir: out, engines, site: "undefined", entries: ["lamplight", "package"], external: [...LOCATORS, "./retry-import.js"], hasSourceMaps: false });
  writeLocators(out, engines);
  const names = [...COPIED, ...readdirSync(whole).filter((name) => name.endsWith(".d.ts"))];
  names.push(...readdirSync(join(whole, "bin")).filter((name) => !OTHER_COMMANDS.includes(name)).map((name) => `bin/${name}`));
  for (const name of names) cpSync(join(whole, name), join(out, name), { recursive: true });
  const manifest = JSON.parse(readFileSync(join(whole, "package.json"), "utf8"));
  const exports = Object.fromEntries(Object.entries(manifest.exports).filter(([name]) => !name.endsWith("*")));
  const description = "Figures of real Raft, Paxos, two-phase commit and consistent hashing for documentation";
  const own = { name: "lamplight-figures", description, exports };
  writeFileSync(join(out, "package.json"), `${JSON.stringify({ ...manifest, ...own }, null, 2)}\n`);
}
