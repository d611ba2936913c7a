// @ts-check
// Builds the site's `manual/` from README.md and docs/. docs/internals/BUILDING.md describes the rules.
//
//   node src/tools/site/manual/manual.mjs [FOLDER]      into FOLDER/manual, with the engines that are in FOLDER (default: dist)

import { mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, posix, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { escape } from "../html.mjs";
import { bundle } from "../labs/bundle.mjs";
import { hrefBetween, manualPage } from "./layout.mjs";
import { Links } from "./links.mjs";
import { parse, render } from "./markdown.mjs";
import { chineseOf, englishOf, filePath, filesBelow, pagePath, pageSources } from "./sources.mjs";

/** @import { SearchDocument } from "../../../web/lesson/search-index.ts" */
/** @import { Lang } from "../course/map.mjs" */
/** @import { Entry } from "./layout.mjs" */
/** @import { Parsed } from "./markdown.mjs" */

/** @type {Lang[]} */
const LANGS = ["en", "zh"];
const SUMMARY_LENGTH = 160;
/** Other sites link to these pages in their former folder. */
const MOVED = new Map([["docs/internals/ADDING_A_PROTOCOL.md", "docs/guides"]]);

/** @param {Parsed["sections"][0]} section */
function summaryOf({ lead, text }) {
  const summary = lead || text;
  return summary.length > SUMMARY_LENGTH ? `${summary.slice(0, SUMMARY_LENGTH).replace(/\w+$/, "")}…` : summary;
}

/**
 * One document for each section. The `outline` is for the course's search, so it has the headings but not the text.
 * @type {(page: Parsed, english: Parsed, lang: Lang) => { full: SearchDocument, outline: SearchDocument }[]}
 */
function searchDocuments({ source, sections }, english, lang) {
  return sections.map((section, at) => {
    const href = `../manual/${pagePath(source, lang)}${at ? `#${section.id}` : ""}`;
    const names = at || english.source === source ? [] : [english.sections[0].title];
    /** @type {SearchDocument} */
    const full = { kind: "manual", href, title: section.title, names, page: at ? sections[0].title : undefined, summary: summaryOf(section), text: section.text };
    return { full, outline: { ...full, summary: at ? "" : full.summary, text: undefined } };
  });
}

/**
 * The English sources in the order of README.md's tables, which have the last link to each page.
 * @param {Map<string, Parsed>} pages
 */
function inReadingOrder(pages) {
  const linked = [...(pages.get("README.md")?.links.values() ?? [])].map(({ href }) => href);
  /** @param {string} source */
  const rank = (source) => (source === "README.md" ? 0 : source !== "CHANGELOG.md" && linked.includes(source) ? linked.lastIndexOf(source) + 1 : linked.length + 1);
  return [...pages.keys()].filter((source) => source === englishOf(source)).sort((one, other) => rank(one) - rank(other));
}

/**
 * The files of `manual/` by path, and the mistakes in its sources, each as `file:line: message`.
 * @param {string} root The repository.
 * @param {string[]} protocols Those that the site has.
 */
export function buildManual(root, protocols) {
  const pages = new Map(pageSources(root).map((source) => [source, parse(source, readFileSync(join(root, source), "utf8"))]));
  /** @type {Map<string, string | Buffer>} */
  const files = new Map();
  const malformed = [...pages.values()].flatMap(({ source, sections }) => [
    ...(sections[0]?.level === 1 ? [] : [`${source}:1: The page needs a title, such as "# Title".`]),
    ...(pages.has(englishOf(source)) ? [] : [`${source}:1: Its English version, ${englishOf(source)}, does not exist.`]),
  ]);
  if (malformed.length) return { files, problems: malformed };

  const links = new Links(root, pages, protocols);
  for (const lang of LANGS) {
    const entries = inReadingOrder(pages).map((source) => {
      const english = /** @type {Parsed} */ (pages.get(source));
      const page = (lang === "zh" && pages.get(chineseOf(source))) || english;
      return { source, title: page.sections[0].title, textLang: page === english ? LANGS[0] : lang, page, english };
    });
    for (const entry of entries) {
      const { source, sections } = entry.page;
      const targets = new Map([...entry.page.links].map(([token, link]) => [token, links.resolve(link, source, lang)]));
      const html = render(entry.page, { lang, targets });
      files.set(pagePath(source, lang), manualPage({ entry, entries, sections, summary: summaryOf(sections[0]), html, lang }));
      const former = MOVED.get(entry.source);
      if (former) files.set(...signpost(posix.join(former, posix.basename(entry.source)), { entry, entries, lang }));
    }
    const documents = entries.flatMap(({ page, english }) => searchDocuments(page, english, lang));
    files.set(`search.${lang}.json`, JSON.stringify(documents.map(({ full }) => full)));
    files.set(`outline.${lang}.json`, JSON.stringify(documents.map(({ outline }) => outline)));
    for (const folder of links.folders) files.set(...listing(folder, { root, links, entries, lang }));
  }
  for (const file of links.files) files.set(filePath(file), readFileSync(join(root, file)));
  return { files, problems: [...links.problems] };
}

/**
 * The path and the page that lead from a page's former place to its current one.
 * @type {(source: string, site: { entry: Entry, entries: Entry[], lang: Lang }) => [string, string]}
 */
function signpost(source, { entry: { source: current, title }, entries, lang }) {
  const path = pagePath(source, lang);
  const moved = lang === "zh" ? "此页面已移至新地址。" : "This page has moved.";
  const html = `<h1>${escape(title)}</h1>\n<p><a href="${hrefBetween(path, pagePath(current, lang))}">${moved}</a></p>\n`;
  return [path, manualPage({ entry: { source, title, textLang: lang }, entries, sections: [], summary: moved, html, lang })];
}

/**
 * The path and the page that list a folder, as a Git host does.
 * @type {(folder: string, site: { root: string, links: Links, entries: Entry[], lang: Lang }) => [string, string]}
 */
function listing(folder, { root, links, entries, lang }) {
  const entry = { source: `${folder}/README.md`, title: `${filePath(folder)}/`, textLang: lang };
  const path = pagePath(entry.source, lang);
  const items = filesBelow(root, folder).filter((file) => file === englishOf(file)).map((file) => {
    const page = entries.find(({ source }) => source === file);
    const href = page ? hrefBetween(path, pagePath(file, lang)) : links.copy(path, file);
    return `<li><a href="${href}">${escape(page?.title ?? posix.relative(folder, file))}</a></li>\n`;
  });
  const html = `<h1>${escape(entry.title)}</h1>\n<ul class="listing">\n${items.join("")}</ul>\n`;
  return [path, manualPage({ entry, entries, sections: [], summary: entry.title, html, lang })];
}

/**
 * Writes the manual into a site that has its engines, or prints the mistakes and exits.
 * @param {string} site
 */
export function writeManual(site) {
  const protocols = readdirSync(site).flatMap((name) => /^engine-(.+)-[0-9a-f]{16}\.js$/.exec(name)?.[1] ?? []);
  const { files, problems } = buildManual(".", protocols);
  if (problems.length) {
    console.error(problems.join("\n"));
    process.exit(1);
  }
  files.set("manual.css", bundle("styles/manual.css", { minify: true }));
  const out = join(site, "manual");
  rmSync(out, { recursive: true, force: true });
  for (const [path, content] of files) {
    mkdirSync(dirname(join(out, path)), { recursive: true });
    writeFileSync(join(out, path), content);
  }
}

if (process.argv[1] && resolve(process.argv[1]) === fileURLToPath(import.meta.url)) writeManual(process.argv[2] ?? "dist");
