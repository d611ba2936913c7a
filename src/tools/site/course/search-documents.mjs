// @ts-check
// What the search can find in one language. Names in the other language match too.

import { otherOf, suffix } from "../html.mjs";
import { labScenarios, labTask } from "../labs/content.mjs";
import { questionHref } from "../questions/question-pages.mjs";
import { readTour } from "../tours.mjs";
import { corePath, lessonHref, lessonsById } from "./map.mjs";

/** @import { SearchDocument } from "../../../web/lesson/search-index.ts" */
/** @import { Question } from "../questions/questions.mjs" */
/** @import { Course, CourseMap, Glossary, Lang, Protocol } from "./map.mjs" */

/** @type {(markdown: string) => string} */
const plain = (markdown) => markdown.replace(/!?\[([^\]]*)\]\([^)]*\)/g, "$1").replace(/^(#+|-) |[*`|]/gm, "").replace(/\s+/g, " ").trim();

/**
 * @param {{ map: CourseMap, courses: Course[], glossaries: Record<Lang, Glossary>, protocols: Protocol[], questions: Question[], lang: Lang }} site
 * @returns {SearchDocument[]}
 */
export function searchDocuments({ map, courses, glossaries, protocols, questions, lang }) {
  const other = otherOf(lang);
  /** @type {(course?: string) => string | undefined} */
  const topicOf = (course) => courses.find(({ id }) => id === course)?.[lang].title;
  /** @type {(term: string) => string[]} */
  const spellings = (term) => Object.values(glossaries).flatMap((glossary) => glossary.get(term) ?? []).flatMap(({ name, aliases }) => [name, ...aliases]);
  /** @type {SearchDocument[]} */
  const documents = questions.map((question) => {
    const { title, answer, words } = question.texts[lang];
    const names = [...words, question.texts[other].title];
    return { kind: "question", href: questionHref(question, lang), title, names, topic: topicOf(question.family), summary: plain(answer) };
  });
  for (const [id, { course, texts }] of lessonsById(courses)) {
    const { head, parts } = texts[lang];
    const terms = parts.flatMap((part) => (part.is === "term" && part.id ? spellings(part.id) : []));
    const label = corePath(map).find((entry) => entry.id === id)?.label[lang];
    const unit = map.units.find(({ core }) => core.some((entry) => entry.id === id));
    const names = [label ?? [], unit?.label[lang] ?? [], texts[other]?.head.title ?? [], terms].flat();
    const text = plain(parts.flatMap((part) => (part.is === "prose" ? part.text : [])).join("\n"));
    documents.push({ kind: label ? "lesson" : "elective", href: lessonHref(id, lang), title: head.title, names, topic: topicOf(course), summary: head.summary, text });
  }
  for (const [id, { name, text, course }] of glossaries[lang]) {
    documents.push({ kind: "term", href: `glossary${suffix(lang)}#${id}`, title: name, names: spellings(id), topic: topicOf(course), summary: plain(text) });
  }
  for (const { id, title } of labScenarios()) {
    const [summary, ...rest] = labTask(id.replace("lab/", ""), lang).split("\n\n").map(plain);
    documents.push({ kind: "lab", href: `../#${id}`, title: title[lang], names: [title[other]], summary, text: rest.join(" ") });
  }
  for (const protocol of protocols) {
    for (const { id, title, look_for: summary } of protocol.scenarios) {
      documents.push({ kind: "scenario", href: readTour(id) ? `../?tour=${id}` : `../#${id}`, title: title[lang], names: [title[other], id], topic: protocol.title[lang], summary: summary[lang] });
    }
  }
  return documents;
}
