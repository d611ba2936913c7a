// Describes the JavaScript API of a built package as lines of "path: type or value".
//
//   node tests/compat/js-api.mjs PACKAGE_FOLDER     prints them; js-api.txt is this output for release 0.1.0

import { readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

/** One scenario of each released protocol. */
const SCENARIOS = ["raft/leader-crash", "paxos/duel", "multi-paxos/calm", "two-phase-commit/commit", "three-phase-commit/commit", "consistent-hashing/join"];
const CUT = { cut: { from: { node: 0 }, to: { node: 2 }, both_ways: true } };

/** Fields whose strings are identifiers, not prose, so their values are part of the API. */
const IDENTIFIER = /\.(protocol|scenario|seed|outline|tone|fate|kind|key)$/;

/** The calls made on a `Cluster` and on an `Engine`, in order. */
const CLUSTER_CALLS = [
  ["state"], ["step"], ["step", 5], ["back"], ["milestone"], ["milestone", false], ["seek", 12], ["state"], ["until", "step >= 30", 100],
  ["holds", "n1 is down"], ["state"], ["intervene", { crash: { node: 1 } }], ["intervene", CUT], ["step", 60], ["state"], ["facts"], ["node", 0],
  ["tables"], ["tape"], ["circle"], ["link"], ["address"], ["file"], ["digest"], ["exportSvg"], ["exportDiagram"], ["exportDiagram", 0, 50_000],
  ["exportText", "mermaid", { from: 1, to: 20 }], ["exportText", "shiviz"], ["exportText", "trace"], ["exportText", "prometheus"],
  ["subscribe", () => {}], ["speak", "zh"], ["seek", -1], ["holds", "n99 leads"], ["load", { scenario: "raft/unknown" }], ["reset"], ["close"],
];
const ENGINE_CALLS = [
  ["seek", 12], ["step", 2], ["milestone", false], ["until", "step >= 30", 100], ["holds", "n1 is down"], ["act", JSON.stringify(CUT)], ["facts"],
  ["figure", "en"], ["stage", "en"], ["sentence", "zh"], ["node", 0, "en"], ["tape", "en"], ["tables", "en"], ["circle", "en"], ["svg", "en"],
  ["diagram", 0, 50_000, "en"], ["export", "mermaid", 1, 20, "en"], ["file"], ["link"], ["digest"], ["rebuild", '{"nodes":7}'], ["act", "{"], ["free"],
];

export function* shape(path, value) {
  if (Array.isArray(value)) {
    yield `${path}: array`;
    for (const item of value) yield* shape(`${path}[]`, item);
  } else if (typeof value === "object" && value !== null) {
    for (const [key, field] of Object.entries(value)) yield* shape(`${path}.${key.replace(/^([nc])\d+$/, "$1*")}`, field);
  } else {
    const isExact = value === null || (typeof value === "string" && IDENTIFIER.test(path));
    yield `${path}: ${isExact ? JSON.stringify(value) : typeof value}`;
  }
}

export function* members(path, owner) {
  for (const [name, { get, set, value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
    if (/^(_.*|constructor|length|name|prototype)$/.test(name)) continue;
    yield `${path}.${name}: ${get ? "getter" : typeof value}`;
    if (set) yield `${path}.${name}: setter`;
  }
}

async function results(path, scenario, target, calls) {
  const lines = [];
  const exact = [];
  for (const [method, ...args] of calls) {
    try {
      const result = await target[method](...args);
      const isJson = typeof result === "string" && /^[[{]/.test(result) && !method.startsWith("export");
      lines.push(...(isJson ? shape(`${path}.${method}() JSON`, JSON.parse(result)) : shape(`${path}.${method}()`, result)));
      if (["number", "boolean"].includes(typeof result) || method === "digest") exact.push(`${method}=${result}`);
    } catch (error) {
      exact.push(`${method} throws ${error.name}`);
    }
  }
  return [...lines, `${path} on ${scenario}: ${exact.join(", ")}`];
}

export async function describeApi(folder) {
  const load = (file) => import(pathToFileURL(resolve(folder, file)));
  const { exports: entries } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const [main, element] = [await load(entries["."].default), await load(entries["./element"].default)];
  const files = readdirSync(folder, { recursive: true }).filter((name) => /^(lamplight\.(js|css|d\.ts)$|(engines|single|posters)\/.*(\.js|_bg\.wasm|\.svg)$)/.test(name));
  const lines = [
    ...Object.entries(entries).map(([name, target]) => `package entry ${name}: ${JSON.stringify(target)}`),
    ...files.map((name) => `package file: ${name}`),
    ...members("exports lamplight", main),
    ...members("exports lamplight/element", element),
    ...main.protocols().map((name) => `exports protocols(): ${name}`),
    `exports EngineFault: ${new main.EngineFault("message")}`,
    ...members("Cluster", main.Cluster),
    ...members("Cluster.prototype", main.Cluster.prototype),
    ...members("element", element.LamplightCluster.prototype),
    ...element.LamplightCluster.observedAttributes.map((name) => `element attribute: ${name}`),
  ];
  for (const scenario of SCENARIOS) {
    const [protocol] = scenario.split("/");
    lines.push(...(await results("Cluster", scenario, await main.Cluster.open({ scenario }), CLUSTER_CALLS)));

    // The query gives a module instance that `Cluster` has not initialised.
    const glue = await import(`${pathToFileURL(resolve(folder, `engines/${protocol}.js`))}?direct`);
    glue.initSync({ module: readFileSync(join(folder, `engines/${protocol}_bg.wasm`)) });
    lines.push(...members(`exports lamplight/engines/${protocol}`, glue), ...members("Engine.prototype", glue.Engine.prototype));
    lines.push(...(await results("Engine", scenario, new glue.Engine(), [["open", scenario, 7n], ...ENGINE_CALLS])));
  }
  await load("single/lamplight-raft.js");
  lines.push(...members("exports globalThis.lamplight", { ...globalThis.lamplight }));
  return [...new Set(lines)].sort();
}

if (resolve(process.argv[1]) === fileURLToPath(import.meta.url)) console.log((await describeApi(process.argv[2])).join("\n"));
