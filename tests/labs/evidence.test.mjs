// A failure cites the steps and lines that bear on it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { readLab } from "../../src/tools/site/labs/content.mjs";
import { edited, firstFailure, grading, open, runTrial } from "./support.mjs";

// The lab, the mistake, the code on the first cited line, and what is said about it.
const CASES = [
  ["echo", "no retry", "if (response)", /its last step.*0 of 1\. No timer, RPC or sync/],
  ["echo", "a new key for each retry", "const key", /had already arrived/],
  ["broadcast", "no retry", "node.rpc", /No copy of this relay reaches n3/],
  ["commit", "a vote before sync", "prepare_ok", /appends \[1,prepared\].*the crash in step \d+ loses it/],
  ["paxos", "accepting below the promise", "accept_ok", /had already acted on/],
  ["paxos", "ignoring reported values", 'type: "accept"', /in reply to “prepare ballot=13”.*value=coffee” after.*value:tea/],
  ["election", "a vote cleared by a heartbeat", "{ votedFor = null", /had voted for n1 in term 1/],
  ["election", "a candidate's own vote not saved", "term += 1", /restarts with term = 0/],
  ["replication", "truncating without a conflict", "log.splice", /“append_entries term=1 .*removes entry 1/],
];

for (const [id, name, code, sentence] of CASES) {
  test(`${id}: the evidence points at ${name}`, async () => {
    const lab = readLab(id);
    const { edits, check } = (await import(`./wrong/${id}.mjs`)).default.find(({ mistake }) => mistake === name);
    const program = edited(lab.reference, edits);
    const failure = await firstFailure(lab, program, lab.checks.filter((it) => it.id === check));
    const [{ step, line, text }] = failure.outcome.evidence;
    assert.ok(program.split("\n")[line - 1].includes(code), text);
    assert.match(text, sentence);
    assert.ok(failure.outcome.text.includes(text));
    const { outcome } = await runTrial(grading(id, program, "zh"), failure);
    assert.ok(outcome.text.includes(`第 ${step} 步，第 ${line} 行`));
  });
}

test("a program error after a violation is still told", async () => {
  const program = 'node.on("echo", (request) => {\nnode.reply(request, { type: "wrong" });\nsetTimeout(() => missing(), 50); });';
  const { outcome } = await firstFailure(readLab("echo"), program, [{ script: "scenario lab/echo\nc1 echo echo=a\nwait 200ms", seeds: [1] }]);
  assert.equal(outcome.property, "Valid responses");
  const error = /n1 halts at line 3: uncaught ReferenceError/;
  assert.match(outcome.text, error);
  const run = open(outcome.link);
  run.seek(outcome.evidence.at(-1).step);
  assert.match(JSON.parse(run.sentence("en")).text, error);
});
