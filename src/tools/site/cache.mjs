// @ts-check
// Keeps slow results of the site's build, so that adding or editing one family does not repeat the work for the others.
// Each name has one entry, which a newer result replaces.

import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { siteEngines } from "../../../scripts/families.mjs";

/**
 * Returns the result of `compute`, which runs the engines of `family` on `inputs`.
 * @typedef {<T>(run: { name: string, family: string, inputs: unknown }, compute: () => Promise<T>) => Promise<T>} RunCache
 */

/** The code that opens the engines and reads their runs. */
const DRIVERS = ["src/tools/site", "src/web/embed", "src/web/lesson"];

/** @param {unknown} value Plain data, as JSON can hold it. */
const digestOf = (value) => createHash("sha256").update(JSON.stringify(value)).digest("hex");

/**
 * `read` returns what `write` stored under the same inputs, or undefined.
 * @param {string} name
 * @param {unknown} inputs
 */
export function cacheEntry(name, inputs) {
  const file = join("target/site-cache", name);
  const key = digestOf(inputs);
  return {
    read() {
      try {
        const stored = deserialize(readFileSync(file));
        return stored.key === key ? stored.value : undefined;
      } catch {
        // It is missing, or a newer Node wrote it.
        return undefined;
      }
    },
    /** @type {<T>(value: T) => T} */
    write(value) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(`${file}.${process.pid}`, serialize({ key, value }));
      renameSync(`${file}.${process.pid}`, file);
      return value;
    },
  };
}

/** @type {RunCache} */
export const uncached = (_, compute) => compute();

/**
 * @param {object} build
 * @param {string} build.profile
 * @param {Record<string, string>} build.modules The content-hashed name of each protocol's engine.
 * @param {boolean} [build.acceptsOlderEngine] For a quick look at an edit, before the runs are repeated.
 * @returns {RunCache}
 */
export function runCache({ profile, modules, acceptsOlderEngine }) {
  const files = DRIVERS.flatMap((folder) => readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name)));
  const drivers = digestOf(files.filter((file) => statSync(file).isFile()).sort().map((file) => readFileSync(file, "utf8")));
  /** @type {Record<string, string>} */
  const engineDigests = {};
  return async ({ name, family, inputs }, compute) => {
    const engines = (engineDigests[family] ??= digestOf(siteEngines([family]).map(({ protocol }) => modules[protocol])));
    const entry = cacheEntry(join(profile, name), [drivers, inputs]);
    const stored = entry.read();
    if (stored && (stored.engines === engines || acceptsOlderEngine)) return stored.result;
    return entry.write({ engines, result: await compute() }).result;
  };
}
