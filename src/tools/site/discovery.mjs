// @ts-check
// Tells search engines and chat programs about a finished site's pages. No other part of the build knows the site's address,
// so that a copy for another host can be without it.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { escape, suffix, tag } from "./html.mjs";
import { restamp, textOf } from "./package/npx/restamp.mjs";

/** @import { Site } from "./package/npx/restamp.mjs" */

const LANGS = ["en", "zh"];
const SITEMAP = "sitemap.xml";

/**
 * Adds `hreflang` links to each page that exists in both languages, completes the URL of each preview image, and writes the sitemap.
 * @param {string} folder
 * @param {string} siteUrl It ends with a slash.
 */
export function addDiscovery(folder, siteUrl) {
  const paths = new Set(readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => name.split(sep).join("/")));
  const stems = [...paths].filter((path) => path.endsWith(suffix("zh"))).map((path) => path.slice(0, -suffix("zh").length));
  /** @type {(path: string) => string} */
  const urlOf = (path) => escape(siteUrl + encodeURI(path));
  /** @type {(path: string, edit: (html: string) => string) => void} */
  const change = (path, edit) => writeFileSync(join(folder, path), edit(readFileSync(join(folder, path), "utf8")));
  for (const path of [...paths].filter((name) => name.endsWith(".html"))) {
    const complete = (/** @type {string} */ _, /** @type {string} */ image) => `content="${escape(new URL(image, siteUrl + encodeURI(path)).href)}" data-relative="${image}"`;
    change(path, (html) => html.replace(/(?<=<meta property="og:image" )content="([^"]*)"/, complete));
  }
  const listed = [];
  for (const stem of stems.filter((stem) => paths.has(stem + suffix("en"))).sort()) {
    const links = LANGS.map((lang) => `  <link rel="alternate" hreflang="${tag(lang)}" href="${urlOf(stem + suffix(lang))}">\n`).join("");
    for (const path of LANGS.map((lang) => stem + suffix(lang))) {
      change(path, (html) => html.replace("</head>", () => `${links}</head>`));
      listed.push(`<url><loc>${urlOf(path)}</loc></url>\n`);
    }
  }
  const head = '<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n';
  writeFileSync(join(folder, SITEMAP), `${head}${listed.join("")}</urlset>\n`);
}

/**
 * The site without what `addDiscovery` has added. On a teacher's host, that would lead students to our answer keys.
 * @type {(published: Site) => Site}
 */
export function withoutDiscovery(published) {
  const site = new Map(published);
  if (!site.delete(SITEMAP)) return site;
  /** @type {Map<string, Buffer>} */
  const changed = new Map();
  for (const path of [...site.keys()].filter((name) => name.endsWith(".html"))) {
    const html = textOf(site, path).replace(/ {2}<link rel="alternate" hreflang=.*\n/g, "").replace(/(?<=<meta property="og:image" content=)"[^"]*" data-relative=/, "");
    changed.set(path, Buffer.from(html));
  }
  // A partial site has no service worker.
  if (site.has("offline.js")) restamp(site, changed, ({ files }) => delete files[SITEMAP]);
  return new Map([...site, ...changed]);
}
