// @ts-check
// Joins the workbench's style sheets. Trunk gives each its own request, and all of them delay the first paint.

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hashedName } from "./modules.mjs";

const LINK = /<link rel="stylesheet" href="\.\/([\w-]+\.css)"[^>]*>\s*/g;

/**
 * Returns the document with one link in place of its first.
 * @param {string} site
 * @param {string} document
 */
export function joinStyleSheets(site, document) {
  const files = [...document.matchAll(LINK)].map(([, name]) => join(site, name));
  const text = files.map((file) => readFileSync(file, "utf8")).join("\n");
  const name = `${hashedName("page", text)}.css`;
  for (const file of files) rmSync(file);
  writeFileSync(join(site, name), text);
  const first = document.search(LINK);
  return document.replace(LINK, (_link, _name, at) => (at === first ? `<link rel="stylesheet" href="./${name}">\n  ` : ""));
}
