// @ts-check
// The page that asks missed predictions again. It has all predictions, and `src/web/lesson/review.ts` shows the reader's.

import { escape, otherOf, speaker, suffix } from "../html.mjs";
import { page } from "./lesson-pages.mjs";
import { predictionHtml } from "./lesson-predictions.mjs";

/** @import { Markdown, Prediction } from "./lesson-predictions.mjs" */
/**
 * @typedef {{ is: "place" } | { is: "prose", text: string } | ({ is: "predict" } & Prediction)} Part
 * @typedef {{ course: string, slug: string, texts: Record<string, { head: { title: string }, parts: Part[] }> }} Lesson
 */

const say = speaker({
  title: ["Missed predictions", "错题回顾"],
  intro: ["A prediction stays here until you get it right on the first try.", "答错的预测题会留在这里，直到你一次答对。"],
  none: ["You have no missed predictions.", "目前没有错题。"],
  figure: ["See the figure at this moment", "查看此时的图示"],
});

/** @type {(lesson: Lesson, lang: "en" | "zh", render: Markdown) => string} */
function sections({ course, slug, texts }, lang, render) {
  const { head, parts } = texts[lang];
  const found = [];
  let context = "";
  for (const part of parts) {
    if (part.is === "place") context = "";
    if (part.is === "prose") context = `${context}\n\n${part.text}`.split(/^#{2,3} .*$/m).at(-1) ?? "";
    if (part.is !== "predict") continue;
    /** @type {number} */
    const number = found.length + 1;
    // Links and images are relative to the lesson.
    const text = render.render(context).replace(/ (href|src)="(?!https?:)(#?)/g, (_, name, hash) => ` ${name}="${course}/${hash && `${slug}${suffix(lang)}#`}`);
    found.push(`<section data-lesson="${course}/${slug}" data-number="${number}" hidden>
<h2>${escape(head.title)}</h2>
${text}<p><a href="${course}/${slug}${suffix(lang)}#predict-${number}">${escape(say(lang, "figure"))}</a></p>
${predictionHtml(part, `${course}-${slug}-${number}`, lang, render)}</section>\n`);
  }
  return found.join("");
}

/** @param {{ courses: { lessons: Lesson[] }[], lang: "en" | "zh", render: Markdown }} site */
export function reviewPage({ courses, lang, render }) {
  const title = say(lang, "title");
  const summary = say(lang, "intro");
  const body = `<main class="list review">
<h1>${escape(title)}</h1>
<p class="summary">${escape(summary)}</p>
<p class="none" hidden>${escape(say(lang, "none"))}</p>
${courses.flatMap(({ lessons }) => lessons.map((lesson) => sections(lesson, lang, render))).join("")}</main>`;
  return page({ lang, title, summary, up: "", other: `review${suffix(otherOf(lang))}`, body });
}
