// @ts-check
// A reference solution may set a slider only to a value that a reader can choose.

import assert from "node:assert/strict";
import { test } from "node:test";
import { resolveAction } from "../../src/web/lesson/solution.js";
import { interventionsOf } from "../../src/web/embed/actions.js";

const stage = { headline: "", parties: [], cuts: [], quorums: [], messages: [], now_us: 0 };
const slider = { label: "Load", unit: "/s", verb: "rate", nodes: [0, 2], min: 10, max: 50, step: 5, value: 20 };

await test("setting a slider sends its operation to each of its nodes", () => {
  const interventions = interventionsOf(resolveAction("set rate 35", stage, [slider]), stage);
  assert.deepEqual(interventions, [0, 2].map((node) => ({ operation: { node, operation: "rate 35" } })));
});

await test("a value that the slider cannot take is refused", () => {
  for (const value of [5, 33, 55]) assert.throws(() => resolveAction(`set rate ${String(value)}`, stage, [slider]), /from 10 to 50 in steps of 5/);
  assert.throws(() => resolveAction("set rate 20", stage, [slider]), /already/);
  assert.throws(() => resolveAction("set slow 20", stage, [slider]), /sliders: rate/);
  assert.throws(() => resolveAction("set rate 35", stage, [{ ...slider, nodes: [] }]), /running/);
});
