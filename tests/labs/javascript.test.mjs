// Ordinary JavaScript behaves as in Node.js, and common mistakes get a message that names them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { labIds, readLab } from "../../src/tools/site/labs/content.mjs";
import { engine, sample } from "./support.mjs";

// A program must not see it.
process.env.TZ = "Asia/Shanghai";

function play(program, workload = "none") {
  const run = sample(workload, program);
  run.seek(1);
  const logged = /“(.*)”$/.exec(JSON.parse(run.sentence("en")).text)?.[1];
  run.seek(40);
  const result = { logged, error: JSON.parse(run.verdicts("en")).verdicts[0]?.explanation ?? "", warnings: JSON.parse(run.warnings("en")).join() };
  run.free();
  return result;
}

const FAIL = "async function fail() { throw new Error('no'); }";

for (const code of [
  "(async () => { try { await fail(); } finally { await node.sync(); } })().catch(() => {})",
  "fail().finally(() => node.sleep(1)).catch(() => {})",
  "(async () => { try { await fail(); } finally { return 1; } })()",
  "Promise.race([node.sleep(1), new Promise((_, reject) => setTimeout(reject, 5))])",
  "new Promise((resolve, reject) => { resolve(); reject(1); })",
  "Promise.any([fail(), node.sleep(1)]); Promise.all([fail(), fail()]).catch(() => {})",
  "(async () => { try { for await (const x of [fail()]); } catch {} })()",
  "(async () => { try { for await (const x of (async function* () { yield fail(); })()); } catch {} })()",
  "(async () => { for (let i = 0; i < 21000; i++) await Promise.resolve(); })()",
  "class P extends Promise {} (async () => { try { await P.reject(1); } catch {} })()",
  "setTimeout(() => { const p = fail(); p.catch(() => {}); return Promise.resolve(p); }, 1)",
]) test(`handled: ${code}`, () => assert.equal(play(`${FAIL}\n${code}`).error, ""));

for (const code of [
  "new Promise((resolve) => resolve(typo))",
  "new Promise(async () => typo)",
  "new Promise((_, reject) => setTimeout(() => reject('late'), 1))",
  "Promise.reject(1)",
  "Promise.withResolvers().reject(1)",
  "Promise.all([fail()])",
  "Promise.resolve(fail())",
  "fail().finally(() => {})",
  "const p = fail(); p.catch(() => {}); p.then(() => {})",
  "[1].forEach(async ({ a: { b } }) => {})",
  "(async function* () { throw 1; })().next()",
  "queueMicrotask(() => typo)",
  "structuredClone({ fail })",
]) test(`unhandled: ${code}`, () => assert.match(play(`\n${FAIL} ${code}`).error, /line 2: uncaught/));

for (const [name, program] of Object.entries({
  "async functions": `
    class A { m() { return 1 } }
    class B extends A { x = 2
      async ["m"] /* ( */ (a, b = (3), // )
      )
      { return [super.m(), this.x, a, b, arguments.length] }
      static /* async */ async async(...all) { return all } }
    const o = { async f() {}, g: async function own(n) { return n ? own(n - 1) : 7 }, h: async x => async () => new Set([x]) }
    Promise.all([new B().m(4), B.async(5, 6), o.f(), o.g(2), o.h(1).then((f) => f())]).then((all) => console.log([all, o.g.length, o.h.name].join()))`,
  "the order of jobs": `
    const out = [], push = (x) => () => out.push(x);
    (async () => Promise.resolve())().then(push(1)); (async () => { await (async () => {})(); out.push(2) })(); queueMicrotask(push(3));
    Promise.all([Promise.resolve()]).then(push(4)).finally(push(5)).then(() => console.log(out.join()))`,
  structuredClone: `
    const a = { map: new Map([[1, new Set([2])]]), date: new Date(5), bytes: new Uint8Array([7]), list: [undefined, NaN], error: new TypeError("e") };
    a.self = a;
    const b = structuredClone(a);
    a.map.get(1).clear(); a.bytes[0] = 0;
    console.log([b.self === b, ...b.map.get(1), +b.date, b.bytes, b.list, b.error].join())`,
})) test(`as in Node.js: ${name}`, async () => assert.equal(play(program).logged, await new Promise((log) => new Function("console", program)({ log }))));

test("Date has the node's clock, in UTC", () => {
  assert.equal(play("console.log(new Date().toISOString(), Date(), new Date().getHours(), +new (new Date().constructor)())").logged, "1970-01-01T00:00:00.000Z Thu Jan 01 1970 00:00:00 GMT+0000 0 0");
  const days = ["1970, 0, 2", "'1970-01-02'", "'1970-01-02T00:00'", "'Jan 2, 1970'", "'1970-01-02 00:00:00'", "'1970-01-02T01:00+01:00'", "String(new Date(864e5))", "new Date(864e5).toJSON()"];
  assert.equal(play(`console.log(${days.map((day) => `new Date(${day}) / 864e5`)})`).logged, days.map(() => 1).join(" "));
});

test("console has its other methods, formats and cycles", () => {
  const program = "const c = console, a = new Set(); a.add(a); c.group(); c.table(a); c.assert(1); c.assert(0, 'x'); c.count('n'); c.time('t'); c.timeEnd('t'); c.log('%s=%d', 'a', 1, 2); c.groupEnd()";
  assert.equal(play(program).logged, '["[Circular]"] · console.assert ✕ x · n: 1 · t: 0 ms · a=1 2');
});

for (const [code, warning, error = /^$/] of [
  ["node.append(new Map([[1, 2]]))", "A Map"],
  ["node.send('n1', { type: 'a_ok', all: [new Set([1])] })", "A Set"],
  ["JSON.parse(JSON.stringify({ a: new Map() }))", "A Map"],
  ["node.append({ value: ask() })", "A Promise"],
  ["node.on('a', () => { await ask(); })", "await works only", /line 2.*async function/],
  ["async () => [].map((x) => f(await x))", "await works only", /async function/],
  ["for await (const x of []);", "await works only", /async function/],
  ["await (ask())", "await works only", /await/],
  ["let r; while (!r) r = node.rpc('n1', { type: 'a_ok' })", "Without await"],
  ["for (;;) node.sleep(1)", "node.sleep", /one step/],
  ["while (true) ask()", "The loop", /one step/],
  ["const idle = async () => {}; while (true) idle()", "The loop", /does not end/],
]) {
  test(`warning: ${code}`, () => {
    const program = `const ask = async () => await node.rpc("n1", { type: "a_ok" });\n${code}`;
    const result = play(program);
    assert.match(result.warnings, new RegExp(`^Line 2: ${warning}`));
    assert.match(result.error, error);
    assert.match(engine.grade({ warnings: { program } }, "zh")[0], /^第 2 行/);
  });
}

test("other code gets no warning", () => {
  for (const id of labIds().filter((id) => id !== "playground")) assert.equal(play(readLab(id).reference, id).warnings, "", id);
  for (const code of ["node.append([{}, '{}']); console.log(new Map())", "async () => { await ; }", "for (let i = 0; i < 2; i++) { const p = node.rpc('n1', { type: 'a_ok' }); if (p) p.then(() => {}); }"]) assert.equal(play(code).warnings, "", code);
});
