// Bad programs, the interpreter's isolation, and what the instrumentation must not change.

import assert from "node:assert/strict";
import { test } from "node:test";
import { labIds, readLab } from "../../src/tools/site/labs/content.mjs";
import { edited, engine, firstFailure, grading, interpreter, open, runTrial, sample } from "./support.mjs";
import wrongRegisters from "./wrong/register.mjs";

const echo = readLab("echo");
const onEcho = (body) => `node.on("echo", async (request) => {\n${body}\n});`;
const sentenceAt = (run, step) => (run.seek(step), JSON.parse(run.sentence("en")).text);
/** What n1 logs when it starts. */
const logged = (program) => sentenceAt(sample("none", program), 1).replace(/^n1 starts.*?“(.*)”$/, "$1");

for (const [name, program, expected] of [
  ["a syntax error", "let a;\nlet = = 1;", /n1 halts at line 2: the program has a syntax error/],
  ["a syntax error of strict mode", "\nwith (Math) {}", /line 2: the program has a syntax error/],
  ["an exception", onEcho("request.a.b;"), /n2 halts at line 2: uncaught TypeError/],
  ["an exception after an await", onEcho("await node.sleep(5);\nthrow new Error('late');"), /line 3: uncaught Error: late/],
  ["an exception in a call that nothing awaits", onEcho("(async () => {\nmissing();\n})();"), /line 3: uncaught ReferenceError/],
  ["an exception in a callback of then", onEcho("node.sync().then(() => missing());"), /line 2: uncaught ReferenceError/],
  ["a misspelled method", onEcho("node.respond(request);"), /line 2: uncaught TypeError: not a function, in the call of respond/],
  ["an exception in show", "\nnode.show(() => missing);", /line 2: uncaught ReferenceError/],
  ["a missing handler", "// empty", /n2 halts: it has no handler for “echo”/],
  ["an unknown receiver", onEcho("node.send('n9', { type: 'a' });"), /line 2: invalid arguments. Expected node.send/],
  ["a rewrite without a list", onEcho("node.rewrite({});"), /line 2: invalid arguments. Expected node.rewrite/],
  ["an endless loop", onEcho("while (true) try { for (;;); } catch {}"), /n2 halts at line 2: the step does not end/],
  ["an endless await chain", onEcho("while (true) await null;"), /line 2: the step does not end/],
  ["a runaway regular expression", onEcho("/(a+)+b/.test('a'.repeat(60));"), /line 2: the step does not end/],
  ["runaway memory", onEcho("for (const all = []; ; ) all.push(new ArrayBuffer(1e6));"), /line 2: the program is out of memory/],
  ["deep recursion", "\nconst f = (n) => f(n + 1) + 1;\nf(0);", /line 2: the stack overflows/],
  ["deeply nested data", "let a = [];\nfor (let i = 0; i < 1e5; i++) a = [a];\nJSON.stringify(a);", /n1 halts.*: the stack overflows/],
  ["a flood in one step", onEcho("for (;;) node.send('n1', { type: 'a' });"), /line 2: one step produces more than/],
  ["a flood that doubles", onEcho("for (const peer of node.peers) node.send(peer, request.body);"), /line 2: it floods the network/],
  ["timers that double", "\nconst f = () => [setTimeout(f, 1), setTimeout(f, 1)];\nf();node.on('echo', f);", /line 2: more than 1,024 timers/],
  ["a huge message", onEcho("node.send('n1', { type: 'a', text: 'x'.repeat(1e6) });"), /more than 256 KB/],
  ["a replaced JSON.stringify", "JSON.stringify = () => 7;\nnode.append(1);", /its output cannot be read/],
]) {
  test(`${name} is reported, and the next program runs`, async () => {
    const { outcome } = await firstFailure(echo, program);
    assert.match(outcome.text, expected);
    assert.ok(outcome.is_error);
    assert.match(JSON.parse(open(outcome.link).verdicts("zh")).verdicts[0].explanation, /停止运行/);
    await engine.ready();
    assert.equal(logged(`console.log(${JSON.stringify(name)})`), name);
  });
}

test("a source above 64 KB is refused", () => {
  assert.throws(() => sample("none", `//${"é".repeat(32 * 1024)}`), /64 KB/);
});

test("a program sees nothing of its host", () => {
  const names = "fetch XMLHttpRequest WebSocket importScripts postMessage self window document localStorage indexedDB process require std os WeakRef";
  assert.equal(logged(`console.log("${names}".split(" ").filter((name) => Function("return this")()[name]), Date.now(), +new Date())`), "[] 0 0");
});

test("a program's text stays text in every export", () => {
  const run = sample("none", `const t = "<b>\\u001b\\ufdd0&"; node.show(() => ({ role: t, [t]: [t] })); node.send("n2", { type: t, t }); console.log(t);`);
  run.seek(4);
  for (const svg of [run.svg("en"), run.diagram(0, 10_000, "en"), run.story("svg", undefined, false, "en")]) {
    assert.ok(!["<b>", "\u001b", "\ufdd0"].some((text) => svg.includes(text)));
  }
  assert.match(run.svg("en"), /&lt;b/);
});

test("instrumentation keeps the meaning of a program", async () => {
  const program = `
    const out = []
    outer: for (let i = 0; i < 3; i++) for (const j of [0, 1]) if (j) continue outer; else if (i) out.push(i); else out.push("z")
    do out.push("d"); while (false)
    switch (2) { case 2: out.push(hoisted(...[1], 2,)); default: out.push("f") }
    function hoisted(a, b) { return(a, b) }
    class A { static { out.push(this.name) } async m(x) { var x; return x } *g() { yield 1 } }
    const pair = async (a) => ({ a }), fail = async () => { throw new Error("e") }, curried = (a) => async (b) => a + b
    ;(async () => {
      try { await fail() } catch ({ message }) { out.push(message) } finally { out.push(await new A().m(4)) }
      out.push((await pair(5)).a, await fail().catch(() => 6), (await Promise.allSettled([fail()]))[0].status, \`\${await curried(3)(4)}\`)
      console.log(out.join())
    })() // no line break`;
  assert.equal(logged(program), await new Promise((log) => new Function("console", program)({ log })));
});

test("an action names the line of its call, also after an await and a nested call", () => {
  const run = sample("none", `const body = () => {\nreturn { type: "a" };\n};\nnode.sync().then(async () => {\nawait 0;\nnode.send("n2", body());\n});`);
  assert.match(sentenceAt(run, 4), /sync completes. It sends a to n2 \(line 6\)/);
});

for (const [helper, call, line] of [
  ["function save() { node.append(1); return node.sync(); }", "other() && save()", 3],
  ["const tell = (body) => node.peers.forEach((peer) => node.send(peer, body))", "tell({ type: other() })", 3],
  ["const put = async (x) => { await 0; node.append(x); }, save = (x = 1) => put(x)", "save(); other()", 3],
  ["", "node.append(...[other()])", 3],
  ["function ping() { node.send('n2', { type: 'a' }); }", "ping()", 1],
  ["const save = (x = other()) => node.append(x)", "save()", 1],
  ["const save = () => node.append(1)", "queueMicrotask(save)", 1],
]) {
  test(`the action of ${call} names line ${line}`, () => {
    const sentence = sentenceAt(sample("none", `${helper}\nconst other = () => "a";\n${call}`), 1);
    assert.deepEqual([...new Set(sentence.match(/line \d+/g))], [`line ${line}`]);
  });
}

test("a rewrite replaces the records once it is synced", () => {
  for (const [sync, expected] of [["node.sync()", /“2,3,4”/], ["", /“1”/]]) {
    const run = sample("none", `console.log(node.records.join()); node.append(1); node.sync().then(() => { node.rewrite([2, 3]); node.append(4); ${sync} }); setInterval(() => {}, 50)`);
    assert.match(sentenceAt(run, 4), /replaces its records/);
    run.seek(20);
    run.act('{"crash":{"node":0}}');
    run.act('{"restart":{"node":0}}');
    assert.match(sentenceAt(run, 22), expected);
  }
});

test("a loop around a slow built-in function is stopped by time", (context) => {
  let ms = 0;
  context.mock.method(performance, "now", () => (ms += 4_000));
  assert.match(sentenceAt(sample("none", "const all = [];\nwhile (!all.includes(-1)) all.push(1);"), 1), /line 2: the step does not end/);
});

test("a headless program has the same actions, errors and watched fields", (context) => {
  const fields = ["role", "term", "log", "commit"];
  const essence = (text) => {
    const { actions, error } = JSON.parse(text);
    return [actions?.map(([, action]) => action), error?.kind];
  };
  const mistakes = ["request.a.b", "await 0\nnew Promise(() => typo)", "node.send('n9', {})", "for (;;) try { node.sync() } catch {}", "const f = async () => node.sync(); while (true) f()"];
  const programs = [...labIds().map((id) => [id, readLab(id).reference]), ...mistakes.map((body) => ["echo", onEcho(body)])];
  // The engine uses only the slots below this one.
  const TWIN = 100;
  const call = interpreter.call.bind(interpreter);
  for (const [id, program] of programs.filter(([, program]) => program)) {
    const { mock } = context.mock.method(interpreter, "call");
    const run = sample(id, `${program}\n// uncached`);
    run.seek(200);
    mock.restore();
    assert.ok(mock.calls.length, id);
    const views = {};
    for (const { arguments: [slot, text], result } of mock.calls.filter(({ result }) => result)) {
      if (JSON.parse(text).start) interpreter.load(TWIN + slot, program);
      const output = call(TWIN + slot, text.replace('"start":{', `$&"headless":${JSON.stringify(fields)},`));
      assert.deepEqual(essence(output), essence(result), program);
      views[slot] = JSON.parse(result).view?.filter(([name]) => fields.includes(name)) ?? views[slot];
      views[TWIN + slot] = JSON.parse(output).view ?? views[TWIN + slot];
      assert.deepEqual(views[TWIN + slot], views[slot], id);
    }
  }
});

test("a timeout names its RPC, and a string that looks like a number keeps its quotes", () => {
  const run = sample("none", `node.on("a", () => {});\nif (node.id === "n1") node.rpc("n2", { type: "a", n: 1, s: "1" });`);
  assert.equal(sentenceAt(run, 4), 'n2 receives “a n=1 s="1"” from n1.');
  assert.equal(sentenceAt(run, 5), "n1's a RPC to n2 times out (line 2).");
});

test("show takes sparse lists and values that JSON lacks", () => {
  const run = sample("none", "node.show(() => ({ a: [1, , 2], b: [NaN], c: undefined, d: 1n }));");
  assert.match(sentenceAt(run, 1), /a = \[1, null, 2\], b = \[null\], c = null, d = 1/);
});

test("show maps only the end of a long list, with the same result", (context) => {
  const { mock } = context.mock.method(interpreter, "call");
  sample("none", `let reads = 0;
    const log = Array.from({ length: 150 }, (_, i) => ({ get term() { reads++; return i; } }));
    node.show(() => ({ a: log.map((e) => e.term), reads, b: log.map((e) => e.term).slice() }));`).seek(1);
  const { a, b, reads } = Object.fromEntries(JSON.parse(mock.calls[0].result).view);
  assert.deepEqual([a, reads.value], [b, 100]);
});

test("a story tells the lost messages, and the write of a value that was read", async () => {
  const lab = readLab("register");
  const { edits, check } = wrongRegisters.find((it) => it.check === "write-back");
  const { outcome } = await firstFailure(lab, edited(lab.reference, edits), lab.checks.filter(({ id }) => id === check));
  assert.match(outcome.text, /write 1, outcome unknown\n.*read → 1\n.*read → null/);
  assert.match(open(outcome.link).story("mermaid", undefined, false, "en").replaceAll("<br/>", " "), /store from n1 to n\d is lost/);
});

test("a seek runs no program, and a branch equals a fresh run", () => {
  const { reference } = readLab("election");
  const crash = (run) => {
    run.seek(100);
    run.act('{"crash":{"node":0}}');
    run.seek(300);
    return run.digest();
  };
  const run = sample("election", reference);
  run.seek(2_000);
  const branched = crash(run);
  const before = interpreter.calls;
  for (const step of [5, 250, 101, 0, 300]) {
    run.seek(step);
    run.figure("en");
  }
  assert.equal(interpreter.calls, before);
  // The comment gives the program a cache of its own.
  assert.equal(crash(sample("election", `// fresh\n${reference}`)), branched);
  assert.ok(interpreter.calls > before);
});

test("a shrunk failure is replayed against an edited program", async () => {
  const failure = await firstFailure(echo, echo.text.en.starter, echo.checks.slice(-1));
  assert.ok(failure.kept.moves.length <= 6, `${failure.kept.moves.length} events remain`);
  const shifted = failure.outcome.text.replace(/line (\d+)/g, (_, line) => `line ${Number(line) + 1}`);
  assert.equal((await runTrial(grading("echo", `\n${echo.text.en.starter}`), failure)).outcome.text, shifted);
  assert.equal((await runTrial(grading("echo", echo.reference), failure)).outcome.status, "passed");
});

test("a history that is too long to decide is inconclusive", async () => {
  const script = "scenario lab/echo\nworkload think_us_mean=1ms\nwait until c1.answered = 400 within 20s";
  const { outcome } = await firstFailure(echo, echo.reference.replace(", counts }", " }"), [{ script, seeds: [1] }]);
  assert.deepEqual([outcome.status, /undecided/.test(outcome.text)], ["inconclusive", true]);
});

test("faults that a reader injects give no false verdict on a reference", async () => {
  for (const id of ["unique-ids", "register", "commit", "paxos", "election", "replication", "kv", "saga"]) {
    const lab = readLab(id);
    const script = `scenario lab/${id}\nworkload\nchaos\nwait 2s\nchaos off\nheal\nrestart all\nresume all\nwait 1500ms`;
    assert.equal((await firstFailure(lab, lab.reference, [{ script, seeds: process.env.SOAK ? [...Array(50).keys()] : [1, 2] }]))?.outcome.text, undefined, id);
  }
});
