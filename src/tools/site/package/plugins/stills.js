// @ts-check
// Reads what `npx lamplight figures` has prepared for the code blocks of a site. `lamplight_stills.py` does the same in Python.

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * @typedef {object} Options
 * @property {string} [out] The directory that `npx lamplight figures --out` has written.
 * @property {string} [lang] The language of the pages. The default is English.
 */

/**
 * The element that replaces a code block. Undefined if the block has changed since the command ran.
 * @param {string} script
 * @param {Options & { out: string }} options
 * @returns {{ attributes: [string, string][], content: string } | undefined}
 */
export function elementOf(script, { out, lang = "en" }) {
  const { fences } = JSON.parse(readFileSync(join(out, "stills.json"), "utf8"));
  const key = createHash("sha256").update(script.trim().replace(/\s+/g, " ")).digest("hex");
  if (!Object.hasOwn(fences, key)) return undefined;
  const { script: published, attributes, en, zh } = fences[key];
  return { attributes: Object.entries({ ...attributes, "data-script": published }), content: /^zh/i.test(lang) ? zh : en };
}

/**
 * Removes the captions, pictures and scripts of the pages that a build has left out.
 * @param {string} site The directory of the built site.
 */
export async function removeUnpublished(site) {
  const figures = await import(new URL("../bin/figures.mjs", import.meta.url).href);
  figures.removeUnpublished(site);
}
