// The picture of cards, in the built site or the folder that PAGE names.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { scriptWithProgram } from "../../src/web/embed/script-program.js";
import { withoutTypes } from "../../src/tools/site/labs/content.mjs";

const { Cluster } = await import(pathToFileURL(resolve(process.env.PAGE ?? "dist", "embed/cluster.js")));

const program = (name) => withoutTypes(readFileSync(`src/tools/lab/lessons/programs/${name}.js`, "utf8"));
const texts = ({ shape }) => shape.text ?? (shape.items ?? []).flatMap(texts);

async function open(context, source, lines, lang = "en") {
  const script = ["scenario lab/playground", "nodes 3", "clients 2", "set network.latency_us_min = 10ms", "set network.jitter_us_mean = 0", ...lines];
  const run = await Cluster.open({ file: scriptWithProgram(script.join("\n"), source), lang });
  context.after(() => run.close());
  return run;
}

async function words(run, condition) {
  assert.notEqual(await run.until(condition), undefined);
  const { layers } = JSON.parse(await run.draw({ picture: "stage", width: 790, height: 520 }));
  return layers.flatMap(({ items }) => items.flatMap(texts)).join("|");
}

const race = (fault, readMs) => ["at 10ms: c1 write key=x value=tea", `at 100ms: ${fault}`, "at 110ms: c1 write key=x value=milk", `at ${readMs}ms: c2 read key=x`];

for (const [name, store, lines, expected] of [
  ["a read that misses a finished write is stale", "eventual", race("partition n2", 200), /c2 ✗ stale\|result: tea.*✗ was inconsistent\|✓ available/],
  ["a read that overlaps the write is not", "eventual", race("partition n2", 115), /result: tea.*✓ consistent/],
  ["a key's initial value is not stale", "eventual", ["at 10ms: c2 read key=x"], /result: 0.*✓ consistent/],
  ["a timeout at a running node breaks availability", "quorum", race("partition n2", 200), /c2 gave up.*✓ consistent\|✗ was unavailable/],
  ["a crashed node owes no response", "quorum", race("crash n2", 200), /c2 gave up.*✓ available/],
]) {
  test(name, async (context) => assert.match(await words(await open(context, program(store), lines), "c2.ended = 1"), expected));
}

test("cards and pills use the program's labels", async (context) => {
  const shown = await words(await open(context, program("quorum"), race("heal", 200), "zh"), "sends store");
  assert.match(shown, /复制\|tea v1/);
  assert.doesNotMatch(shown.replaceAll("tea", ""), /[a-z]{2}/);
});

test("cards remain when every node is down", async (context) => {
  assert.match(await words(await open(context, program("audit"), ["at 10ms: crash all"]), "time >= 10ms and no node is up"), /n3\|crashed\|has\|saved/);
});

test("a crashed node shows what its disk holds, and nothing from its memory", async (context) => {
  const crashed = async (store) => words(await open(context, program(store), ["at 10ms: c1 write key=x value=tea", "at 100ms: crash all"]), "time >= 100ms and no node is up");
  assert.match(await crashed("quorum"), /n3\|crashed\|x: tea v1/);
  assert.doesNotMatch(await crashed("eventual"), /x: tea/);
});

test("the headline tells equal values of different keys apart", async (context) => {
  const lines = ["at 5ms: partition n2", "at 10ms: c1 write key=x value=1", "c2 write key=y value=1"];
  assert.match(await words(await open(context, program("eventual"), lines), "answers >= 2"), /x=1; n2 has y=1/);
});

test("a value that does not suit its shape is still drawn", async (context) => {
  const source = 'node.show(() => ({ a: "word", b: 7, c: ["n9"] }), { cards: { a: "number", b: "tally", c: "channels" }, about: { kind: "counter", field: "z" } });';
  assert.match(await words(await open(context, source, ["at 10ms: crash n3"]), "time >= 10ms"), /word/);
});

test("an invalid figure halts the node with the valid choices", async (context) => {
  const run = await open(context, 'node.show(() => ({}), { cards: { a: "pie" } });', []);
  await run.until("violated");
  assert.match(JSON.stringify(run.state()), /pie.*number.*tiles/);
});
