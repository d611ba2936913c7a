// The rules that the lesson build applies to a whole course.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { firstSeed } from "../../src/web/lesson/variant.js";
import { trivialStrategies } from "../../src/tools/site/lessons/lesson-challenges.mjs";
import { resolveParts } from "../../src/tools/site/lessons/lesson-parts.mjs";
import { guessable, misusedTerm, tooManyChanges, untaught } from "../../src/tools/site/lessons/lesson-course.mjs";
import { readClassification, readHistory, strongestModel } from "../../src/tools/site/lessons/lesson-history.mjs";
import { readGlossary, readLesson, readScenario } from "../../src/tools/site/lessons/lesson-text.mjs";
import { play } from "../../src/tools/site/lessons/lesson-play.mjs";

const prediction = (right, longest) => [0, 1, 2].map((at) => ({ isRight: at === right, answer: at === longest ? "a long answer" : "short" }));

test("predictions that can be guessed by position or length are reported", () => {
  assert.deepEqual(guessable([0, 1, 2, 0, 1, 2].map((right) => prediction(right, 0))), []);
  assert.deepEqual(guessable([1, 1, 1, 0, 2, 2].map((right) => prediction(right, 0))), ["option 2 is right in 3 of 6 predictions"]);
  assert.deepEqual(guessable([0, 1, 2, 0, 1, 2].map((right) => prediction(right, right))), ["the longest option is right in 6 of 6 predictions"]);
  const byRank = (rank) => [0, 1, 2, 0, 1, 2].map((right) => [0, 1, 2].map((at) => ({ isRight: at === right, answer: "x".repeat((at - right + rank + 3) % 3) })));
  assert.deepEqual(guessable(byRank(0)), ["the shortest option is right in 6 of 6 predictions"]);
  assert.deepEqual(guessable(byRank(1)), ["an option of middle length is right in 6 of 6 predictions"]);
});

test("a step keeps room for the parts that are added before the next full list", () => {
  assert.deepEqual(resolveParts([undefined, ["none"], ["+votes"], undefined, ["log"], ["+disk"]]), [
    undefined,
    { shown: [], reserved: ["votes"] },
    { shown: ["votes"], reserved: [] },
    { shown: ["votes"], reserved: [] },
    { shown: ["log"], reserved: ["disk"] },
    { shown: ["log", "disk"], reserved: [] },
  ]);
});

test("another course's term is borrowed only by naming that course", () => {
  const glossary = new Map([["ttl", { course: "locks" }], ["node", {}]]);
  assert.match(misusedTerm({ id: "ttl" }, "cache", glossary), /belongs to the course locks/);
  for (const use of [{ id: "ttl", from: "locks" }, { id: "node" }]) assert.equal(misusedTerm(use, "cache", glossary), undefined);
});

test("a listed term must be in the glossary and in the text", () => {
  const glossary = readGlossary("g.md", "## virtual node {#virtual-node}\nA position.\n@aliases vnode, token\n");
  assert.deepEqual(glossary.get("virtual-node"), { name: "virtual node", aliases: ["vnode", "token"], text: "A position." });
  const parts = [{ is: "prose", text: "Each Virtual\nnode, or vnode, has a quorum." }];
  assert.deepEqual(untaught(["virtual node", "vnode", "token", "quorum"], parts, glossary.values()), [
    'no lesson uses "token"',
    '"quorum" is not a name or alias in the English glossary',
  ]);
});

test("the trivial strategies include crashing any set of five nodes", () => {
  const all = trivialStrategies(["n1", "n2", "n3", "n4", "n5"], ["c1"]).map((actions) => actions.join(", "));
  assert.equal(all.filter((text) => /^(crash n\d(, )?)+$/.test(text)).length, 31);
  for (const text of ["crash n3, crash n4, crash n5", "isolate c1", "partition n1 n4", "crash n2, wipe n2, restart n2"]) assert.ok(all.includes(text), text);
});

test("a lesson's scenario can be a script, whose failed expectation fails the build", async () => {
  const [file, name] = ["docs/scripts/lesson.en.md", "paxos-late-accept.lamp"];
  const lesson = readLesson(file, `---\ntitle: T\nsummary: S\nscenario: raft/calm\nminutes: 1\nsource: S\n---\n@scenario ${name}\n@at start\nText.\n`);
  const opened = [];
  const cluster = {
    state: () => ({ place: { step: 5 } }),
    notices: async () => ["Line 9: it fails."],
    close() {},
  };
  await assert.rejects(play(lesson, { open: async (source) => (opened.push(source), cluster) }), { message: `${file}:8: ${name}: Line 9: it fails.` });
  assert.match(opened[1].file, /^protocol paxos$/m);
  assert.throws(() => readScenario(file, 3, `${name} seed=2`), /in the header/);
  assert.throws(() => readScenario(file, 3, "missing.lamp"), /does not exist/);
});

test("at most a fifth of the transitions change the run, and a challenge's run is not one", () => {
  const lesson = (letters) => [...letters].map((letter) => ({ is: { p: "place", s: "scenario", c: "challenge" }[letter] }));
  assert.deepEqual(tooManyChanges(["spppsc", "ppspp"].map(lesson)), []);
  assert.match(tooManyChanges(["ppp", "ppsp"].map(lesson))[0], /^1 of 4 transitions/);
});

test("a history is classified by its strongest model", () => {
  const twoWrites = ["c1: write x 1 0-1", "c2: write x 2 0-1"];
  for (const [model, ...rows] of [
    ["linearizable", "c1: write x 1 0-9", "c2: read x 0 1-2, read x 1 3-4"],
    ["sequential", "c1: write x 1 0-9", "c2: read x 1 1-2", "c3: read x 0 3-4"],
    ["causal", ...twoWrites, "c3: read x 1 2-3, read x 2 4-5", "c4: read x 2 2-3, read x 1 4-5"],
    ["causal", "c1: write x 1 0-1, read y 0 2-3", "c2: write y 1 0-1, read x 0 2-3"],
    ["none", "c1: write x 1 0-1", "c2: read x 1 2-3, write y 1 4-5", "c3: read y 1 6-7, read x 0 8-9"],
    ["none", "c1: read x 1 0-1, write x 1 2-3"],
  ]) {
    assert.equal(strongestModel(readHistory(rows)), model, rows.join("; "));
  }
  assert.throws(() => readClassification("causal", "Why.", twoWrites, "en"), /is "linearizable", not "causal"/);
});

test("a student's seeds are those that the command line accepts", () => {
  for (const [student, seed] of JSON.parse(readFileSync("tests/fixtures/variant-seeds.json", "utf8"))) assert.equal(firstSeed(student), seed, student);
  assert.equal(firstSeed("'００42 "), firstSeed("42"));
});
