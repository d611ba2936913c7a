// Challenges on a script with a program, in the built site or the folder that PAGE names.

import assert from "node:assert/strict";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { scriptWithProgram } from "../../src/web/embed/script-program.js";
import { goTo, perform } from "../../src/web/lesson/solution.js";
import { bundle } from "../../src/tools/site/labs/bundle.mjs";
import { play } from "../../src/tools/site/lessons/lesson-play.mjs";
import { challengesText } from "../../src/tools/site/lessons/lesson-sheet.mjs";
import { readLesson } from "../../src/tools/site/lessons/lesson-text.mjs";
import { importText } from "./support.mjs";

const { Cluster } = await import(pathToFileURL(resolve(process.env.PAGE ?? "dist", "embed/cluster.js")));
const { gradeRun } = await importText(bundle("src/web/lesson/grade.ts", { platform: "node" }));

const PROGRAM = `
const seen = [];
node.on("write", (request) => {
  const { value } = request.body;
  seen.push(value);
  node.send("n2", { type: "copy", value });
  node.reply(request, { type: "write_ok" });
});
node.on("copy", ({ body }) => seen.push(body.value));
node.on("read", (request) => node.reply(request, { type: "read_ok", value: seen.at(-1) ?? null }));
node.show(() => ({ seen, last: { x: { version: seen.length } } }));`;

// The last line is an intervention, which a reader's fault would discard.
const SCRIPT = `scenario lab/playground
nodes 2
clients 2
at 10ms: c1 write value=tea
at 100ms: c1 write value=milk
at 200ms: c1 read
c2 read`;

const LESSON = `---
title: Copies
summary: A stale read.
scenario: lab/playground
minutes: 1
source: none
---

@at start
Two copies.

@challenge 1
Cause a stale read.
@goal c2 got value = tea and n1 shows seen has milk | c2 reads the old value.
@allow partition
@hint Wait for the first copy.
@do until n2 shows seen has tea | isolate n2
`;

async function build(script) {
  const en = readLesson("copies.en.md", LESSON);
  en.head.scenario = { id: "copies.lamp", script: scriptWithProgram(script, PROGRAM), setup: {} };
  await play(en, Cluster);
  for (const part of en.parts) Object.assign(part, part.found);
  return JSON.parse(challengesText([{ lessons: [{ course: "foundations", slug: "copies", texts: { en } }] }]))[0];
}

const challenge = await build(SCRIPT);
const file = JSON.stringify(challenge.file);
const graded = async (link) => (await gradeRun(Cluster, challenge, { link }, "en")).join(": ");

async function attempt(text, ...actions) {
  const run = await Cluster.open({ file: text });
  await goTo(run, { condition: "n2 shows seen has tea" });
  for (const action of actions) await perform(run, action);
  const link = await run.link();
  run.close();
  return graded(link);
}

test("a script's requests survive the reader's fault", async () => {
  assert.match(await graded(challenge.key), /^solved/);
  assert.match(await attempt(file, "isolate n2"), /^solved/);
});

test("only an allowed solution of the same program and setup passes", async () => {
  assert.match(await attempt(file), /^not solved.*does not reach/);
  assert.match(await attempt(file, "pause n1", "resume n1", "isolate n2"), /^not solved.*does not allow/);
  assert.match(await attempt(file.replace("at(-1)", "at(0)"), "isolate n2"), /^not solved.*another program/);
  assert.match(await attempt(file.replace("200000", "190000"), "isolate n2"), /^not solved.*another program/);
  assert.match(await graded(challenge.key.slice(0, 40)), /^unreadable/);
});

test("a challenge's script cannot act on a message", () => assert.rejects(build(SCRIPT.replace("at 10ms", "drop copy\n$&")), /cannot act on a message/));

test("conditions read what nodes show and what clients got", async (context) => {
  const run = await Cluster.open({ file });
  context.after(() => run.close());
  assert.equal(await run.holds("c1 got value != tea"), false);
  await run.until("answers = 4");
  const claims = {
    'every node shows seen = "[tea, milk]"': true,
    "2 nodes show last.x.version >= 2": true,
    "n1 shows seen.0 = tea and n1 shows seen.length = 2 and n1 shows last has x": true,
    "n1 shows seen = n2 shows seen and n1 shows seen has c2 got value": true,
    "c1 got value != c2 got value": false,
    "n1 shows missing != 1 or n1 shows seen.2 != 1 or c1 got value > 0": false,
  };
  for (const [claim, holds] of Object.entries(claims)) assert.equal(await run.holds(claim), holds, claim);
  for (const claim of ["n1 shows", "n1 shows seen", "n1 shows seen > tea", "c1 shows seen = 1"]) await assert.rejects(run.holds(claim), Error, claim);
});
