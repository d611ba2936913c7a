// @ts-check
// What surrounds the text of a page in the manual: the list of pages, and the page's headings.

import { posix } from "node:path";
import { escape, otherOf, speaker, tag } from "../html.mjs";
import { page } from "../lessons/lesson-pages.mjs";
import { pagePath } from "./sources.mjs";

/** @import { Lang } from "../course/map.mjs" */
/** @import { Section } from "./markdown.mjs" */
/** @typedef {{ source: string, title: string, textLang: Lang }} Entry A page by its English source, and the language of its text. */

const say = speaker({
  manual: ["Manual", "手册"],
  overview: ["Overview", "概览"],
  guides: ["Guides", "指南"],
  reference: ["Reference", "参考"],
  protocols: ["Protocols", "协议"],
  internals: ["Internals", "内部实现"],
  pages: ["All pages", "全部页面"],
  headings: ["On this page", "本页内容"],
  skip: ["Skip to the text", "跳到正文"],
  untranslated: ["This page is available only in English.", "本页暂无中文版，以下为英文原文。"],
});

const GROUPS = ["guides", "reference", "protocols", "internals"];

/** @param {string} source */
function groupOf(source) {
  if (source.startsWith("docs/reference/protocols/")) return "protocols";
  if (/^(docs\/reference\/|CHANGELOG)/.test(source)) return "reference";
  return /^(docs\/internals\/|CONTRIBUTING)/.test(source) ? "internals" : "guides";
}

/** @type {(from: string, to: string) => string} */
export const hrefBetween = (from, to) => posix.relative(`/${posix.dirname(from)}`, `/${to}`).split("/").map(encodeURIComponent).join("/");

/**
 * The way from a path below `manual/` to the site's folder.
 * @param {string} path
 */
export const rootOf = (path) => "../".repeat(path.split("/").length);

/** @type {(textLang: Lang, lang: Lang) => string} */
const langAttribute = (textLang, lang) => (textLang === lang ? "" : ` lang="${tag(textLang)}"`);

/** @type {(entries: Entry[], current: string, lang: Lang) => string} */
function pageList([home, ...entries], current, lang) {
  /** @type {(entry: Entry) => string} */
  const link = ({ source, title, textLang }) => {
    const href = hrefBetween(pagePath(current, lang), pagePath(source, lang));
    return `<a href="${href}"${langAttribute(textLang, lang)}${source === current ? ' aria-current="page"' : ""}>${escape(title)}</a>`;
  };
  const groups = GROUPS.map((group) => {
    const items = entries.filter(({ source }) => groupOf(source) === group).map((entry) => `<li>${link(entry)}</li>`);
    return `<details${group === groupOf(current) ? " open" : ""}><summary>${say(lang, group)}</summary><ul>${items.join("")}</ul></details>`;
  });
  return link({ ...home, title: say(lang, "overview"), textLang: lang }) + groups.join("");
}

/**
 * A list beside the text, and collapsed for a narrow window. It is written twice, because a style sheet cannot open a `details`.
 * @type {(key: string, list: string, lang: Lang) => string}
 */
const sideList = (key, list, lang) => `<nav class="${key}" aria-label="${say(lang, key)}">
<div class="wide">${key === "headings" ? `<p>${say(lang, key)}</p>` : ""}${list}</div>
<details class="narrow"><summary>${say(lang, key)}</summary>${list}</details>
</nav>`;

/** @param {{ entry: Entry, entries: Entry[], sections: Section[], summary: string, html: string, lang: Lang }} content `entries` starts with the index. */
export function manualPage({ entry: { source, title, textLang }, entries, sections, summary, html, lang }) {
  const path = pagePath(source, lang);
  const root = rootOf(path);
  const headings = sections.filter(({ level }) => level === 2 || level === 3).map(({ level, id, title }) => `<li class="level-${level}"><a href="#${id}">${escape(title)}</a></li>`);
  // No heading's anchor has a capital letter.
  const body = `<div class="manual">
${sideList("pages", pageList(entries, source, lang), lang)}
${headings.length ? sideList("headings", `<ul${langAttribute(textLang, lang)}>${headings.join("")}</ul>`, lang) : ""}
<main id="Text">
${textLang === lang ? "" : `<p class="untranslated">${say(lang, "untranslated")}</p>\n`}<article${langAttribute(textLang, lang)}>
${html}</article>
</main>
</div>`;
  return page({
    lang,
    title: source === entries[0].source ? say(lang, "manual") : title,
    summary,
    root,
    up: `${root}learn/`,
    other: hrefBetween(path, pagePath(source, otherOf(lang))),
    body,
    isManual: true,
    hasFigure: html.includes("<lamplight-cluster"),
    skipLink: `<a class="skip-link" href="#Text">${say(lang, "skip")}</a>\n`,
  });
}
