// @ts-check
// The page of a lesson whose engine a partial site lacks. `src/tools/site/live/client.js` reloads it when that family is built.

import { NOT_BUILT, escape, otherOf, suffix } from "../html.mjs";
import { page } from "./lesson-pages.mjs";

/** @param {{ head: { title: string, summary: string }, slug: string, family: string, lang: "en" | "zh" }} lesson */
export function placeholderPage({ head: { title, summary }, slug, family, lang }) {
  const body = `<main class="list" data-needs-family="${family}">
<h1>${escape(title)}</h1>
<p class="summary">${escape(summary)}</p>
<p>${NOT_BUILT[lang]}</p>
</main>`;
  return page({ lang, title, summary, up: "../", other: `${slug}${suffix(otherOf(lang))}`, body });
}
