// The space-time picture, in the built site or the folder that PAGE names.

import assert from "node:assert/strict";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { scriptWithProgram } from "../../src/web/embed/script-program.js";
import { perform } from "../../src/web/lesson/solution.js";

const { Cluster } = await import(pathToFileURL(resolve(process.env.PAGE ?? "dist", "embed/cluster.js")));

const SCRIPT = `scenario lab/playground
nodes 2
clients 0
set network.latency_us_min = 50ms
set network.jitter_us_mean = 0`;

// Its timestamps run backward. Both nodes save while the money is in flight.
const PROGRAM = `
const events = [];
let saved;
if (node.id === "n1") setTimeout(() => { events.push({ name: "A", stamp: 9 }); node.send("n2", { type: "money", amount: 7 }); }, 10);
else for (const [name, ms] of [["X", 20], ["Y", 150]]) setTimeout(() => events.push({ name, stamp: 1 }), ms);
setTimeout(() => (saved = 100), 40);
node.on("money", () => {});
node.show(() => ({ events, saved }), { spacetime: { cut: "saved" }, carries: ["amount"] });`;

async function open(context, program) {
  const run = await Cluster.open({ file: scriptWithProgram(SCRIPT, program) });
  context.after(() => run.close());
  return run;
}

const flat = (item) => [item, ...(item.shape.items ?? []).flatMap(flat)];
const drawn = async (run, more) => JSON.parse(await run.draw({ picture: "stage", width: 375, height: 390, ...more })).layers.flatMap(({ items }) => items.flatMap(flat));
const words = async (run, more) => (await drawn(run, more)).flatMap(({ shape }) => shape.text ?? []).join("|");

for (const [actions, relation, sum] of [
  [[], /A happens before Y/, /100 \+ 100 \+ 7 = 207/],
  [["pause n2", "resume n2"], /A happens before Y/, /= 207/],
  [["drop money n1 n2"], /No chain links A and Y/, /100 \+ 100 = 200/],
  [["isolate n2"], /No chain links A and Y/, /= 200/],
  [["hold money n1 n2"], /No chain links A and Y/, /= 207/],
]) {
  test(`causality and the cut follow the real messages: ${actions.join(", ") || "no fault"}`, async (context) => {
    const run = await open(context, PROGRAM);
    await run.until("sends money");
    assert.equal((await drawn(run)).filter(({ target }) => target?.selection.Message !== undefined).length, 1);
    for (const action of actions) await perform(run, action);
    await run.until("time >= 150ms");
    assert.match(await words(run, { pointed: ["A", "Y"] }), relation);
    assert.match(await words(run), sum);
  });
}

test("the reader's pick replaces the lesson's, and shows nothing after the cursor", async (context) => {
  const run = await open(context, PROGRAM);
  await run.until("time >= 150ms");
  const event = (await drawn(run)).find(({ target }) => target?.label.startsWith("Event A")).target.selection.Step;
  assert.match(await words(run, { event, pointed: ["Y"] }), /A's past\|none\|concurrent\|X\|A's future\|Y/);
  await run.back();
  assert.match(await words(run, { event }), /A's future\|none/);
});

test("malformed events are text, and a long run stays bounded", async (context) => {
  const run = await open(context, `
    const events = ["<b>", { stamp: 1.5 }];
    setInterval(() => events.push({ name: "long name", stamp: Array(9).fill(1e15) }, null), 1);
    node.show(() => ({ events }), { spacetime: { ms: 4e9 } });`);
  await run.seek(2);
  assert.match(await words(run), /<b>\|1\.5/);
  await run.step(300);
  assert.equal((await drawn(run)).filter((item) => item.class === "event").length, 200);
});
