// @ts-check
// Parses and renders one page of the manual, with the anchors that GitHub gives it.

import { escape, speaker } from "../html.mjs";
import { tools } from "../labs/bundle.mjs";

/** @import { Lang } from "../course/map.mjs" */
/**
 * @typedef {object} Token The part of markdown-it's token that the manual uses.
 * @property {string} type
 * @property {string} tag
 * @property {string} content
 * @property {string} info
 * @property {[number, number] | null} map
 * @property {Token[] | null} children
 * @property {(name: string) => string | null} attrGet
 * @property {(name: string, value: string) => void} attrSet
 *
 * @typedef {{ level: number, id: string, title: string, lead: string, text: string }} Section `lead` is its first paragraph.
 * @typedef {{ href: string, line: number, isImage: boolean }} Link
 * @typedef {{ source: string, tokens: Token[], sections: Section[], links: Map<Token, Link> }} Parsed
 *
 * @typedef {object} Target Where a link or an image leads on the site.
 * @property {string} [href] Undefined if the site lacks the file.
 * @property {string} [title] The title of the page that it leads to.
 * @property {Record<string, string>} [figure] The attributes of the live figure that replaces an image.
 *
 * @typedef {{ lang: Lang, targets: Map<Token, Target> }} Context
 */

const say = speaker({ table: ["Table", "表格"], code: ["Code", "代码"] });

/** The line below the title that leads to the other language on a Git host. */
const LANGUAGE_LINE = /^(\[English\]\(\S+\) \| 中文|English \| \[中文\]\(\S+\))\r?$/m;
const COMMENT = /<!--[^]*?-->/g;

// HTML is recognized only to drop comments. The rules below escape the rest.
const markdown = tools("markdown-it")({ html: true });

/** @type {(tokens: Token[] | null) => string} */
const plainText = (tokens) =>
  (tokens ?? []).map(({ type, content }) => (type.endsWith("break") ? " " : ["text", "code_inline"].includes(type) ? content : "")).join("");

/** @type {(title: string, taken: Section[]) => string} */
function anchorOf(title, taken) {
  const slug = title.toLowerCase().replace(/[^\p{Alphabetic}\p{M}\p{Nd}\p{Pc} -]/gu, "").replaceAll(" ", "-");
  let anchor = slug;
  for (let count = 1; taken.some(({ id }) => id === anchor); count += 1) anchor = `${slug}-${count}`;
  return anchor;
}

/** @type {(source: string, text: string) => Parsed} */
export function parse(source, text) {
  /** @type {Token[]} */
  const tokens = markdown.parse(text.replace(LANGUAGE_LINE, ""), {});
  /** @type {Parsed} */
  const page = { source, tokens, sections: [], links: new Map() };
  let line = 1;
  for (const [at, token] of tokens.entries()) {
    if (token.map) line = token.map[0] + 1;
    const opener = tokens[at - 1];
    const words = (token.type === "fence" ? token.content : plainText(token.children)).replace(/\s+/g, " ").trim();
    const section = page.sections.at(-1);
    if (opener?.type === "heading_open") {
      const id = anchorOf(plainText(token.children), page.sections);
      opener.attrSet("id", id);
      page.sections.push({ level: Number(opener.tag[1]), id, title: words, lead: "", text: "" });
    } else if (section && words) {
      section.text += `${section.text && " "}${words}`;
      if (opener.type === "paragraph_open") section.lead ||= words;
    }
    for (const child of token.children ?? []) {
      if (child.type.endsWith("break")) line += 1;
      const href = child.attrGet("href") ?? child.attrGet("src");
      if (href !== null) page.links.set(child, { href, line, isImage: child.type === "image" });
    }
  }
  return page;
}

/** @param {Record<string, string | null | undefined>} values */
const attributes = (values) => Object.entries(values).map(([name, value]) => (typeof value === "string" ? ` ${name}="${escape(value)}"` : "")).join("");

/**
 * Lets the keyboard scroll a wide block.
 * @type {(lang: Lang, key: string) => string}
 */
const scrollable = (lang, key) => attributes({ tabindex: "0", role: "group", "aria-label": say(lang, key) });

/** @typedef {(tokens: Token[], at: number, options: object, context: Context) => string} Rule */

/**
 * A block has no `language-` class, because the element would turn an example in the language `lamplight` into a figure.
 * @type {Rule}
 */
function codeBlock(tokens, at, _, { lang }) {
  const { info, content } = tokens[at];
  const block = `<pre${scrollable(lang, "code")}><code>${escape(content)}</code></pre>`;
  const title = /\stitle="([^"]+)"/.exec(info)?.[1];
  return title ? `<figure class="file"><figcaption>${escape(title)}</figcaption>${block}</figure>\n` : `${block}\n`;
}

/** @type {(tokens: Token[], at: number) => string} */
const cellTag = (tokens, at) => (tokens[at].tag === "th" && tokens[at + 1].content ? "th" : "td");

/**
 * The content security policy forbids the inline style with which markdown-it aligns a column.
 * @type {Rule}
 */
const cell = (tokens, at) => `<${cellTag(tokens, at)}${attributes({ class: tokens[at].attrGet("style")?.replace("text-align:", "align-") })}>`;

/** @type {Record<string, Rule>} */
const RULES = {
  fence: codeBlock,
  code_block: codeBlock,
  // A browser would break a flag after one of its hyphens.
  code_inline: (tokens, at) => `<code>${escape(tokens[at].content).replace(/(?<![\w-])--?[a-z][\w-]*/g, '<span class="flag">$&</span>')}</code>`,
  table_open: (_tokens, _at, _options, { lang }) => `<div class="table"${scrollable(lang, "table")}><table>\n`,
  table_close: () => "</table></div>\n",
  th_open: cell,
  td_open: cell,
  th_close: (tokens, at) => `</${cellTag(tokens, at - 2)}>\n`,
  // A browser would show the break as a space, which Chinese does not have.
  softbreak: (tokens, at) => (/[\p{sc=Han}，。；：、）”]$/u.test(tokens[at - 1]?.content) && /^[\p{sc=Han}（“]/u.test(tokens[at + 1]?.content) ? "" : "\n"),
  html_inline: (tokens, at) => escape(tokens[at].content.replace(COMMENT, "")),
  html_block(tokens, at) {
    const rest = tokens[at].content.replace(COMMENT, "").trim();
    return rest && `<p>${escape(rest)}</p>\n`;
  },
  link_open(tokens, at, _, { targets }) {
    const href = targets.get(tokens[at])?.href;
    return href ? `<a${attributes({ href, title: tokens[at].attrGet("title") })}>` : "";
  },
  // A label such as CLI.md names a file that the site does not have.
  text: (tokens, at, _, { targets }) => escape((/^[\w/]+\.md$/.test(tokens[at].content) && targets.get(tokens[at - 1])?.title) || tokens[at].content),
  link_close(tokens, at, _, { targets }) {
    const opener = tokens.slice(0, at).findLast(({ type }) => type === "link_open");
    return opener && targets.get(opener)?.href ? "</a>" : "";
  },
  image(tokens, at, _, { targets }) {
    const { href, figure } = targets.get(tokens[at]) ?? {};
    const alt = plainText(tokens[at].children);
    if (!href) return escape(alt);
    const image = `<img${attributes({ src: href, alt })}>`;
    return figure ? `<lamplight-cluster${attributes(figure)}>${image}</lamplight-cluster>` : image;
  },
};
Object.assign(markdown.renderer.rules, RULES);

/** @type {(page: Parsed, context: Context) => string} */
export const render = ({ tokens }, context) => markdown.renderer.render(tokens, markdown.options, context);
