// Recognizes a page that its site does not publish.

import { dirname, join, relative, resolve, sep } from "node:path";
import { unescape } from "node:querystring";
import { isFile, readText } from "./input.ts";
import { pagesIn } from "./pages.ts";

/** YAML or TOML. */
const FRONT_MATTER = /^(---|\+\+\+)[ \t]*\n([^]*?)\n\1/;
/** Docusaurus, Hugo, Astro and Zola have the first form, and Jekyll has the second. */
const DRAFT_FIELD = /^(draft *[:=] *true|published *: *false)\b/im;
const MDBOOK_INCLUDE = /\{\{\s*#include\s+([^\s:}]+)/g;

/** The source folder of the mdBook that a folder is in. */
function bookAround(folder: string): string | undefined {
  if (isFile(join(folder, "SUMMARY.md")) && isFile(join(folder, "../book.toml"))) return folder;
  return dirname(folder) === folder ? undefined : bookAround(dirname(folder));
}

/** mdBook publishes the chapters of its summary, and what they include. */
function isLeftOutOfBook(page: string): boolean {
  const book = page.endsWith(".md") ? bookAround(dirname(page)) : undefined;
  if (!book) return false;
  const summary = unescape(readText(join(book, "SUMMARY.md")).replace(/<!--[^]*?-->/g, ""));
  const path = relative(book, page).replaceAll(sep, "/");
  if (["(", "(./", "<", "<./"].some((start) => summary.includes(start + path))) return false;
  const includedBy = (other: string) => [...readText(other, /#include/).matchAll(MDBOOK_INCLUDE)].map(([, name]) => resolve(dirname(other), name));
  return !pagesIn(book, new Set()).flatMap(includedBy).includes(page);
}

export function isDraft(page: string): boolean {
  const [, , fields = ""] = FRONT_MATTER.exec(readText(page)) ?? [];
  return DRAFT_FIELD.test(fields) || page.split(sep).includes("_drafts") || isLeftOutOfBook(resolve(page));
}
