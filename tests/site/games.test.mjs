// Each false claim of a game fails its check (docs/guides/GAMES.md).

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { checkGame } from "../../src/tools/site/package/figures/game.mjs";
import { isInTier } from "../tier.mjs";

const [, EXAMPLE] = /```lamp\n(.*?)```/s.exec(readFileSync("docs/guides/GAMES.md", "utf8"));
const skip = !isInTier("commit");

async function check(script) {
  const { Cluster } = await import(pathToFileURL(resolve(process.env.PAGE ?? "dist", "embed/cluster.js")));
  const run = await Cluster.open({ file: script, carrier: "thread" });
  try {
    return await checkGame(run, script);
  } finally {
    run.close();
  }
}

test("the guide's decision harms in one run of one choice", { skip }, async () => {
  assert.deepEqual((await check(EXAMPLE)).map(({ mood }) => mood), ["good", "bad", "good", "good"]);
});

const MISTAKES = [
  ["runs that differ", "cut n2 and n3\n", "", /n3 can tell the runs apart\. Its input \d+ is `bank A: inquire .*`.* but `.*timer`/],
  ["a choice that nothing checks", /^if .*heuristic.*\n/m, "", /Nothing checks that n3 does “Abort”/],
  ["a node that does something else", "n3 rollback prepared", "n3 commit prepared", /`expect n3\.heuristic = aborted` fails/],
  ["another node that breaks a rule", "clients 1\n", "clients 1\nbreak vote_before_prepare_is_durable\n", /bank A also breaks a rule/],
  ["a harm that is none", 'outcome good "No harm"', 'outcome bad "No harm"', /has no violation, no hazard/],
  ["no harm at all", 'outcome bad "30 is gone"', 'outcome "30 is gone"', /No choice has a `bad` outcome|must be `bad`/],
  ["a misspelled option", "is told:", "is tolled:", /Did you mean `told`/],
];

for (const [mistake, right, wrong, error] of MISTAKES) {
  test(`${mistake} fails the check`, { skip }, () => assert.rejects(check(EXAMPLE.replace(right, wrong)), error));
}
