// Describes the documented JavaScript API of the built package as lines of "path: type or value".
//
//   node tests/compat/js-api.mjs     prints them; js-api.txt is this output for the last release

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { PACKAGE } from "./project.mjs";

const SCENARIOS = ["raft/leader-crash", "paxos/duel", "two-phase-commit/commit", "consistent-hashing/join"];
const ALIASES = ["2pc", "3pc", "dynamo", "glusterfs", "kafka", "zk", "zookeeper"];
const CUT = { cut: { from: { node: 0 }, to: { node: 2 }, both_ways: true } };

/** The calls made on a `Cluster`, in order. */
const CALLS = [
  ["state"], ["step"], ["step", 5], ["back"], ["seek", 12], ["until", "step >= 30", 100], ["holds", "n1 is down"], ["intervene", { crash: { node: 1 } }],
  ["intervene", CUT], ["holds", "n2 is down"], ["step", 5], ["state"], ["facts"], ["node", "n1"], ["verdicts"], ["story"], ["link"], ["file"], ["notices"],
  ["exportSvg"], ["exportDiagram"], ["exportText", "mermaid", { from: 1, to: 20 }], ["exportText", "shiviz"], ["exportText", "trace"], ["exportText", "prometheus"],
  ["seek", -1], ["holds", "n99 leads"], ["load", { scenario: "raft/unknown" }], ["close"], ["step"],
];

/** A guided figure that meets one expectation and fails another, and a script that is refused. */
const SCRIPTS = ['protocol raft\ncrash n1\nexpect now n1 is down\nexpect now n2 is down\nshow log\nsay n1 "n1 is *down*."', "protocol raft\ncrsh n1\n"];

/** Only Lamplight's own views call these methods. */
const INTERNAL = /^(_.*|constructor|length|name|prototype|draw|\w+Callback)$/;

const load = (file) => import(pathToFileURL(join(PACKAGE, file)));

function* shape(path, value) {
  if (Array.isArray(value)) {
    yield `${path}: array`;
    for (const item of value) yield* shape(`${path}[]`, item);
  } else if (typeof value === "object" && value !== null) {
    for (const [key, field] of Object.entries(value)) yield* shape(`${path}.${key.replace(/^([nc])\d+$/, "$1*")}`, field);
  } else if (value !== null) {
    yield `${path}: ${typeof value}`;
  }
}

function* members(path, owner) {
  for (const [name, { get, set, value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
    if (!INTERNAL.test(name)) yield `${path}.${name}: ${get ? `getter${set ? " and setter" : ""}` : typeof value}`;
  }
}

/** One line for each engine, single file and scenario, with the endings of its files. */
function* files() {
  const endings = new Map();
  for (const name of readdirSync(PACKAGE, { recursive: true }).sort()) {
    const [, stem, ending] = /^((?:engines|single|posters)\/(?!engine-)[\w/-]+?)(\.js|_bg\.wasm|\.(?:en|zh)(?:\.medium|\.narrow)?\.svg)$/.exec(name) ?? [];
    if (stem) endings.set(stem, [...(endings.get(stem) ?? []), ending]);
  }
  for (const [stem, found] of endings) yield `files ${stem}: ${found.join(" ")}`;
}

async function* calls(Cluster, scenario) {
  const cluster = await Cluster.open({ scenario });
  const exact = [];
  for (const [method, ...args] of CALLS) {
    try {
      const result = await cluster[method](...args);
      yield* shape(`Cluster.${method}()`, result);
      if (["number", "boolean"].includes(typeof result)) exact.push(`${method}=${result}`);
    } catch (error) {
      exact.push(`${method} throws ${error.name}`);
    }
  }
  yield `Cluster on ${scenario}: ${exact.join(", ")}`;
}

async function* reports(Cluster) {
  const cluster = await Cluster.open({ scenario: "raft/figure-8-broken" });
  await cluster.until("violated");
  yield* shape("Cluster.verdicts()", await cluster.verdicts());
  // Which passages and rows a story uses is a matter of narration.
  yield* [...shape("Cluster.story()", await cluster.story())].filter((line) => !/\.rows\[\]|\.address\./.test(line));
  yield `Cluster.story({ step: 20 }) ends at: ${(await cluster.story({ step: 20 })).step}`;
  yield `Cluster.exportStory("svg"): ${/^<svg/.exec(await cluster.exportStory("svg"))}`;
  for (const script of SCRIPTS) {
    const report = await cluster.runScript(script);
    const { steps, expectations, stops, error } = report;
    yield* shape("Cluster.runScript()", report);
    yield `Cluster.runScript(): ${JSON.stringify([steps, expectations.map(({ line, holds, step }) => [line, holds, step]), stops, error?.line, error?.column])}`;
  }
  for (const protocol of ALIASES) {
    await cluster.load({ protocol });
    yield `alias ${protocol}: ${cluster.state().place.protocol}`;
  }
  cluster.close();
}

export async function describeApi() {
  const { bin, exports: entries } = JSON.parse(readFileSync(join(PACKAGE, "package.json"), "utf8"));
  const main = await load(entries["."].default);
  const element = await load(entries["./element"].default);
  await load("single/lamplight-raft.js");
  const lines = [
    ...Object.keys(bin).map((name) => `command: ${name}`),
    ...Object.keys(entries).map((name) => `package entry: ${name}`),
    ...files(),
    ...members("exports lamplight", main),
    ...members("exports lamplight/element", element),
    ...members("exports globalThis.lamplight", { ...globalThis.lamplight }),
    ...main.protocols().map((name) => `exports protocols(): ${name}`),
    ...members("Cluster", main.Cluster),
    ...members("Cluster.prototype", main.Cluster.prototype),
    ...members("element", element.LamplightCluster.prototype),
    ...element.LamplightCluster.observedAttributes.map((name) => `element attribute: ${name}`),
  ];
  for (const part of [...SCENARIOS.map((scenario) => calls(main.Cluster, scenario)), reports(main.Cluster)]) {
    for await (const line of part) lines.push(line);
  }
  return [...new Set(lines)].sort();
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) console.log((await describeApi()).join("\n"));
