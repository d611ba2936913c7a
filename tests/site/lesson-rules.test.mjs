// The rules of the lesson build that need an engine. `PAGE=target/dev-page` selects another build.

import assert from "node:assert/strict";
import { test } from "node:test";
import { checkNumerals, fillQuotes } from "../../src/tools/site/lessons/lesson-numbers.mjs";
import { play } from "../../src/tools/site/lessons/lesson-play.mjs";
import { readLesson } from "../../src/tools/site/lessons/lesson-text.mjs";
import { isInTier } from "../tier.mjs";

const { Cluster } = await import(new URL(`../../${process.env.PAGE || "dist"}/embed/cluster.js`, import.meta.url));

const needs = (...families) => ({ skip: !isInTier(...families) && "runs in another tier" });

const lessonOf = (scenario, lines) => readLesson("a.en.md", ["---", "title: T", "summary: S", `scenario: ${scenario}`, "minutes: 1", "source: S", "---", ...lines].join("\n"));

async function played(scenario, ...lines) {
  const lesson = lessonOf(scenario, lines);
  await play(lesson, Cluster);
  return lesson.parts.at(-1).found;
}

test("a change of run must be announced, and must keep the cast", needs("raft", "queue"), async () => {
  const after = (...lines) => played("raft/calm", "@at step 20", ...lines, "@at step 10");
  await assert.rejects(after("@scenario raft/calm seed=2"), /a.en.md:10: Unannounced change of run/);
  await assert.rejects(after(), /Unannounced rewind/);
  await assert.rejects(after("@scenario raft/calm nodes=4 | Smaller."), /The cast changes/);
  await assert.rejects(played("queue/acks-1", "@beside raft/calm nodes=5 | A | B", "@at start"), /The cast changes/);
  assert.ok((await after("@scenario raft/calm seed=2 | Another seed.")).isChange);
});

test("a second run is at the time of the first, and has its own claims", needs("queue"), async () => {
  const lines = ["@beside queue/acks-all | A | B", "@at until cluster.lost = 1", "@claim beside n2 leads and cluster.committed = 0"];
  assert.ok((await played("queue/acks-1", ...lines, "@at beside until cluster.committed = 1")).beside.leads);
  await assert.rejects(played("queue/acks-1", ...lines, "@claim beside cluster.lost = 1"), /of queue\/acks-all, this condition does not hold/);
});

test("a challenge fails the build if a slider or a setting wins at its end, or its solution is not allowed", needs("raft", "balancing"), async () => {
  const challenge = (...lines) => played("balancing/round-robin", "@challenge 1", "Task.", "@never time > 1s | Soon.", ...lines);
  const load = ["@goal n1.rate >= 80 | Busy.", "@do now | set rate 80"];
  await assert.rejects(challenge(...load), /declares its controls/);
  await assert.rejects(challenge(...load, "@allow slow"), /@allow forbids/);
  await assert.rejects(challenge(...load, "@allow rate"), /solves this: set rate 90$/);
  const size = ["@challenge 1", "Task.", "@goal cluster.running >= 4 | Large.", "@allow settings", "@setting nodes = 3 (3..5) | Nodes", "@set nodes = 4"];
  await assert.rejects(played("raft/calm", ...size), /solves this: nodes = 5$/);
});

test("a step can name a message only while it is in flight", needs("raft"), async () => {
  const step = (message) => played("raft/first-election", "@at until sends RequestVote", `@message ${message}`);
  assert.equal((await step("RequestVote n1 n3")).featured, (await step("RequestVote n1 n2")).featured + 1);
  await assert.rejects(step("RequestVote n2 n1"), /In flight: RequestVote n1 n2/);
});

test("playback toward a step cannot start after it", needs("raft"), async () => {
  const step = (from) => played("raft/first-election", "@at step 12", `@from ${from}`);
  assert.equal((await step("step 9")).fromStep, 9);
  for (const wrong of ["step 13", "soon"]) await assert.rejects(step(wrong), /N at most 12/);
});

test("a step's numbers come from its run, or are checked against it", needs("raft"), async () => {
  async function textOf(...lines) {
    const lesson = lessonOf("raft/first-election", ["@at until n1 leads", ...lines]);
    await play(lesson, Cluster);
    for (const part of lesson.parts) Object.assign(part, part.found);
    checkNumerals(lesson);
    fillQuotes(lesson);
    return lesson.parts[1].text;
  }
  assert.equal(await textOf("Term {n1.term}, {三 = n1.voters}, {1 = picture}, {setup.options.heartbeat_interval_us} ms."), "Term 1, 三, 1, 50 ms.");
  assert.equal(await textOf("n1 leads term 1.", "@claim n1.term = 1"), "n1 leads term 1.");
  await assert.rejects(textOf("n1 leads term 2.", "@claim n1.term = 1"), /a.en.md:9: Nothing checks the number 2/);
  await assert.rejects(textOf("{Four = n1.voters} vote."), /is false: the run has 3/);
  await assert.rejects(textOf("{99 = picture} keys."), /is false/);
  await assert.rejects(textOf("{n1.trem}"), /has no value/);
});
