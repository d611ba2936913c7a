// @ts-check
// The core path stands alone: it uses no glossary term that only an elective explains. The English text is checked, because its
// words have boundaries, and both languages have the same `@term` lines.

import { readFileSync } from "node:fs";
import { corePath, idOf, lessonsById } from "./map.mjs";

/** @import { Course, CourseMap, Glossary, Lesson } from "./map.mjs" */

/** What a learner does not read as running text. A link is exempt, because it leads to the explanation. */
const UNREAD = [
  /^---\n[^]*?\n---$/m,
  /^@(goal|never|scenario|beside|setting|classify) [^|\n]*/gm,
  /^@(?!predict |hint ).*/gm,
  /```[^]*?```|`[^`\n]*`/g,
  /\[[^\]]*\]\([^)]*\)/g,
];

/**
 * Keeps the line breaks, so that what remains has its line number.
 * @type {(text: string) => string}
 */
const blank = (text) => text.replace(/./g, "·");

/**
 * A phrase or a name such as ReadIndex, unlike a word such as "watch" or "Promise".
 * @type {(spelling: string) => boolean}
 */
const isDistinctive = (spelling) => /.[ A-Z-]/.test(spelling);

/** @type {(spelling: string) => RegExp} */
function patternOf(spelling) {
  const words = spelling.replace(/[.*+?^${}()|[\]\\]/g, "\\$&").replaceAll(" ", "\\s+");
  return new RegExp(`(?<![\\w-])${words}(e?s)?(?![\\w-])`, /[A-Z]/.test(spelling) ? "g" : "gi");
}

/** @type {(lesson: Lesson, term: string) => boolean} */
const explains = ({ texts }, term) => texts.en.parts.some(({ is, id }) => is === "term" && id === term);

/**
 * The first use of each such term in each core lesson, as a message with file and line.
 * @param {CourseMap} map
 * @param {Course[]} courses
 * @param {Glossary} glossary
 * @param {(file: string) => string} read
 */
export function electiveTerms(map, courses, glossary, read = (file) => readFileSync(file, "utf8")) {
  const lessons = lessonsById(courses);
  const core = corePath(map).flatMap(({ id }) => lessons.get(id) ?? []);
  const spellings = [...glossary].flatMap(([id, { name, aliases, course }]) => {
    const elective = core.some((lesson) => explains(lesson, id)) ? undefined : [...lessons.values()].find((lesson) => explains(lesson, id));
    const words = [name, ...aliases.filter((alias) => !elective || isDistinctive(alias))].filter((word) => !map.ordinaryWords.includes(word));
    return words.map((word) => ({ id, course, elective, word, pattern: patternOf(word) }));
  });
  // A longer term takes its words first, and so does a homonym that the core explains.
  spellings.sort((a, b) => b.word.length - a.word.length || Number(Boolean(a.elective)) - Number(Boolean(b.elective)));
  return core.flatMap((lesson) => {
    const { file } = lesson.texts.en;
    let text = UNREAD.reduce((rest, pattern) => rest.replace(pattern, blank), read(file).replace(/\r\n?/g, "\n"));
    const found = new Map();
    for (const { id, course, elective, word, pattern } of spellings) {
      const isForeign = course !== undefined && course !== lesson.course;
      const at = isForeign && !isDistinctive(word) ? -1 : text.search(pattern);
      if (at < 0) continue;
      text = text.replace(pattern, blank);
      if (!elective) continue;
      const line = text.slice(0, at).split("\n").length;
      const directive = `@term ${isForeign ? `${course}/` : ""}${id}`;
      found.set(id, `${file}:${line}: only the elective ${idOf(elective)} explains "${word}". Explain it with ${directive}, link it, or reword`);
    }
    return [...found.values()];
  });
}
