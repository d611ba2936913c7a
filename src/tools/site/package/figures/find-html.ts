// Finds figures in HTML, JSX and Vue templates. An HTML parser would misread the last two, and hide a missing end tag.

import { isFenceMarkup } from "../../../../web/embed/fence-marks.ts";
import markdownIt from "markdown-it";
import { ATTRIBUTES } from "../../../../web/embed/desired.ts";
import { dedented } from "../../../../web/embed/program.ts";
import { message } from "../npx/messages.mjs";
import { type Found, shifted } from "./found.ts";
import { lineAt } from "./input.ts";

const BRACES = String.raw`\{(?:[^{}]|\{[^{}]*\})*\}`;
const START_TAG = String.raw`<!--[^]*?-->|<(lamplight-cluster|script|textarea|pre)(?=[\s/>])((?:"[^"]*"|'[^']*'|${BRACES}|[^>"'{])*)>`;
const ATTRIBUTE = new RegExp(String.raw`([^\s=/]+)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|(${BRACES})|(\S+)))?`, "g");

const { unescapeAll } = markdownIt().utils;
const decoded = (text: string) => text.replace(/&#?\w+;/g, (entity) => unescapeAll(entity));

function readElement(tag: string, content: string, line: number): Found {
  const found: Found = { line, attributes: [], hasImage: /<(img|svg)\b/i.test(content) };
  for (const [, written, double, single, expression, bare] of tag.replace(/\/$/, "").matchAll(ATTRIBUTE)) {
    const name = written.toLowerCase().replace(/^(v-bind)?:/, "");
    const value = double ?? single ?? bare ?? /^\{([\d.]+|true)\}$/.exec(expression)?.[1];
    const isComputed = name.length < written.length || name.startsWith("{") || (value === undefined ? expression : /\{[{%]/.test(value));
    if (!isComputed) found.attributes.push([name, decoded(value ?? "")]);
    else found.isDynamic ||= name.startsWith("{") || [...ATTRIBUTES, "scenariofile"].includes(name);
  }
  for (const { 1: start, 2: body, index } of content.matchAll(/(<script\b[^>]*>)([^]*?)<\/script/gi)) {
    // JSX holds a script in a template literal.
    const text = body.replace(/^(\s*)\{`([^]*)`\}\s*$/, "$1$2");
    if (start.includes("text/plain")) found.program = dedented(text);
    else found.inline ??= { text, line: line - 1 + lineAt(tag + content, tag.length + index + start.length) };
  }
  return found;
}

/** `inMarkdown` reads the Markdown of reveal.js slides. */
export function findInHtml(text: string, inMarkdown: (text: string) => Found[], allowsSelfClosing = false): Found[] {
  const figures: Found[] = [];
  const starts = new RegExp(START_TAG, "gi");
  for (let start; (start = starts.exec(text)); ) {
    if (!start[1]) continue;
    const [name, tag] = [start[1].toLowerCase(), start[2]];
    const [line, contentLine] = [lineAt(text, start.index), lineAt(text, starts.lastIndex)];
    const rest = text.slice(starts.lastIndex);
    const length = allowsSelfClosing && tag.endsWith("/") ? 0 : rest.search(new RegExp(`</${name}\\s*>`, "i"));
    const content = rest.slice(0, Math.max(0, length));
    starts.lastIndex += content.length;
    if (name === "lamplight-cluster") {
      const isOpen = length < 0 || /<lamplight-cluster/i.test(content);
      figures.push({ ...readElement(tag, content, line), error: isOpen ? message("noEndTag") : undefined });
    } else if (name === "pre" && isFenceMarkup(tag + /^\s*<code[^>]*/.exec(content))) {
      figures.push({ line, attributes: [], isFence: true, inline: { text: decoded(content.replace(/<\/?[a-z][^>]*>/gi, "")), line: contentLine } });
    } else if (/data-template|text\/template/.test(tag)) {
      const markdown = dedented(name === "textarea" ? decoded(content) : content);
      figures.push(...shifted(inMarkdown(markdown), contentLine + lineAt(content, content.search(/\S/)) - 2));
    }
  }
  return figures;
}
