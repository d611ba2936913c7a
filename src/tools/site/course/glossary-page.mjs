// @ts-check
// What can be looked up: all terms, and all scenarios by what they show.

import { searchButton } from "../header.mjs";
import { escape, otherOf, speaker, suffix, tag } from "../html.mjs";
import { page } from "../lessons/lesson-pages.mjs";

/** @import { Markdown } from "../lessons/lesson-predictions.mjs" */
/** @import { Course, Glossary, Lang, Protocol } from "./map.mjs" */

const say = speaker({
  glossary: ["Glossary", "术语表"],
  find: ["Glossary and scenarios", "术语与场景"],
  findIntro: ["Look up a term, or find a scenario that shows it.", "查阅术语，或查找演示它的场景。"],
  runs: ["Scenarios", "场景"],
  aliases: ["Also: {0}", "又称：{0}"],
  taughtIn: ["Lessons: ", "相关课程："],
  comma: [", ", "、"],
});

/** @param {{ glossary: Glossary, english: Glossary, courses: Course[], protocols: Protocol[], lang: Lang, render: Markdown }} site */
export function glossaryPage({ glossary, english, courses, protocols, lang, render }) {
  const lessons = courses.flatMap((course) => course.lessons);
  /** @type {(term: [string, { name: string, aliases: string[], text: string }]) => string} */
  const entry = ([id, { name, aliases, text }]) => {
    // Readers of any language meet the English terms in papers, and search for them.
    const others = [...new Set([...aliases, english.get(id)?.name ?? name, ...(english.get(id)?.aliases ?? [])])].filter((other) => other !== name);
    const links = lessons
      .filter(({ texts }) => texts[lang].parts.some((part) => part.is === "term" && part.id === id))
      .map(({ course, slug, texts }) => `<a href="${course}/${slug}${suffix(lang)}">${escape(texts[lang].head.title)}</a>`);
    const also = others.length ? `<p class="aliases">${escape(say(lang, "aliases", others.join(say(lang, "comma"))))}</p>` : "";
    const taught = links.length ? `<p class="taught">${escape(say(lang, "taughtIn"))}${links.join(" · ")}</p>` : "";
    return `<dt id="${id}">${escape(name)}</dt>\n<dd>${also}${render.render(text)}${taught}</dd>`;
  };
  const terms = [...glossary].sort(([, a], [, b]) => a.name.localeCompare(b.name, tag(lang))).map(entry).join("\n");
  const runs = protocols
    .map(({ title, scenarios }) => {
      const items = scenarios.map(({ id, title: name, look_for: about }) => `<dt><a href="../#${id}">${escape(name[lang])}</a></dt>\n<dd><p>${escape(about[lang])}</p></dd>`);
      return `<section>\n<h3>${escape(title[lang])}</h3>\n<dl>\n${items.join("\n")}\n</dl>\n</section>`;
    })
    .join("\n");
  const body = `<main class="list">
<h1>${escape(say(lang, "find"))}</h1>
<p class="summary">${escape(say(lang, "findIntro"))}</p>
${searchButton(lang)}
<section>
<h2 id="terms">${escape(say(lang, "glossary"))}</h2>
<dl>
${terms}
</dl>
</section>
<section>
<h2 id="runs">${escape(say(lang, "runs"))}</h2>
${runs}
</section>
</main>`;
  const other = `glossary${suffix(otherOf(lang))}`;
  return page({ lang, title: say(lang, "find"), summary: say(lang, "findIntro"), up: "", other, body });
}
