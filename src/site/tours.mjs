// @ts-check
// Copies the families' tours into the site, and checks their claims in the engines that the site serves.

import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

/**
 * Returns the links by which the workbench finds them. A tour's file is named after its protocol.
 * @param {string} site
 * @param {string[]} families
 * @returns {Promise<string>}
 */
export async function addTours(site, families) {
  /** @type {typeof import("../embed/lamplight.d.ts")} */
  const { Cluster } = await import(pathToFileURL(resolve(site, "embed/cluster.js")).href);
  const folders = families.map((family) => `src/families/${family}/tours`).filter((folder) => existsSync(folder));
  const paths = folders.flatMap((folder) => readdirSync(folder).sort().map((name) => join(folder, name)));
  let links = "";
  for (const path of paths) {
    const cluster = await Cluster.open({ file: readFileSync(path, "utf8"), carrier: "thread" }).catch((error) => {
      throw new Error(`${path}: ${error.message}`);
    });
    // An expectation that fails is a notice.
    const notices = await cluster.notices();
    cluster.close();
    if (notices.length) throw new Error(`${path}: ${notices.join(" ")}`);
    mkdirSync(join(site, "tours"), { recursive: true });
    copyFileSync(path, join(site, "tours", basename(path)));
    links += `<link rel="tour" data-protocol="${basename(path, ".lamp")}" href="./tours/${basename(path)}">\n`;
  }
  return links;
}
