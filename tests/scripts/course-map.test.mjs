// The rules of the course map, on a small course.

import assert from "node:assert/strict";
import { test } from "node:test";
import { electiveTerms } from "../../src/tools/site/course/core-terms.mjs";
import { placeOf } from "../../src/tools/site/course/lesson-place.mjs";
import { electivesOf, mapProblems } from "../../src/tools/site/course/map.mjs";

const entry = (id) => ({ id, label: { en: id, zh: id } });
const lesson = (course, slug, terms) => ({ course, slug, texts: { en: { file: `${course}/${slug}`, head: { title: slug }, parts: terms.map((id) => ({ is: "term", id })) } } });
const course = (id, ...lessons) => ({ id, en: { title: id }, zh: { title: id }, lessons: lessons.map((terms, at) => lesson(id, String(at + 1), terms)) });

const courses = [course("a", ["lease token"], ["lease", "member"]), course("b", [], ["watch", "read repair"])];
const glossary = new Map(courses.flatMap(({ id, lessons }) => lessons.flatMap(({ texts }) => texts.en.parts.map((term) => [term.id, { name: term.id, aliases: [], course: id }]))));
const map = {
  units: [{ ...entry("one"), core: [entry("a/1")], electives: [entry("a")] }, { ...entry("two"), core: [entry("b/1")], electives: [] }],
  labs: [{ ...entry("lab/echo"), after: "a/1" }],
  ordinaryWords: ["member"],
};
const offenders = (text) => electiveTerms(map, courses, glossary, (file) => (file === "a/1" ? text : ""));

test("the core may not use a term that only an elective explains", () => {
  assert.match(offenders("@at start\n\nLeases expire.").join(), /^a\/1:3: only the elective a\/2 explains "lease"/);
  for (const text of ["Use read\nrepair.", "@predict Is it a lease?", "@goal n1 leads | n1 has a lease"]) assert.equal(offenders(text).length, 1, text);
});

test("ordinary words, homonyms, longer terms, links and notes are not uses", () => {
  for (const text of ["A member", "Watch n1", "A lease token", "Please", "A [lease](2.html)", "@note A lease", "@goal n1.lease = 1 | Win"]) assert.deepEqual(offenders(text), [], text);
});

test("a new course needs no entry, but a new lab does", () => {
  assert.deepEqual(mapProblems(map, courses, ["lab/echo", "lab/playground"]), []);
  assert.deepEqual(electivesOf(map, map.units[1], courses).map(({ label }) => label.en), ["b"]);
  assert.match(mapProblems(map, courses.slice(0, 1), ["lab/echo", "lab/new"]).join(), /^Unknown lesson b\/1,Add lab\/new/);
});

test("a core lesson leads along the path and offers its course, and an elective follows its course", () => {
  const [core, elective] = courses[0].lessons.map((one) => placeOf(map, courses[0], one, "en"));
  assert.match(core.position, /Lesson 1 of 1/);
  assert.deepEqual([core.onwardLabel, elective.onwardLabel], ["Next unit", "Back to the map"]);
  assert.match(core.links, /rel="next" href="..\/b\/1.html".*Next unit: two.*href="..\/a\/2.html"/);
  assert.ok(core.isLast);
  assert.match(elective.links, /rel="prev" href="..\/a\/1.html".*rel="next" href="..\/index.html"/);
});
