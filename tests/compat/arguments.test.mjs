// `Cluster` refuses a bad argument with a clear error and leaves its run unchanged. Lenient arguments that worked still do.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { PACKAGE } from "./project.mjs";

const { Cluster, EngineFault } = await import(pathToFileURL(join(PACKAGE, "package.js")));

const isError = (type, pattern) => (error) => {
  assert.ok(error instanceof type, `${error} is not a ${type.name}`);
  assert.match(error.message, pattern);
  return true;
};

const BAD_SOURCES = [
  ["paxos/calm", TypeError, /must be an object such as/],
  [null, TypeError, /not null/],
  [{ sead: 1 }, TypeError, /Unknown option "sead".*seed/],
  [{ protocol: "rafd" }, RangeError, /Unknown protocol "rafd".*raft/],
  [{ protocol: 1 }, TypeError, /protocol must be a string/],
  [{ scenario: "calm" }, RangeError, /names no protocol/],
  [{ scenario: "rafd/calm" }, RangeError, /Unknown protocol/],
  [{ scenario: 3 }, TypeError, /scenario must be/],
  [{ link: {} }, TypeError, /link must be/],
  [{ file: new Uint8Array(2) }, TypeError, /file must be.*Uint8Array/],
  ...[-1, 1.5, NaN, Infinity, 2n ** 64n, "", "seven"].map((seed) => [{ seed }, RangeError, /seed must be an integer from 0 to 18446744073709551615/]),
  [{ seed: true }, TypeError, /seed must be/],
  ...['{"nodes":3}', [3], new Map([["nodes", 3]])].map((settings) => [{ settings }, TypeError, /settings must be an object/]),
  [{ settings: { workload: null } }, TypeError, /"workload" must be/],
  [{ settings: { options: { pre_vote: false } } }, TypeError, /by its path/],
  ...[-1, 2.5, Infinity].map((nodes) => [{ settings: { nodes } }, RangeError, /"nodes" must be a non-negative integer/]),
  [{ lang: 5 }, TypeError, /lang must be/],
  [{ carrier: "pigeon" }, RangeError, /auto, thread/],
];

const BAD_CALLS = [
  ...BAD_SOURCES.map(([source, ...error]) => ["load", [source], ...error]),
  ...["step", "back", "seek", "node"].flatMap((method) => [
    ...[NaN, Infinity, 1.5].map((value) => [method, [value], RangeError, /must be an in/]),
    ...["many", "", null, {}].map((value) => [method, [value], TypeError, /must be an in/]),
  ]),
  ["seek", [-1], RangeError, /0 to 4000000/],
  ["node", ["n0"], TypeError, /such as "n3"/],
  ["milestone", ["back"], TypeError, /true or false/],
  ...["until", "holds"].flatMap((method) => [50, undefined, () => true].map((value) => [method, [value], TypeError, /condition must be a string/])),
  ...[Infinity, -1, NaN].map((bound) => ["until", ["step >= 150", bound], RangeError, /stepsMax must be a finite/]),
  ...[undefined, 3, {}, [], { crash: { node: 0 }, restart: { node: 0 } }].map((value) => ["intervene", [value], TypeError, /exactly one key/]),
  ["intervene", [{ crsh: { node: 0 } }], TypeError, /crsh.*crash/],
  ["intervene", [{ crash: { node: "n1" } }], TypeError, /Invalid intervention.*"n1"/],
  ["intervene", [{ crash: {} }], TypeError, /missing field `node`/],
  ["intervene", [{ disk: { node: NaN, options: {} } }], RangeError, /node must be a finite number/],
  ["speak", [5], TypeError, /lang must be/],
  ["exportDiagram", ["start"], TypeError, /fromUs/],
  ["exportDiagram", [0, NaN], RangeError, /toUs/],
  ["story", [5], TypeError, /options must be an object/],
  ["story", [{ step: 1.5 }], RangeError, /step must be/],
  ["story", [{ all: "yes" }], TypeError, /true or false/],
  ["exportStory", ["png"], RangeError, /svg, mermaid/],
  ["exportText", [5], TypeError, /mermaid/],
  ["exportText", ["svg"], RangeError, /mermaid, shiviz, trace, prometheus/],
  ["exportText", ["mermaid", 5], TypeError, /steps must be an object/],
  ["exportText", ["mermaid", { form: 1 }], TypeError, /Unknown option "form"/],
  ["exportText", ["mermaid", { to: Infinity }], RangeError, /to must be/],
];

test("open refuses a bad source", async () => {
  for (const [source, type, pattern] of BAD_SOURCES) await assert.rejects(Cluster.open(source), isError(type, pattern));
});

test("a refused call leaves the run as it was", async () => {
  const [cluster, untouched] = [await Cluster.open(), await Cluster.open()];
  for (const [method, args, type, pattern] of BAD_CALLS) await assert.rejects(cluster[method](...args), isError(type, pattern), `${method}(${args})`);
  assert.throws(() => cluster.subscribe("listener"), isError(TypeError, /must be a function/));
  for (const one of [cluster, untouched]) await one.step(100);
  assert.deepEqual([cluster.state(), await cluster.digest()], [untouched.state(), await untouched.digest()]);
});

test("a node is found by its index or its name", async () => {
  const cluster = await Cluster.open();
  for (const node of [2, "2", "n3"]) assert.match((await cluster.node(node)).title, /^n3\b/);
  for (const node of [-1, 99, 65_536, "n65537"]) assert.equal(await cluster.node(node), null);
});

test("sources open the run that they name", async () => {
  const link = await (await Cluster.open({ scenario: "paxos/duel", seed: 9 })).link();
  for (const [source, scenario, seed] of [
    [{ protocol: "paxos", scenario: "duel", seed: 0 }, "paxos/duel", "0"],
    [{ protocol: "paxos", scenario: "paxos/duel", seed: 2n ** 64n - 1n }, "paxos/duel", "18446744073709551615"],
    [{ protocol: "paxos", seed: 1 }, "paxos/one-proposer", "1"],
    [{ protocol: "Multi_Paxos", seed: "0x10", carrier: "worker" }, "multi-paxos/calm", "16"],
    [{ scenario: "raft/calm?seed=3&step=10" }, "raft/calm", "3"],
    [{ scenario: null, link: new URL(`https://example.org/#${link}`), seed: null, lang: null, settings: { nodes: undefined } }, "paxos/duel", "9"],
    [{ protocol: "raft", link }, "paxos/duel", "9"],
  ]) {
    const { place } = (await Cluster.open(source)).state();
    assert.deepEqual([place.scenario, place.seed], [scenario, seed]);
  }
});

test("Paxos without a scenario takes any number of nodes", async () => {
  for (const nodes of [3, 7]) {
    const cluster = await Cluster.open({ protocol: "paxos", settings: { nodes } });
    assert.notEqual(await cluster.until(`${nodes} nodes learned tea`), null);
  }
});

test("numeric strings and generous bounds work", async () => {
  const cluster = await Cluster.open();
  await cluster.seek(10);
  assert.deepEqual([await cluster.step("3"), await cluster.back("1"), await cluster.step(-2)], [13, 12, 10]);
  for (const [step, bound] of [[20, Number.MAX_SAFE_INTEGER], [30, 2 ** 32]]) assert.equal(await cluster.until(`step >= ${step}`, bound), step);
  assert.equal(await cluster.exportText("mermaid", { to: 2 ** 32 }), await cluster.exportText("mermaid", { to: 1e6 }));
  assert.match(await cluster.exportDiagram(0.5, Infinity), /^<svg/);
  assert.equal(await cluster.back(2 ** 32), 0);
});

test("a closed cluster says so, and can be opened again", async () => {
  const cluster = await Cluster.open();
  const state = cluster.state();
  const loading = cluster.load({ scenario: "paxos/calm" });
  cluster.close();
  cluster.close();
  await assert.rejects(loading, isError(EngineFault, /closed/));
  for (const method of ["step", "facts", "link", "exportSvg"]) await assert.rejects(cluster[method](), isError(EngineFault, /closed/));
  assert.equal(cluster.state(), state);
  await cluster.reset();
  assert.equal(await cluster.step(), state.place.step + 1);
});

test("conflicting options keep their released precedence, with a warning", async (context) => {
  const warn = context.mock.method(console, "warn", () => {});
  for (const other of [{ protocol: "paxos" }, { link: "#run=3.AAAA" }]) {
    const cluster = await Cluster.open({ scenario: "raft/calm", ...other });
    assert.equal(cluster.state().place.scenario, "raft/calm");
    assert.match(warn.mock.calls.at(-1).arguments[0], new RegExp(`Ignoring (the )?${Object.keys(other)[0]}`));
    cluster.close();
  }
});
