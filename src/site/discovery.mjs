// @ts-check
// Tells search engines which pages a finished site has, and which of them are translations of each other.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { escape, suffix, tag } from "./html.mjs";

const LANGS = ["en", "zh"];

/**
 * Adds `hreflang` links to each page that exists in both languages, and writes `sitemap.xml`. Both need full URLs.
 * @param {string} folder
 * @param {string} siteUrl It ends with a slash.
 */
export function addDiscovery(folder, siteUrl) {
  const paths = new Set(readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => name.split(sep).join("/")));
  const stems = [...paths].filter((path) => path.endsWith(suffix("zh"))).map((path) => path.slice(0, -suffix("zh").length));
  /** @type {(path: string) => string} */
  const urlOf = (path) => escape(siteUrl + encodeURI(path));
  const listed = [];
  for (const stem of stems.filter((stem) => paths.has(stem + suffix("en"))).sort()) {
    const links = LANGS.map((lang) => `  <link rel="alternate" hreflang="${tag(lang)}" href="${urlOf(stem + suffix(lang))}">\n`).join("");
    for (const path of LANGS.map((lang) => stem + suffix(lang))) {
      const file = join(folder, path);
      writeFileSync(file, readFileSync(file, "utf8").replace("</head>", () => `${links}</head>`));
      listed.push(`<url><loc>${urlOf(path)}</loc></url>\n`);
    }
  }
  const head = '<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n';
  writeFileSync(join(folder, "sitemap.xml"), `${head}${listed.join("")}</urlset>\n`);
}
