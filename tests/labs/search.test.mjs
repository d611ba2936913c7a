// The adversarial search, without the scripted checks.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { labIds, readLab } from "../../src/tools/site/labs/content.mjs";
import { edited, grading, open, runCheck, runTrial, sweepsOf } from "./support.mjs";

const searchOf = (id) => readLab(id).checks.at(-1);

// Faults at fixed times expose none of these.
for (const file of readdirSync("tests/field/labs").filter((name) => name.endsWith(".js"))) {
  test(`the search finds ${file}, and its shrunk run fails again and passes with the reference`, async () => {
    const id = labIds().find((it) => file.startsWith(`${it}-`));
    const wrong = grading(id, readFileSync(`tests/field/labs/${file}`, "utf8"));
    const result = await runCheck(wrong, searchOf(id));
    const { status, link, property, is_error } = result.outcome;
    assert.deepEqual([status, is_error], ["failed", false]);
    const run = open(link);
    assert.equal(JSON.parse(run.verdicts("en")).verdicts[0].property, property);
    run.free();
    assert.equal((await runTrial(wrong, result)).outcome.link, link);
    assert.equal((await runTrial(grading(id, readLab(id).reference), result)).outcome.status, "passed");
  });
}

const shortSearch = async (id, program = readLab(id).reference) => (await runCheck(grading(id, program), { ...searchOf(id), steps: 8_000 })).outcome;

test("a pass counts the faults, and a lab gets only those that its task announces", async () => {
  const unused = async (id) => Object.entries((await shortSearch(id)).tally.counts).filter(([name, count]) => !count && name !== "cut_short").map(([name]) => name);
  assert.deepEqual(await unused("commit"), []);
  assert.deepEqual(await unused("echo"), ["crash_points", "crashes", "late_deliveries", "schedules"]);
  assert.deepEqual(await unused("snapshot"), ["crash_points", "crashes", "dropped", "duplicated", "late_deliveries", "orders", "partitions", "schedules"]);
});

test("the sweeps do not depend on the budget, or on the names of the messages", async () => {
  const lab = readLab("election");
  const sweep = async (program) => (await runCheck(grading(lab.id, program), sweepsOf(lab))).outcome.tally.counts;
  const counts = await sweep(lab.reference);
  assert.equal(counts.schedules, 4);
  assert.deepEqual(await sweep(lab.reference.replaceAll("request_vote", "a").replaceAll('"heartbeat', '"b')), counts);
});

test("sweeps in which no strike took effect do not pass", async () => {
  const lab = readLab("election");
  const { grade, ...rest } = grading(lab.id, lab.reference);
  function withoutStrikes(call, lang) {
    const outcome = grade(call, lang);
    Object.assign(outcome.tally.counts, { crash_points: 0, late_deliveries: 0 });
    return outcome;
  }
  assert.equal((await runCheck({ ...rest, grade: withoutStrikes }, sweepsOf(lab))).outcome.status, "inconclusive");
});

test("the messages per operation are those between nodes", async () => {
  // Two phases, each with a request to two peers and their responses.
  assert.equal(Math.round((await shortSearch("register")).tally.messages_per_operation), 8);
  assert.equal((await shortSearch("unique-ids")).tally.messages_per_operation, 0);
});

test("a program that refuses every cas does not pass", async () => {
  const program = edited(readLab("replication").reference, [['node.on("cas", serve)', 'node.on("cas", (it) => node.reply(it, { type: "error", code: 11 }))']]);
  assert.deepEqual(await shortSearch("replication", program), { status: "inconclusive", text: "No “cas” request succeeded in any run.", link: null });
});
