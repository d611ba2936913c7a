// Finds the programs and runs in a student's file.

import { tokenizer } from "acorn";
import { Parser } from "htmlparser2";
import markdownIt from "markdown-it";
import { parseProgram } from "../runtime/parse.ts";
import type { Run } from "./assignment.ts";
import { hasLink, linksIn } from "./links.ts";
import { say } from "./text.ts";

/** A `listing` is code beside a link, which may only quote the link's program. */
export type Content = Run | { source: string } | { listing: string };

const BLOCK_TAG = /^(br|div|h\d|li|p|td|tr)$/;
const HIDDEN_TAG = /^(script|style|title)$/;
const API_CALL = /\bnode\.\w+\(/;
/** Code without a handler cannot be a whole program. */
const HANDLER = /\bnode\.on\(/;
const ELISION = /^[ \t]*(?:\/[/*][ \t]*(?:\.\.\.|…).*|(?:\.\.\.|…)[ \t]*)$/m;
const SAVED_RUN = /^\s*\{[^]*"protocol"\s*:/;
const SCRIPT = /^(scenario|protocol) [\w/-]+ *$/m;

/** A word or a URL can be valid JavaScript too, but only a program uses `node`. */
function isProgram(text: string) {
  return "tree" in parseProgram(text) && [...tokenizer(text, { ecmaVersion: "latest" })].some(({ start, end }) => text.slice(start, end) === "node");
}

const ofBlock = (code: string): Content[] => (isProgram(code) ? [{ source: code }] : SAVED_RUN.test(code) ? [{ file: code.trim() }] : []);

/** The tokens, so that neither comments nor layout matter. */
function codeOf(text: string) {
  try {
    return [...tokenizer(text, { ecmaVersion: "latest" })].map(({ start, end }) => text.slice(start, end)).join(" ");
  } catch {
    return text;
  }
}

/** Whether a listing is the program, or parts of it. */
export function quotes(listing: string, program: string) {
  const code = codeOf(program);
  return listing.split(ELISION).every((part) => code.includes(codeOf(part)));
}

function ofBlockBesideLink(code: string): Content[] {
  if (!HANDLER.test(code)) return [];
  return SAVED_RUN.test(code) ? ofBlock(code) : [{ listing: code }];
}

/** The text of a page, with its code in fences, and the targets of its links. */
function readHtml(html: string) {
  const page = { text: "", links: [] as string[] };
  let isHidden = false;
  const edge = (tag: string, opens: boolean) => {
    if (HIDDEN_TAG.test(tag)) isHidden = opens;
    else if (tag === "pre") page.text += "\n```\n";
    else if (BLOCK_TAG.test(tag) && !page.text.endsWith("\n")) page.text += "\n";
  };
  new Parser({
    onopentag(tag, { href = "" }) {
      edge(tag, true);
      page.links.push(...linksIn(href));
    },
    ontext: (text) => (page.text += isHidden ? "" : text.replaceAll("\u00a0", " ")),
    onclosetag: (tag) => edge(tag, false),
  }).end(html);
  return page;
}

/** Throws if there are none. */
export function contentsOf(file: string, name: string): Content[] {
  const isHtml = /^\s*<[!?a-z][\w-]*[\s/>]/i.test(file) || /\.html?$/i.test(name);
  const { text, links } = isHtml ? readHtml(file) : { text: file, links: [] };
  const blocks = markdownIt().parse(text, {}).filter(({ type }) => type === "fence");
  if (isProgram(text)) return [{ source: text }];
  if (SAVED_RUN.test(text) || (SCRIPT.test(text) && !hasLink(text))) return [{ file: text.trim() }];
  // In a source file, a syntax error is the student's. Elsewhere it may come from the words around the code.
  if (/\.[cm]?js$/i.test(name) && !isHtml && !blocks.length && API_CALL.test(text)) return [{ source: text }];
  const runs = [...new Set([...links, ...linksIn(text)])].map((link) => ({ link }));
  const contents = [...runs, ...blocks.map(({ content }) => content).flatMap(runs.length ? ofBlockBesideLink : ofBlock)];
  if (contents.length) return contents;
  if (API_CALL.test(text)) throw new Error(say("The code has a syntax error or is mixed with other text. Save the program as a .js file, or put it in a Markdown code block.", "代码有语法错误，或与其他文字混在一起。请将程序单独保存为 .js 文件，或放入 Markdown 代码块。"));
  throw new Error(say("Found no program, saved run or link to a run.", "没有找到程序、保存的运行或运行链接。"));
}
