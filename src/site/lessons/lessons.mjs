// Makes the lessons: reads `src/families/*/lessons/`, plays each of them in its engine, and writes pages that hold the text, with
// a living figure beside it. What a lesson claims and its run does not show is an error of the build, with file and line.
//
//   node src/site/lessons/lessons.mjs [FOLDER]                  into FOLDER/learn, with the engines that are in FOLDER
//   node src/site/lessons/lessons.mjs --challenges [FOLDER]     writes static/challenges.json, too, which the build compares

import { copyFileSync, existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { checkChallenge } from "./lesson-challenges.mjs";
import { guessable, untaught } from "./lesson-course.mjs";
import { partyTones, resolvePanel } from "./lesson-panels.mjs";
import { LessonError, readGlossary, readLesson, skeleton } from "./lesson-text.mjs";
import { challengesText, goalsText, sheetPage } from "./lesson-sheet.mjs";
import { findEngines } from "../../../scripts/families.mjs";
import { roleNames } from "../../embed/role-names.js";
import { firstPage } from "../first-page.mjs";
import { suffix } from "../html.mjs";
import { glossaryPage, lessonPage, listPage } from "./lesson-pages.mjs";

const SOURCE = "static/lessons";

/** The challenges, as the command-line tool has them built in. */
const CHALLENGES = "static/challenges.json";

/** Where the build leaves the list that it has found, if it is another one. */
const FOUND = "target/challenges.json";

export const LANGS = ["en", "zh"];

/** How far a condition is looked for, in steps. */
const STEPS_MAX = 20_000;

/** What `Cluster.open` takes for a scenario of a lesson. */
export const sourceOf = ({ id, script, seed, setup }, chosen) =>
  script === undefined ? { scenario: id, seed, settings: { ...setup, ...chosen }, carrier: "thread" } : { file: script, carrier: "thread" };

/** The views of these panels at the cursor, each with its title in every language. */
async function viewsOf(cluster, panels) {
  const views = panels.map(() => ({ titles: {} }));
  // The first language comes last, so that errors are in it afterwards.
  for (const lang of LANGS.toReversed()) {
    await cluster.speak(lang);
    for (const [at, panel] of panels.entries()) {
      const { view, title } = await resolvePanel(cluster, panel);
      views[at].view = view;
      views[at].titles[lang] = title;
    }
  }
  return views;
}

/** The addresses of the parties that `@point` names, by address or by a role name without spaces: `n1`, `broker-1`. */
async function addressesOf(cluster, point) {
  const folded = (name) => name.toLowerCase().replace(/[-_ ]/g, "");
  const addresses = cluster.state().stage.parties.map(({ name }) => name);
  const roles = point.every((name) => addresses.includes(name)) ? [] : [...(await roleNames(cluster))];
  return point.map((name) => {
    const address = addresses.includes(name) ? name : roles.find(([, role]) => folded(role) === folded(name))?.[0];
    if (!address) throw new Error(`there is no ${name} to point at; there are ${addresses.join(", ")}`);
    return address;
  });
}

/** Finds the steps of all places, and checks what is claimed at each. What it finds is each part's `found`. */
export async function play({ file, head, parts }, Cluster, isQuick) {
  let { scenario } = head;
  const refuse = (line, error) => {
    throw new LessonError(file, line, error.message ?? error);
  };
  const cluster = await Cluster.open(sourceOf(scenario)).catch((error) => refuse(1, `${scenario.id}: ${error.message}`));
  let begun = cluster.state().place.step;
  let panels = ["stage"];
  const stood = [];
  const here = () => cluster.state().place.step;
  const checkExpectations = async (line) => {
    const [failed] = scenario.script ? await cluster.notices() : [];
    if (failed) refuse(line, `${scenario.id}: ${failed}`);
  };
  try {
    await checkExpectations(1);
    for (const part of parts) {
      const { is, line } = part;
      if (is === "scenario") {
        scenario = part;
        await cluster.load(sourceOf(scenario)).catch((error) => refuse(line, `${scenario.id}: ${error.message}`));
        await checkExpectations(line);
        begun = here();
      } else if (is === "place") {
        if (part.condition) {
          const holds = await cluster.holds(part.condition).catch((error) => refuse(line, error));
          if (!holds && (await cluster.until(part.condition, STEPS_MAX)) === undefined) {
            refuse(line, `"${part.condition}" does not come true within ${STEPS_MAX} steps`);
          }
        } else {
          const wanted = part.step ?? begun;
          await cluster.seek(wanted);
          if (here() !== wanted) refuse(line, `the run comes to rest at step ${here()}, before step ${wanted}`);
        }
        panels = part.show ?? panels;
        const views = await viewsOf(cluster, panels).catch((error) => refuse(line, error));
        const point = await addressesOf(cluster, part.point).catch((error) => refuse(line, error));
        part.found = { step: here(), scenario, views, point, tones: await partyTones(cluster) };
        stood.push({ line, scenario, step: here(), digest: await cluster.digest() });
      } else if (is === "claim") {
        const holds = await cluster.holds(part.condition).catch((error) => refuse(line, error));
        if (!holds) refuse(line, `at step ${here()} of ${scenario.id} it is not so that ${part.condition}`);
      } else if (is === "challenge") {
        if (scenario.script) refuse(line, "A challenge needs a built-in scenario, not a script, so that it can be graded");
        const start = await checkChallenge(part, (chosen) => Cluster.open(sourceOf(scenario, chosen)), refuse, isQuick);
        const views = await viewsOf(cluster, [...new Set(["stage", ...(part.show ?? [])])]).catch((error) => refuse(line, error));
        // As a number in the list of challenges, which not every seed is in every language.
        const seed = Number(cluster.state().place.seed);
        if (!Number.isSafeInteger(seed)) refuse(line, `a challenge needs a seed up to ${Number.MAX_SAFE_INTEGER}, not ${cluster.state().place.seed}`);
        part.found = { scenario, seed, start, views };
      }
    }
    // The way back: each place is the very run that it was, to its first byte.
    for (const { line, scenario: run, step, digest } of stood.reverse()) {
      if (run !== scenario) await cluster.load(sourceOf(run));
      scenario = run;
      await cluster.seek(step);
      if ((await cluster.digest()) !== digest) refuse(line, `on the way back step ${step} of ${run.id} is another run`);
    }
  } finally {
    cluster.close();
  }
}

/** The course of each registered family that has one, in catalogue order. */
function findCourses() {
  return [...new Set(findEngines().map(({ family }) => family))]
    .map((id) => ({ id, folder: join("src/families", id, "lessons") }))
    .filter(({ folder }) => existsSync(join(folder, "course.json")))
    .map((course) => ({ ...course, ...JSON.parse(readFileSync(join(course.folder, "course.json"), "utf8")) }));
}

/** The terms of the glossaries in these folders. */
function mergeGlossaries(folders, lang) {
  const terms = new Map();
  for (const file of folders.map((folder) => join(folder, `glossary.${lang}.md`)).filter(existsSync)) {
    for (const [id, term] of readGlossary(file, readFileSync(file, "utf8"))) {
      if (terms.has(id)) throw new LessonError(file, 1, `another glossary already defines ${id}`);
      terms.set(id, term);
    }
  }
  return terms;
}

/**
 * All lessons, read and compared between the languages, by course. `only` restricts them to a course or a lesson
 * (`raft`, `raft/1`), and `langs` to some languages.
 */
export function readAll({ only, langs = LANGS } = {}) {
  const [onlyCourse, onlyLesson = ""] = only?.split("/") ?? [];
  const all = findCourses();
  const courses = all.filter(({ id }) => !onlyCourse || id === onlyCourse);
  const folders = [SOURCE, ...all.map(({ folder }) => folder)];
  const glossaries = Object.fromEntries(LANGS.map((lang) => [lang, mergeGlossaries(folders, lang)]));
  const [first, ...others] = langs;
  for (const lang of others) {
    const [one, other] = [glossaries[first], glossaries[lang]].map((terms) => [...terms.keys()].sort().join(" "));
    if (one !== other) throw new LessonError(join(SOURCE, `glossary.${lang}.md`), 1, "it has other terms than the English one");
  }
  for (const course of courses) {
    const { folder } = course;
    const names = readdirSync(folder).filter((name) => name.endsWith(`.${first}.md`) && !name.startsWith("glossary.") && name.startsWith(onlyLesson));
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
        for (const part of texts[lang].parts) {
          if (part.is === "term" && !glossaries[lang].has(part.id)) {
            throw new LessonError(file, part.line, `the glossary has no term ${part.id}`);
          }
        }
      }
      return { slug, course: course.id, texts, order: Number(texts[first].head.order ?? parseInt(slug, 10)) };
    });
    course.lessons.sort((a, b) => a.order - b.order);
    if (!onlyLesson) checkCourse(course, glossaries[first], langs);
  }
  return { courses, glossaries };
}

/** The rules for a course as a whole. */
function checkCourse({ folder, lessons, teaches = [], retired = [] }, glossary, langs) {
  const partsIn = (lang) => lessons.flatMap(({ texts }) => texts[lang].parts);
  const isLive = ({ id, number }) =>
    lessons.some(({ course, slug, texts }) => id === `${course}/${slug}` && texts[langs[0]].parts.some((part) => part.number === number));
  const problems = [
    ...langs.flatMap((lang) => guessable(partsIn(lang).flatMap(({ options }) => (options ? [options] : []))).map((text) => `${text} (${lang})`)),
    ...untaught(teaches, partsIn(langs[0]), glossary.values()),
    ...retired.filter(isLive).map(({ id, number }) => `${id}#${number} is retired, so no lesson may use its number`),
  ];
  if (problems.length) throw new LessonError(join(folder, "course.json"), 1, problems.join("; "));
}

/** The script of the pages, in one file, and what they look like. */
async function copyReader(out) {
  const { build } = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("esbuild");
  const options = { bundle: true, format: "esm", target: "es2022", minify: true, legalComments: "none", logLevel: "warning" };
  for (const name of ["lesson", "first"]) {
    await build({ ...options, entryPoints: [`src/lesson/${name}.js`, `styles/${name}.css`], outdir: out, entryNames: "[name]" });
  }
  await build({ ...options, entryPoints: ["src/lesson/goal-bar.ts"], outdir: out });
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

/** Writes the lessons into `folder`, which holds the page, its engines and `embed/`. */
export async function buildLessons(folder, { writesChallenges = false, family = "", langs = LANGS, isQuick = false } = {}) {
  const { Cluster } = await import(pathToFileURL(resolve(folder, "embed/cluster.js")));
  // A build of one family has only that family's engines, so it has only its course, and no welcome page.
  const { courses, glossaries } = readAll({ only: family || undefined, langs });
  const markdown = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("markdown-it");
  const render = (markdown.default ?? markdown)({ html: false, linkify: false, typographer: false });
  const out = join(folder, "learn");
  const write = (name, text) => {
    mkdirSync(dirname(join(out, name)), { recursive: true });
    writeFileSync(join(out, name), text);
  };
  const count = { place: 0, claim: 0, unchecked: 0, predict: 0, challenge: 0 };
  for (const course of courses) {
    for (const name of readdirSync(course.folder).filter((file) => file.endsWith(".svg"))) {
      write(`${course.id}/${name}`, readFileSync(join(course.folder, name)));
    }
    for (const [at, lesson] of course.lessons.entries()) {
      await play(lesson.texts[LANGS[0]], Cluster, isQuick);
      const played = lesson.texts[LANGS[0]].parts.filter(({ is }) => is !== "prose");
      for (const lang of langs) {
        // The places are the same; they were found once.
        for (const [index, part] of lesson.texts[lang].parts.filter(({ is }) => is !== "prose").entries()) Object.assign(part, played[index].found);
        const around = { before: course.lessons[at - 1], after: course.lessons[at + 1] };
        const page = lessonPage({ course, lesson, lang, glossary: glossaries[lang], render, ...around });
        // Markdown takes no full stop of Chinese before a closing ** for the end of what is strong.
        const plain = /[^>\n]{0,20}\*\*[^<\n]{0,20}/.exec(page);
        if (plain) throw new LessonError(lesson.texts[lang].file, 1, `"${plain[0]}" shows its asterisks`);
        write(`${course.id}/${lesson.slug}${suffix(lang)}`, page);
      }
      for (const { is } of lesson.texts[LANGS[0]].parts) if (is in count) count[is] += 1;
    }
  }
  const { protocols } = JSON.parse(readFileSync("static/catalogue.json", "utf8"));
  const sum = (all, size) => all.reduce((total, one) => total + size(one), 0);
  const lessons = sum(courses, (course) => course.lessons.length);
  const runs = sum(protocols, ({ scenarios }) => scenarios.length);
  for (const lang of langs) {
    if (!family) write(`../welcome${suffix(lang)}`, firstPage({ lang, courses, lessons, terms: glossaries[lang].size, runs }));
    write(`index${suffix(lang)}`, listPage({ courses, lang }));
    write(`glossary${suffix(lang)}`, glossaryPage({ glossary: glossaries[lang], english: glossaries[LANGS[0]], courses, protocols, lang, render }));
    write(`sheet${suffix(lang)}`, sheetPage({ courses, lang, render }));
    write(`goals.${lang}.json`, goalsText(courses, lang));
  }
  const challenges = challengesText(courses);
  write("challenges.json", challenges);
  await copyReader(out);
  console.log(
    `${lessons} lessons in ${langs.length} languages: ${count.place} places, ${count.claim} claims checked, ${count.unchecked} not, ` +
      `${count.predict} predictions, ${count.challenge} challenges`,
  );
  if (!family) compareChallenges(challenges, writesChallenges);
  return courses;
}

if (process.argv[1] && resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const writesChallenges = process.argv.includes("--challenges");
  const folder = process.argv.slice(2).find((word) => !word.startsWith("--")) ?? "dist";
  await buildLessons(folder, { writesChallenges }).catch((error) => {
    console.error(error instanceof LessonError ? error.message : error);
    process.exit(1);
  });
}
