// @ts-check
// Watches the files that the site is built from.

import { once } from "node:events";
import { relative } from "node:path";
import { tools } from "../labs/bundle.mjs";
import { TOP_PAGES } from "../manual/sources.mjs";

const SOURCES = ["src", "static", "styles", "docs", ...TOP_PAGES, "index.html", "Cargo.toml", "Trunk.toml"];

/** Tests, what an example's build writes, and the temporary files of editors. */
const IGNORED = /(^|\/)(\.[^./][^/]*|#[^/]*|node_modules|__pycache__|target|tests|benches)(\/|$)|~$/;

/**
 * Resolves once it is watching.
 * @param {(family: string | undefined) => void} onEdit Gets the family that has the file, if any does.
 */
export async function watchSources(onEdit) {
  const ignored = (/** @type {string} */ path) => IGNORED.test(relative(".", path));
  const watcher = tools("chokidar").watch(SOURCES, { ignored, ignoreInitial: true });
  watcher.on("all", (/** @type {string} */ _, /** @type {string} */ path) => onEdit(/^src\/families\/([^/]+)\//.exec(path)?.[1]));
  await once(watcher, "ready");
}
