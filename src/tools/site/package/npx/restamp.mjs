// @ts-check
// Makes a changed site a build of its own. Otherwise the service worker would keep the earlier pages, and refuse to store the new files.

import { createHash } from "node:crypto";
import { contentOf } from "./copy-site.mjs";

/** @typedef {Map<string, string | Buffer>} Site Each path of the site, and its content or the file that has it. */
/** @typedef {import("../../../../web/offline/protocol.ts").Manifest} Manifest */

/** As `src/tools/site/offline.mjs` writes it. */
const OFFLINE_MANIFEST = /(?<=^const LAMPLIGHT_MANIFEST = ).*(?=;$)/m;

/** @param {string | Buffer} content */
export const digestOf = (content) => createHash("sha256").update(content).digest("hex").slice(0, 16);
/** @param {string} path */
export const encodePath = (path) => path.split("/").map(encodeURIComponent).join("/");
/** @type {(site: Site, path: string) => string} */
export const textOf = (site, path) => String(contentOf(site.get(path) ?? ""));

/**
 * Adds the service worker and every page to `changed`.
 * @param {Site} site
 * @param {Map<string, Buffer>} changed
 * @param {(build: Manifest) => void} edit Makes further changes to the service worker's manifest.
 */
export function restamp(site, changed, edit) {
  const worker = textOf(site, "offline.js");
  /** @type {Manifest} */
  const build = JSON.parse(OFFLINE_MANIFEST.exec(worker)?.[0] ?? "");
  for (const [path, content] of changed) build.files[encodePath(path)] = [digestOf(content), content.length];
  edit(build);
  const id = digestOf(JSON.stringify(build));
  for (const path of [...site.keys()].filter((name) => name.endsWith(".html"))) {
    changed.set(path, Buffer.from(String(changed.get(path) ?? textOf(site, path)).replace(`lamplight:${build.id}:`, `lamplight:${id}:`)));
  }
  changed.set("offline.js", Buffer.from(worker.replace(OFFLINE_MANIFEST, () => JSON.stringify({ ...build, id }))));
}
