// Finds an author's pages, and the files that their figures name.

import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { dirname, extname, join, parse } from "node:path";
import { unescape } from "node:querystring";
import { findInHtml } from "./find-html.ts";
import { findInMarkdown } from "./find-markdown.ts";
import { findInRst } from "./find-rst.ts";
import type { Found } from "./found.ts";
import { isFile, readText } from "./input.ts";

const inHtml = (text: string) => findInHtml(text, findInMarkdown);
const FINDERS: Record<string, (text: string) => Found[]> = {
  ".md": findInMarkdown,
  ".markdown": findInMarkdown,
  ".mdx": (text) => findInMarkdown(text, true),
  ".rst": findInRst,
  ".html": inHtml,
  ".htm": inHtml,
};
const SKIPPED = /^(\..*|node_modules|_build|_site)$/;
/** They mark a Python environment, a cache, the output of Sphinx, and a copy of our site. */
const SKIPPED_MARKERS = ["pyvenv.cfg", "CACHEDIR.TAG", ".buildinfo", ".lamplight-site.json"];

export const isPage = (path: string) => extname(path).toLowerCase() in FINDERS;

/** `seen` holds real paths, so that a cycle of links ends. */
export function pagesIn(path: string, seen: Set<string>): string[] {
  if (!existsSync(path) || seen.has(realpathSync(path))) return [];
  seen.add(realpathSync(path));
  if (!statSync(path).isDirectory()) return isFile(path) && isPage(path) ? [path] : [];
  const isSkipped = (name: string) => SKIPPED.test(name) || SKIPPED_MARKERS.some((marker) => existsSync(join(path, name, marker)));
  return readdirSync(path).sort().flatMap((name) => (isSkipped(name) ? [] : pagesIn(join(path, name), seen)));
}

export const figuresIn = (page: string) => FINDERS[extname(page).toLowerCase()](readText(page, /lamplight/i));

/** The file that a `src` names. `roots` are the directories that may become the site's root. */
export function findSource(src: string, page: string, roots: string[]): string | undefined {
  const path = unescape(src.replace(/[?#].*/, ""));
  // MkDocs publishes `page.md` as `page/`.
  const bases = path.startsWith("/") ? roots : [dirname(page), join(dirname(page), parse(page).name)];
  return bases.map((base) => join(base, path)).find(isFile);
}
