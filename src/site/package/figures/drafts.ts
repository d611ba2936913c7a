// Recognizes a page that says that it is not to be published.

import { sep } from "node:path";
import { readText } from "./input.ts";

/** YAML or TOML. */
const FRONT_MATTER = /^(---|\+\+\+)[ \t]*\n([^]*?)\n\1/;
/** Docusaurus, Hugo, Astro and Zola have the first form, and Jekyll has the second. */
const DRAFT_FIELD = /^(draft *[:=] *true|published *: *false)\b/im;

export function isDraft(page: string): boolean {
  const [, , fields = ""] = FRONT_MATTER.exec(readText(page)) ?? [];
  return DRAFT_FIELD.test(fields) || page.split(sep).includes("_drafts");
}
