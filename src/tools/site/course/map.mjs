// @ts-check
// The course map: units, the core path, the places of the labs, and the electives. docs/reference/LESSON_SYNTAX.md describes its file.

import { readFileSync } from "node:fs";
import { suffix } from "../html.mjs";

/**
 * @typedef {"en" | "zh"} Lang
 * @typedef {Record<Lang, string>} Words
 * @typedef {{ id: string, label: Words }} Entry
 * @typedef {Entry & { core: Entry[], electives: Entry[] }} Unit
 * @typedef {{ units: Unit[], labs: (Entry & { after: string })[], ordinaryWords: string[] }} CourseMap
 * @typedef {{ title: string, summary: string }} About
 * @typedef {{ file: string, head: About & { minutes: number }, parts: { is: string, id?: string, text?: string }[] }} Text
 * @typedef {{ course: string, slug: string, texts: Record<Lang, Text> }} Lesson
 * @typedef {Record<Lang, About> & { id: string, lessons: Lesson[] }} Course
 * @typedef {Map<string, { name: string, aliases: string[], text: string, course?: string }>} Glossary
 * @typedef {{ title: Words, scenarios: { id: string, title: Words, look_for: Words }[] }} Protocol
 */

export const MAP_FILE = "static/lessons/map.json";

/** It has no task, so the map links to it beside the path. */
export const PLAYGROUND = "lab/playground";

/** @type {() => CourseMap} */
export const readMap = () => JSON.parse(readFileSync(MAP_FILE, "utf8"));

/** @type {(lesson: { course: string, slug: string }) => string} */
export const idOf = ({ course, slug }) => `${course}/${slug}`;

/** @type {(id: string, lang: Lang) => string} */
export const lessonHref = (id, lang) => `${id}${suffix(lang)}`;

/** @type {(courses: Course[]) => Map<string, Lesson>} */
export const lessonsById = (courses) => new Map(courses.flatMap(({ lessons }) => lessons.map((lesson) => [idOf(lesson), lesson])));

/** @type {(map: CourseMap) => Entry[]} */
export const corePath = ({ units }) => units.flatMap(({ core }) => core);

/** @type {(map: CourseMap, lesson: string) => Entry[]} */
export const labsAfter = ({ labs }, lesson) => labs.filter(({ after }) => after === lesson);

/**
 * The courses below a unit. The last unit also gets those that the map does not list.
 * @type {(map: CourseMap, unit: Unit, courses: Course[]) => { course: Course, label: Words }[]}
 */
export function electivesOf({ units }, unit, courses) {
  const listed = unit.electives.flatMap(({ id, label }) => courses.filter((course) => course.id === id).map((course) => ({ course, label })));
  if (unit !== units.at(-1)) return listed;
  const placed = new Set(units.flatMap(({ electives }) => electives.map(({ id }) => id)));
  const others = courses.filter(({ id }) => !placed.has(id));
  return [...listed, ...others.map((course) => ({ course, label: { en: course.en.title, zh: course.zh.title } }))];
}

/** @type {(map: CourseMap, courses: Course[], labs: string[]) => string[]} */
export function mapProblems(map, courses, labs) {
  const lessons = lessonsById(courses);
  const electives = map.units.flatMap((unit) => unit.electives);
  const entries = [...map.units, ...corePath(map), ...electives, ...map.labs];
  const ids = entries.map(({ id }) => id);
  const named = [...corePath(map).map(({ id }) => id), ...map.labs.map(({ after }) => after)];
  return [
    ...named.filter((id) => !lessons.has(id)).map((id) => `Unknown lesson ${id}`),
    ...electives.filter(({ id }) => !courses.some((course) => course.id === id)).map(({ id }) => `Unknown course ${id}`),
    ...map.labs.filter(({ id }) => !labs.includes(id)).map(({ id }) => `Unknown lab ${id}`),
    ...labs.filter((id) => id !== PLAYGROUND && !ids.includes(id)).map((id) => `Add ${id} to "labs", with the lesson that it follows`),
    ...ids.filter((id, at) => ids.indexOf(id) !== at).map((id) => `${id} is listed twice`),
    ...entries.filter(({ label }) => !label?.en || !label.zh).map(({ id }) => `${id} needs a label in both languages`),
  ];
}
