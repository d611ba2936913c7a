// Finds figures in Markdown and MDX.

import markdownIt from "markdown-it";
import { fenceInfo } from "../../../../web/embed/fence-marks.ts";
import { parseAttributes } from "../../../../web/embed/figure-line.ts";
import { findInHtml } from "./find-html.ts";
import { type Found, shifted } from "./found.ts";

/** An admonition or a tab of MkDocs. Its content is indented, which CommonMark reads as code. */
const MKDOCS_BLOCK = /^ *(!!!|\?\?\?\+?|===[+!]*) +\S.*/;
const CODE_SPAN = /(?<![`{])(`+)(?![`}])[^]*?(?<!`)\1(?!`)/g;

const blanked = (text: string) => text.replace(/[^\n]/g, "");

export function findInMarkdown(text: string, isMdx = false): Found[] {
  const lines = (isMdx ? text.replace(/^\s*(\{\/\*[^]*?\*\/\}|<!--[^]*?-->)/gm, blanked) : text).split("\n");
  // A rule ends the block above, and lets code start below.
  const source = lines.map((line) => line.replace(/^( {0,3})\S.*/, (all, indent) => (MKDOCS_BLOCK.test(all) ? `${indent}***` : all)));
  const figures: Found[] = [];
  /** The text without its code and its quote marks, line for line. */
  const prose = lines.map(() => "");
  let first = 0;
  for (const { type, info, content, map } of markdownIt({ html: !isMdx }).parse(source.join("\n"), {})) {
    first = map?.[0] ?? first;
    const attributes = type === "fence" ? fenceInfo(info) : undefined;
    if (attributes !== undefined) {
      figures.push({ line: first + 1, isFence: true, attributes: parseAttributes(attributes), inline: { text: content, line: first + 2 } });
    } else if (type === "fence" && /^\{raw\} +html/.test(info)) {
      figures.push(...shifted(findInHtml(content, findInMarkdown), first + 1));
    } else if (type === "code_block" && (isMdx || MKDOCS_BLOCK.test(lines.slice(0, first).findLast((line) => line.trim()) ?? ""))) {
      figures.push(...shifted(findInMarkdown(content, isMdx), first));
    } else if (type === "html_block" || type === "inline") {
      const kept = type === "inline" ? content.replace(CODE_SPAN, blanked).replaceAll("\\<", "") : content;
      kept.trimEnd().split("\n").forEach((line, offset) => (prose[first + offset] += line));
    }
  }
  // Docusaurus and VitePress allow a self-closing tag in any Markdown file.
  return [...figures, ...findInHtml(prose.join("\n"), findInMarkdown, true)].sort((one, other) => one.line - other.line);
}
