// @ts-check
// Which files of the repository are the manual's pages, and where the site has them. Paths always use forward slashes.

import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { suffix } from "../html.mjs";

/** @import { Lang } from "../course/map.mjs" */

export const TOP_PAGES = ["README.md", "README.zh.md", "CHANGELOG.md", "CONTRIBUTING.md"];

/** Other Markdown files belong to the example sites. */
const PAGE = /^docs\/((guides|reference|internals)\/.+|[^/]+\/README(\.zh)?)\.md$/;
/** What running an example leaves behind. */
const OUTPUT = /^(node_modules|target|__pycache__)$/;

/** @type {(root: string, folder: string) => string[]} */
export const filesBelow = (root, folder) =>
  readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !OUTPUT.test(name))
    .flatMap((entry) => (entry.isDirectory() ? filesBelow(root, `${folder}/${entry.name}`) : entry.isFile() ? `${folder}/${entry.name}` : []))
    .sort();

/** The pages in both languages. */
export const pageSources = (root = ".") => [...TOP_PAGES.filter((name) => existsSync(join(root, name))), ...filesBelow(root, "docs").filter((path) => PAGE.test(path))];

/** @param {string} source */
export const englishOf = (source) => source.replace(/\.zh\.md$/, ".md");
/** @param {string} source */
export const chineseOf = (source) => englishOf(source).replace(/\.md$/, ".zh.md");

/**
 * A page's path below `manual/`.
 * @type {(source: string, lang: Lang) => string}
 */
export const pagePath = (source, lang) =>
  englishOf(source).replace(/^docs\//, "").replace(/README\.md$/, "index.md").toLowerCase().replaceAll("_", "-").replace(/\.md$/, suffix(lang));

/**
 * A copied file's path below `manual/`. An example's HTML becomes text, so that it does not run on the site's origin.
 * @param {string} source
 */
export const filePath = (source) => source.replace(/^docs\//, "").replace(/\.html?$/, "$&.txt");
