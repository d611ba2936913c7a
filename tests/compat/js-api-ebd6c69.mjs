// Describes the part of a built package's API that release ebd6c69 added, in the form of js-api.mjs. It leaves out what a picture decides,
// such as outlines, tones and milestones.
//
//   node tests/compat/js-api-ebd6c69.mjs PACKAGE_FOLDER     prints it; js-api-ebd6c69.txt is this output for that release

import { readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { members, shape } from "./js-api.mjs";
import { ts } from "./project.mjs";

/** One scenario of each protocol. */
const SCENARIOS = [
  "raft/first-write", "paxos/calm", "multi-paxos/gap", "two-phase-commit/no-vote", "three-phase-commit/late", "consistent-hashing/ring",
  "paxos-commit/commit", "zab/calm", "locks/expiry", "swim/crash", "queue/replication", "hdfs/middle-node-dies", "gluster/self-heal",
  "balancing/least-connections", "cache/ttl", "monitoring/counter-reset",
];

/** A script that meets one expectation and fails another, and one that is refused. */
const SCRIPTS = ["protocol raft\ncrash n1\nexpect now n1 is down\nexpect now n2 is down\n", "protocol raft\ncrsh n1\n"];

/** Only Lamplight's own views call these methods. */
const INTERNAL = /\.(advance|ask|draw|free|\w+Callback): /;

/** One line for each engine, single file and scenario, with the endings of its files. */
function files(folder) {
  const endings = new Map();
  for (const name of readdirSync(folder, { recursive: true }).sort()) {
    if (name.startsWith("engines/engine-")) continue;
    const [, stem, ending] = /^((?:engines|single|posters)\/[\w/-]+?)(\.js|_bg\.wasm|\.(?:en|zh)(?:\.medium|\.narrow)?\.svg)$/.exec(name) ?? [];
    if (stem) endings.set(stem, [...(endings.get(stem) ?? []), ending]);
  }
  return [...endings].map(([stem, found]) => `files ${stem}: ${found.join(" ")}`);
}

/** The exported types, with their own properties and the strings that they allow. */
function* declarations(folder) {
  const entry = resolve(folder, "lamplight.d.ts");
  const program = ts.createProgram([entry], { strict: true, target: ts.ScriptTarget.ES2022, module: ts.ModuleKind.Preserve, types: [] });
  const checker = program.getTypeChecker();
  const isOwn = (property) => property.declarations?.some((one) => !program.isSourceFileDefaultLibrary(one.getSourceFile()));
  for (const symbol of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)))) {
    yield `type ${symbol.name}`;
    const type = checker.getDeclaredTypeOfSymbol(symbol);
    for (const member of type.isUnion() ? type.types : [type]) {
      if (member.isStringLiteral()) yield `type ${symbol.name}: "${member.value}"`;
      else for (const { name } of member.getProperties().filter(isOwn)) yield `type ${symbol.name}.${name}`;
    }
  }
}

async function* runs(Cluster, scenarios) {
  for (const scenario of scenarios) {
    const cluster = await Cluster.open({ scenario, seed: 3 });
    const results = [await cluster.seek(12), await cluster.back(), await cluster.until("step >= 20"), await cluster.digest()];
    yield* shape(`facts of ${cluster.state().place.protocol}`, await cluster.facts());
    results.push(await cluster.intervene({ crash: { node: 1 } }), await cluster.holds("n2 is down"), await cluster.step(20), await cluster.digest());
    yield `run ${scenario}: ${JSON.stringify([...results, await cluster.notices(), await cluster.node("n99")])}`;
    cluster.close();
  }
}

function* scriptReport(path, report) {
  yield* shape(path, report);
  const { steps, expectations, error } = report;
  yield `${path}: ${JSON.stringify([steps, expectations.map(({ line, holds, step }) => [line, holds, step]), error?.line, error?.column])}`;
}

/** A later release passes the scenarios that it added as `more`. */
export async function describeAdditions(folder, more = []) {
  const load = (file, query = "") => import(pathToFileURL(resolve(folder, file)) + query);
  const [main, element] = [await load("package.js"), await load("lamplight.js")];
  const lines = [
    ...Object.keys(JSON.parse(readFileSync(join(folder, "package.json"), "utf8")).bin).map((name) => `command: ${name}`),
    ...files(folder),
    ...declarations(folder),
    ...members("exports lamplight", main),
    ...members("exports lamplight/element", element),
    ...main.protocols().map((name) => `exports protocols(): ${name}`),
    ...members("Cluster.prototype", main.Cluster.prototype),
    ...members("element", element.LamplightCluster.prototype),
    ...element.LamplightCluster.observedAttributes.map((name) => `element attribute: ${name}`),
  ];
  for await (const line of runs(main.Cluster, [...SCENARIOS, ...more])) lines.push(line);

  const cluster = await main.Cluster.open({ file: SCRIPTS[0] });
  lines.push(...shape("Cluster.notices()", await cluster.notices()));
  // The query gives a module instance that `Cluster` has not initialized.
  const glue = await load("engines/raft.js", "?additions");
  glue.initSync({ module: readFileSync(join(folder, "engines/raft_bg.wasm")) });
  lines.push(...members("Engine.prototype", glue.Engine.prototype));
  for (const script of SCRIPTS) {
    lines.push(...scriptReport("Cluster.runScript()", await cluster.runScript(script)));
    lines.push(...scriptReport("Engine.script()", JSON.parse(new glue.Engine().script(script))));
  }
  cluster.close();
  return [...new Set(lines)].filter((line) => !INTERNAL.test(line)).sort();
}

if (resolve(process.argv[1]) === fileURLToPath(import.meta.url)) console.log((await describeAdditions(process.argv[2])).join("\n"));
