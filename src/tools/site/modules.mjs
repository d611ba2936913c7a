// @ts-check
// Gives files of the site names that change with their content.

import { createHash } from "node:crypto";
import { copyFileSync, linkSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { cacheEntry } from "./cache.mjs";

/**
 * Adds a file that is never changed in place. The modules of a development build are too large to copy after each edit.
 * @param {string} from
 * @param {string} to
 */
export function linkOrCopy(from, to) {
  try {
    linkSync(from, to);
  } catch {
    // Hard links need one file system that supports them.
    copyFileSync(from, to);
  }
}

/**
 * @param {string} name
 * @param {(string | Buffer)[]} contents
 */
export function hashedName(name, ...contents) {
  const hash = contents.reduce((sum, content) => sum.update(content), createHash("sha256"));
  return `${name}-${hash.digest("hex").slice(0, 16)}`;
}

/** In place of the hash of a module that a later round of `make serve` builds. */
export const LATER = "later";

/**
 * Puts a module that `scripts/bind-engine` has bound into the site, as `NAME.js` and `NAME_bg.wasm`. Returns that name.
 * @param {string} name Such as `engine-raft` or `checker-raft`.
 * @param {string} profile
 * @param {string} site
 */
export function placeModule(name, profile, site) {
  const bound = join("target/engines", profile, name);
  const script = readFileSync(`${bound}.js`, "utf8");
  const wasm = `${bound}_bg.wasm`;
  const { size, mtimeMs } = statSync(wasm);
  const entry = cacheEntry(join(profile, "names", name), [script, size, mtimeMs]);
  /** @type {string} */
  const named = entry.read() ?? entry.write(hashedName(name, script, readFileSync(wasm)));
  writeFileSync(join(site, `${named}.js`), script.replaceAll(`${name}_bg.wasm`, `${named}_bg.wasm`));
  linkOrCopy(wasm, join(site, `${named}_bg.wasm`));
  return named;
}
