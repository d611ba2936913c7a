// Finds figures in reStructuredText: `code-block:: lamplight` and `raw:: html`.

import { findInHtml } from "./find-html.ts";
import { findInMarkdown } from "./find-markdown.ts";
import { type Found, shifted } from "./found.ts";

const VERBATIM_DIRECTIVE = /^\s*(?:[-*] +)?\.\.\s+(code|code-block|sourcecode|raw)\s?::\s*(\S*)/;
const COMMENT_OR_LITERAL = /^\s*\.\.(?!.*::)(\s|$)|^(?!\s*\.\.\s).*::\s*$/;

const indentOf = (line: string) => line.replaceAll("\t", " ".repeat(8)).search(/\S/);

export function findInRst(text: string): Found[] {
  const lines = text.split("\n");
  const figures: Found[] = [];
  for (let next = 0; next < lines.length; ) {
    const head = lines[next];
    const line = (next += 1);
    const [, directive, language] = VERBATIM_DIRECTIVE.exec(head) ?? [];
    if (!directive && !COMMENT_OR_LITERAL.test(head)) continue;
    const indent = indentOf(head.replace(/^(\s*)[-*] /, "$1  "));
    while (directive && /^\s+:[\w-]+:/.test(lines[next] ?? "")) next += 1;
    const first = next;
    while (next < lines.length && (!lines[next].trim() || indentOf(lines[next]) > indent)) next += 1;
    const body = lines.slice(first, next).join("\n");
    if (directive === "raw" && language === "html") figures.push(...shifted(findInHtml(body, findInMarkdown), first));
    else if (language === "lamplight") figures.push({ line, isFence: true, attributes: [], inline: { text: body, line: first + 1 } });
  }
  return figures;
}
