// The history timeline's verdict and points, against a search of all permutations.

import assert from "node:assert/strict";
import { test } from "node:test";
import { bundle } from "../../src/tools/site/labs/bundle.mjs";
import { shape, toMarkup } from "../../src/web/timeline/shapes.js";

const load = (name) => import(`data:text/javascript,${encodeURIComponent(bundle(`src/web/timeline/${name}.ts`))}`);
const { knownAt, linearize } = await load("accesses");
const { drawOneCopy } = await load("one-copy");

let seed = 1;
const random = (limit) => (seed = (seed * 48_271) % 2_147_483_647) % limit;

function randomHistory() {
  const steps = Array.from({ length: 12 }, (_, at) => at + 1);
  const accesses = Array.from({ length: 6 }, (_, at) => {
    const [start, end] = [0, 1].map(() => steps.splice(random(steps.length), 1)[0]).sort((a, b) => a - b);
    const kind = ["read", "write", "cas"][random(3)];
    const outcome = ["ok", "ok", "failed", "unknown", kind === "cas" ? "mismatch" : "ok"][random(5)];
    return { client: `c${at}`, kind, key: String(random(2)), value: String(random(2)), expected: String(random(2)), start, end, outcome };
  });
  return accesses.sort((a, b) => a.start - b.start);
}

const isPossible = (left, values) =>
  !left.length ||
  left.some((next) => {
    const { kind, key, value, expected, outcome } = next;
    const rest = left.filter((other) => other !== next);
    if (rest.some(({ end }) => end !== null && end < next.start)) return false;
    const changesNothing = outcome === "mismatch" ? values[key] !== expected : outcome !== "ok" || (kind === "read" && values[key] === value);
    const stores = ["ok", "unknown"].includes(outcome) && (kind === "write" || (kind === "cas" && values[key] === expected));
    return (changesNothing && isPossible(rest, values)) || (stores && isPossible(rest, { ...values, [key]: value }));
  });

test("the points start inside their bars, with a cross exactly if the history is not linearizable", () => {
  const verdicts = new Set();
  for (let round = 0; round < 400; round += 1) {
    const recorded = randomHistory();
    const step = 4 + random(10);
    const known = knownAt(recorded, step);
    const { verdict, orders } = linearize(known, "0");
    const { points } = drawOneCopy({ recorded, known, orders, step, initial: "0", moved: new Map(), say: String }, { width: 200, height: 300 });
    verdicts.add(verdict);
    assert.equal(verdict, isPossible(known, { 0: "0", 1: "0" }) ? "linearizable" : "impossible", JSON.stringify(known));
    assert.equal(points.some(({ isWrong }) => isWrong), verdict === "impossible");
    assert.ok(points.every(({ left, x, right }) => left < x && x < right));
  }
  assert.equal(verdicts.size, 2);
});

test("a search that reaches its limit is undecided", () => {
  const writes = Array.from({ length: 30 }, (_, at) => ({ kind: "write", key: "x", value: String(at), start: at, end: 50 + at, outcome: "ok" }));
  assert.equal(linearize([...writes, { ...writes[0], kind: "read", start: 90, end: 91 }], "null").verdict, "undecided");
});

test("text stays text in markup", () => {
  assert.equal(toMarkup(shape("text", { id: '"' }, "<b>")), '<text id="&#34;">&#60;b&#62;</text>');
});
