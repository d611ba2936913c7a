// Makes the lessons: reads `src/families/*/lessons/`, plays each of them in its engine, and writes pages that hold the text, with
// a living figure beside it. What a lesson claims and its run does not show is an error of the build, with file and line.
//
//   node src/tools/site/lessons/lessons.mjs [FOLDER]                  into FOLDER/learn, with the engines that are in FOLDER
//   node src/tools/site/lessons/lessons.mjs --challenges [FOLDER]     writes static/challenges.json, too, which the build compares

import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { guessable, misusedTerm, tooManyChanges, untaught } from "./lesson-course.mjs";
import { checkNumerals, fillQuotes } from "./lesson-numbers.mjs";
import { LANGS, play } from "./lesson-play.mjs";
import { LessonError, readGlossary, readLesson, skeleton } from "./lesson-text.mjs";
import { challengesText, goalsText, sheetPage } from "./lesson-sheet.mjs";
import { teacherPage } from "./lesson-teacher.mjs";
import { findEngines } from "../../../../scripts/families.mjs";
import { uncached } from "../cache.mjs";
import { electiveTerms } from "../course/core-terms.mjs";
import { glossaryPage } from "../course/glossary-page.mjs";
import { mapPage } from "../course/map-page.mjs";
import { MAP_FILE, corePath, mapProblems, readMap } from "../course/map.mjs";
import { writeOutages } from "../course/outage-pages.mjs";
import { readOutages } from "../course/outages.mjs";
import { searchDocuments } from "../course/search-documents.mjs";
import { labScenarios } from "../labs/content.mjs";
import { writeFirstPage } from "../first-page.mjs";
import { writeGames } from "../games.mjs";
import { suffix } from "../html.mjs";
import { MAIN_PROTOCOLS } from "../main-protocols.mjs";
import { questionHref, writeQuestions } from "../questions/question-pages.mjs";
import { readQuestions } from "../questions/questions.mjs";
import { lessonPage } from "./lesson-pages.mjs";
import { reviewPage } from "./lesson-review.mjs";
import { placeholderPage } from "./lesson-placeholder.mjs";

const SOURCE = "static/lessons";

/** The challenges, as the command-line tool has them built in. */
const CHALLENGES = "static/challenges.json";

/** Where the build leaves the list that it has found, if it is another one. */
const FOUND = "target/challenges.json";

/** The foundations, whose figures are lab programs, and then the course of each registered family that has one, in catalogue order. */
function findCourses() {
  const families = [...new Set(findEngines().map(({ family }) => family))].map((id) => ({ id, family: id, folder: join("src/families", id, "lessons") }));
  return [{ id: "foundations", family: "lab", folder: "src/tools/lab/lessons" }, ...families]
    .filter(({ folder }) => existsSync(join(folder, "course.json")))
    .map((course) => ({ ...course, ...JSON.parse(readFileSync(join(course.folder, "course.json"), "utf8")) }));
}

/** The shared terms, and those of each course, which have its ID as their `course`. */
function mergeGlossaries(courses, lang) {
  const terms = new Map();
  for (const { id: course, folder } of [{ folder: SOURCE }, ...courses]) {
    const file = join(folder, `glossary.${lang}.md`);
    if (!existsSync(file)) continue;
    for (const [id, term] of readGlossary(file, readFileSync(file, "utf8"))) {
      if (terms.has(id)) throw new LessonError(file, 1, `another glossary already defines ${id}`);
      terms.set(id, { ...term, course });
    }
  }
  return terms;
}

/**
 * All lessons, read and compared between the languages, by course. `only` restricts them to a course or a lesson
 * (`raft`, `raft/1`), and `langs` to some languages. `checksCourses: false` skips the rules of `lesson-course.mjs`.
 */
export function readAll({ only, langs = LANGS, checksCourses = true } = {}) {
  const [onlyCourse, onlyLesson = ""] = only?.split("/") ?? [];
  const all = findCourses();
  const courses = all.filter(({ id }) => !onlyCourse || id === onlyCourse);
  const glossaries = Object.fromEntries(LANGS.map((lang) => [lang, mergeGlossaries(all, lang)]));
  const [first, ...others] = langs;
  for (const lang of others) {
    const [one, other] = [glossaries[first], glossaries[lang]].map((terms) => [...terms.keys()].sort().join(" "));
    if (one !== other) throw new LessonError(join(SOURCE, `glossary.${lang}.md`), 1, "it has other terms than the English one");
  }
  for (const course of courses) {
    const { folder } = course;
    const names = readdirSync(folder).filter((name) => name.endsWith(`.${first}.md`) && !name.startsWith("glossary.") && name.startsWith(onlyLesson.replace(/^\d+$/, "$&-")));
    course.lessons = names.map((name) => {
      const slug = basename(name, `.${first}.md`);
      const texts = {};
      for (const lang of langs) {
        const file = join(folder, `${slug}.${lang}.md`);
        texts[lang] = readLesson(file, readFileSync(file, "utf8"));
        const [one, other] = [texts[first], texts[lang]].map(skeleton);
        const differs = other.findIndex(({ text }, at) => text !== one[at]?.text);
        if (differs >= 0) throw new LessonError(file, other[differs].line, `here the English text has ${one[differs]?.text ?? "nothing"}`);
        if (other.length < one.length) throw new LessonError(file, 1, `it ends before ${one[other.length].text}`);
        for (const part of texts[lang].parts.filter(({ is }) => is === "term")) {
          const problem = checksCourses && misusedTerm(part, course.id, glossaries[lang]);
          if (problem) throw new LessonError(file, part.line, problem);
        }
      }
      return { slug, course: course.id, texts, order: Number(texts[first].head.order ?? parseInt(slug, 10)) };
    });
    course.lessons.sort((a, b) => a.order - b.order);
    if (checksCourses && !onlyLesson) checkCourse(course, glossaries[first], langs);
  }
  return { courses, glossaries };
}

/** The rules for the map and its core path, which need every course. */
export function checkCore({ courses, glossaries }) {
  const map = readMap();
  const problems = [...mapProblems(map, [...courses, readOutages()], labScenarios().map(({ id }) => id)), ...electiveTerms(map, courses, glossaries.en)];
  if (problems.length) throw new LessonError(MAP_FILE, 1, `the map does not match the lessons:\n${problems.join("\n")}`);
}

/** The rules for a course as a whole. */
function checkCourse({ folder, lessons, teaches = [], retired = [] }, glossary, langs) {
  const partsIn = (lang) => lessons.flatMap(({ texts }) => texts[lang].parts);
  const isLive = ({ id, number }) =>
    lessons.some(({ course, slug, texts }) => id === `${course}/${slug}` && texts[langs[0]].parts.some((part) => part.number === number));
  const problems = [
    ...untaught(teaches, partsIn(langs[0]), glossary.values()),
    ...tooManyChanges(lessons.map(({ texts }) => texts[langs[0]].parts)),
    ...lessons.filter(({ texts }) => !texts[langs[0]].parts.some(({ is }) => is === "note")).map(({ slug }) => `${slug} has no @note for teachers`),
    ...retired.filter(isLive).map(({ id, number }) => `${id}#${number} is retired, so no lesson may use its number`),
  ];
  if (problems.length) throw new LessonError(join(folder, "course.json"), 1, problems.join("; "));
}

/** The length of an answer is known only once its numbers are filled in. */
function checkAnswers({ folder, lessons }, langs) {
  const optionsIn = (lang) => lessons.flatMap(({ texts }) => texts[lang].parts).flatMap(({ options }) => (options ? [options] : []));
  const problems = langs.flatMap((lang) => guessable(optionsIn(lang)).map((text) => `${text} (${lang})`));
  if (problems.length) throw new LessonError(join(folder, "course.json"), 1, problems.join("; "));
}

/** The script of the pages, in one file, and what they look like. */
async function copyReader(out) {
  const { build } = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("esbuild");
  const options = { bundle: true, format: "esm", target: "es2022", minify: true, legalComments: "none", logLevel: "warning" };
  for (const name of ["lesson", "first"]) {
    await build({ ...options, entryPoints: [`src/web/lesson/${name}.js`, `styles/${name}.css`], outdir: out, entryNames: "[name]" });
  }
  const nodePaths = [join(process.env.NODE_TOOLS_DIR, "node_modules")];
  await build({ ...options, entryPoints: ["goal-bar", "search", "search-index"].map((name) => `src/web/lesson/${name}.ts`), outdir: out, nodePaths });
}

/** The challenges are committed as well, because the command-line tool is built without the lessons being played. */
function compareChallenges(text, isWritten) {
  if (isWritten) writeFileSync(CHALLENGES, text);
  else if (!existsSync(CHALLENGES) || readFileSync(CHALLENGES, "utf8") !== text) {
    mkdirSync(dirname(FOUND), { recursive: true });
    writeFileSync(FOUND, text);
    throw new LessonError(CHALLENGES, 1, `these are not the challenges of the lessons: cp ${FOUND} ${CHALLENGES}, and build again`);
  }
}

/**
 * Writes the lessons into `folder`, which holds the page, its engines and `embed/`, and returns the courses that it played.
 * If the site has only some `families`, the other lessons get a placeholder. `only` is as for `readAll`.
 */
export async function buildLessons(folder, { writesChallenges = false, only = "", families = undefined, cached = uncached, langs = LANGS, isQuick = false } = {}) {
  const { Cluster, protocols: builtProtocols } = await import(pathToFileURL(resolve(folder, "embed/cluster.js")));
  const { courses, glossaries } = readAll({ only: only || undefined, langs });
  if (!only) checkCore({ courses, glossaries });
  const map = readMap();
  const built = courses.filter(({ family }) => families?.includes(family) ?? true);
  const panels = courses.map(({ folder }) => join(folder, "panels.json")).filter(existsSync).map((file) => readFileSync(file, "utf8"));
  const markdown = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("markdown-it");
  const render = (markdown.default ?? markdown)({ html: false, linkify: false, typographer: false });
  const out = join(folder, "learn");
  const write = (name, text) => {
    mkdirSync(dirname(join(out, name)), { recursive: true });
    writeFileSync(join(out, name), text);
  };
  const questions = only ? [] : readQuestions();
  const count = { place: 0, claim: 0, unchecked: 0, predict: 0, challenge: 0 };
  for (const { id, family, lessons } of courses.filter((course) => !built.includes(course))) {
    for (const { slug, texts } of lessons) {
      for (const lang of langs) write(`${id}/${slug}${suffix(lang)}`, placeholderPage({ head: texts[lang].head, slug, family, lang }));
    }
  }
  for (const course of built) {
    for (const name of readdirSync(course.folder).filter((file) => file.endsWith(".svg"))) {
      write(`${course.id}/${name}`, readFileSync(join(course.folder, name)));
    }
    for (const lesson of course.lessons) {
      const text = lesson.texts[LANGS[0]];
      const found = await cached({ name: `lessons/${course.id}/${lesson.slug}`, family: course.family, inputs: [text, panels, isQuick] }, async () => {
        await play(text, Cluster, isQuick);
        return text.parts.filter(({ is }) => is !== "prose").map((part) => part.found);
      });
      const isMainCore = MAIN_PROTOCOLS.some(({ family }) => family === course.id) && corePath(map).some(({ id }) => id === `${course.id}/${lesson.slug}`);
      for (const lang of langs) {
        // The places are the same; they were found once.
        for (const [index, part] of lesson.texts[lang].parts.filter(({ is }) => is !== "prose").entries()) Object.assign(part, found[index]);
        if (isMainCore) checkNumerals(lesson.texts[lang]);
        fillQuotes(lesson.texts[lang]);
        const own = questions.filter((question) => question.lesson === `${course.id}/${lesson.slug}`);
        const asked = own.map((question) => ({ href: questionHref(question, lang), title: question.texts[lang].title }));
        const page = lessonPage({ map, course, lesson, lang, glossary: glossaries[lang], render, questions: asked });
        // Markdown takes no full stop of Chinese before a closing ** for the end of what is strong.
        const plain = /[^>\n]{0,20}\*\*[^<\n]{0,20}/.exec(page);
        if (plain) throw new LessonError(lesson.texts[lang].file, 1, `"${plain[0]}" shows its asterisks`);
        write(`${course.id}/${lesson.slug}${suffix(lang)}`, page);
      }
      for (const { is } of lesson.texts[LANGS[0]].parts) if (is in count) count[is] += 1;
    }
    if (!only.split("/")[1]) checkAnswers(course, langs);
  }
  const outages = readOutages();
  if (!only) await writeOutages({ map, courses, outages, families, langs, Cluster, cached, render, write });
  if (!only) await writeGames({ map, families, langs, Cluster, cached, write });
  await writeQuestions({ questions, courses, families, langs, Cluster, cached, render, write });
  const { protocols } = JSON.parse(readFileSync("static/catalogue.json", "utf8"));
  const known = new Set(protocols.flatMap(({ scenarios }) => scenarios.map(({ id }) => id)));
  for (const { file, head } of courses.flatMap((course) => course.lessons.map(({ texts }) => texts[LANGS[0]]))) {
    const unknown = head.covers?.split(/\s+/).find((id) => !known.has(id));
    if (unknown) throw new LessonError(file, 1, `covers names the unknown scenario ${unknown}`);
  }
  const sum = (all, size) => all.reduce((total, one) => total + size(one), 0);
  const lessons = sum(courses, (course) => course.lessons.length);
  const runs = sum(protocols, ({ scenarios }) => scenarios.length);
  for (const lang of langs) {
    if (!only && builtProtocols().includes("raft")) {
      const counts = { core: corePath(map).length, lessons, terms: glossaries[lang].size, runs };
      await writeFirstPage({ lang, built: builtProtocols(), counts, questions, Cluster, cached, write, readEmbed: (name) => readFileSync(join(out, "../embed", name), "utf8") });
    }
    write(`index${suffix(lang)}`, mapPage({ map, courses, outages, built, lang }));
    write(`search.${lang}.json`, JSON.stringify(searchDocuments({ map, courses: [...courses, outages], glossaries, protocols, questions, lang })));
    write(`glossary${suffix(lang)}`, glossaryPage({ glossary: glossaries[lang], english: glossaries[LANGS[0]], courses, protocols, lang, render }));
    write(`sheet${suffix(lang)}`, sheetPage({ courses: built, lang, render }));
    write(`review${suffix(lang)}`, reviewPage({ courses: built, lang, render }));
    write(`teach${suffix(lang)}`, teacherPage({ map, courses: built, lang, render }));
    write(`goals.${lang}.json`, goalsText(built, lang));
  }
  const challenges = challengesText(built);
  write("challenges.json", challenges);
  await copyReader(out);
  console.log(
    `${sum(built, (course) => course.lessons.length)} lessons in ${langs.length} languages: ${count.place} places, ${count.claim} claims checked, ${count.unchecked} not, ` +
      `${count.predict} predictions, ${count.challenge} challenges`,
  );
  if (!only && built.length === courses.length) compareChallenges(challenges, writesChallenges);
  return built;
}

if (process.argv[1] && resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const writesChallenges = process.argv.includes("--challenges");
  const folder = process.argv.slice(2).find((word) => !word.startsWith("--")) ?? "dist";
  await buildLessons(folder, { writesChallenges }).catch((error) => {
    console.error(error instanceof LessonError ? error.message : error);
    process.exit(1);
  });
}
