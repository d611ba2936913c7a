// @ts-check
// Gives files of the site names that change with their content.

import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/**
 * @param {string} name
 * @param {(string | Buffer)[]} contents
 */
export function hashedName(name, ...contents) {
  const hash = contents.reduce((sum, content) => sum.update(content), createHash("sha256"));
  return `${name}-${hash.digest("hex").slice(0, 16)}`;
}

/**
 * Copies a module that `scripts/bind-engine` has bound into the site, as `NAME.js` and `NAME_bg.wasm`. Returns that name.
 * @param {string} name Such as `engine-raft` or `checker-raft`.
 * @param {string} profile
 * @param {string} site
 */
export function placeModule(name, profile, site) {
  const bound = join("target/engines", profile, name);
  const [script, wasm] = [readFileSync(`${bound}.js`, "utf8"), readFileSync(`${bound}_bg.wasm`)];
  const named = hashedName(name, script, wasm);
  writeFileSync(join(site, `${named}.js`), script.replaceAll(`${name}_bg.wasm`, `${named}_bg.wasm`));
  writeFileSync(join(site, `${named}_bg.wasm`), wasm);
  return named;
}
