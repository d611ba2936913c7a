// Which code blocks are figures. The browser sees a block's markup, and `npx lamplight figures` its source, so both rules are here.

/** How CommonMark, Sphinx, PyMdown's custom fences, Pandoc, reveal.js and Shiki mark a block's language. */
export const FENCE_SELECTOR = ".language-lamplight, .highlight-lamplight, pre.lamplight, pre > code.lamplight, pre[data-language=lamplight]";

/** The same for the start tags of a block in an HTML file. */
export const isFenceMarkup = (tags: string) => /(?:class=["']?(?:[^"'>]*\s)?(?:language-|highlight-)?|data-language=["']?)lamplight(?![\w-])/.test(tags);

/** The attributes in the info string of a Markdown fence that gets such markup. Undefined for any other fence. */
export function fenceInfo(info: string): string | undefined {
  // Pandoc and Python-Markdown take the language as a class: {.lamplight #id controls=faults}.
  const braced = /^\s*\{:?(.*)\}\s*$/.exec(info)?.[1];
  if (braced && /(^|\s)\.(language-)?lamplight(\s|$)/.test(braced)) return braced.replace(/(^|\s)[.#]\S+/g, "");
  // MyST has a directive, and VitePress allows `lamplight{1,3}` and `lamplight:line-numbers`.
  const match = /^\s*(?:\{code(?:-block)?\}\s+)?lamplight(?::[\w=-]+|\s*\{[\d,-]+\})*(?:[\s,](.*))?$/i.exec(info);
  return match ? (match[1] ?? "") : undefined;
}
