// What each stored run must keep: its steps, its clients' results and its final facts (stored/README.md).
//
//   node tests/compat/pins.mjs RELEASE     writes stored/RELEASE/pins.jsonl with the built package, which must be that release

import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { PACKAGE } from "./project.mjs";

const { Cluster } = await import(pathToFileURL(join(PACKAGE, "package.js")));

const pathOf = (release, path) => join("tests/compat/stored", release, path);
export const read = (release, path) => readFileSync(pathOf(release, path), "utf8");
export const lines = (release, path) => (existsSync(pathOf(release, path)) ? read(release, path).split("\n").filter(Boolean) : []);
const rows = (release, path) => lines(release, path).map((line) => line.split("\t"));
const list = (release, path) => (existsSync(pathOf(release, path)) ? JSON.parse(read(release, path)) : []);

/** The changelog's step for a script that is to keep its steps. It may add a first line. */
const upgraded = (script) => (/^\s*format\b/im.test(script) ? script : `format 1\n${script}`);
const readFile = (release, name) => (name.endsWith(".lamp") ? upgraded(read(release, name)) : read(release, name));

/** Each stored run of a release, with the step at which it is pinned. A script is pinned at the end of its first run. */
export function storedRuns(release) {
  const linked = ([name, link, step]) => ({ name, source: { link }, step: Number(step) });
  const filesOf = ([stem, , step]) =>
    [`${stem}.json`, `${stem}.lamp`].filter((name) => existsSync(pathOf(release, name))).map((name) => ({ name, source: { file: readFile(release, name) }, step: Number(step) }));
  const scripts = readdirSync(pathOf(release, ""), { recursive: true }).filter((path) => /^(scripts|guided|inputs)\/.+\.lamp$/.test(path));
  return [
    ...rows(release, "links.tsv").flatMap((row) => [linked(row), ...filesOf(row)]),
    ...scripts.sort().map((name) => ({ name, script: read(release, name) })),
    ...["labs/solutions.tsv", "labs/challenges.tsv"].flatMap((table) => rows(release, table).map(([name, ...rest]) => linked([`labs/${name}`, ...rest]))),
    ...list(release, "labs/links.expected.json").map(({ file, step }) => linked([`labs/${file}`, read(release, `labs/${file}`), step])),
    ...list(release, "tapes/expected.json").map(({ file, step, end }) => ({ name: `tapes/${file}`, source: { file: read(release, `tapes/${file}`) }, step: end?.step ?? step })),
  ];
}

/** Each fact's values, by party in order. A node that is down has `null`. */
function byFact(facts) {
  const kindOf = (party) => (party === "cluster" ? party : party.startsWith("n") ? "node" : "client");
  const columns = {};
  for (const [party, own] of Object.entries(facts)) {
    const alike = Object.keys(facts).filter((other) => kindOf(other) === kindOf(party)).sort((a, b) => a.slice(1) - b.slice(1));
    for (const fact of Object.keys(own)) columns[`${kindOf(party)}.${fact}`] ??= alike.map((other) => facts[other][fact] ?? null);
  }
  return columns;
}

/** The results that each client has received by this step, in order. */
async function resultsOf(cluster, last) {
  const results = {};
  await cluster.seek(0);
  for (let count = 1; ; count += 1) {
    await cluster.until(`answers >= ${count}`, last - cluster.state().place.step);
    if (cluster.state().place.step > last || !(await cluster.holds(`answers >= ${count}`))) return results;
    for (const [client, { answered, result }] of Object.entries(await cluster.facts())) {
      if (/^c\d/.test(client) && answered > (results[client]?.length ?? 0)) (results[client] ??= []).push(result);
    }
  }
}

async function runScript(script) {
  const cluster = await Cluster.open({ protocol: /^(?:protocol|scenario) ([\w-]+)/m.exec(script)[1] });
  const { error, link, steps, expectations, stops } = await cluster.runScript(upgraded(script));
  cluster.close();
  if (error) throw new Error(error.text);
  const added = Number(upgraded(script) !== script);
  const met = expectations.filter(({ holds }) => holds).map(({ line }) => line - added);
  return { source: { link }, step: steps, script: { met, stops: stops.map(({ step }) => step) } };
}

/** Finding the results takes longer than all the rest, so it is optional. */
export async function pinOf(run, { withResults }) {
  const { source, step, script } = run.script ? await runScript(run.script) : run;
  const cluster = await Cluster.open(source);
  try {
    const notices = (await cluster.notices()).length;
    const steps = await cluster.seek(step);
    const { fingerprint = null } = JSON.parse(await cluster.file());
    const facts = byFact(await cluster.facts());
    return { name: run.name, steps, fingerprint, notices, ...script, facts, ...(withResults && { results: await resultsOf(cluster, steps) }) };
  } finally {
    cluster.close();
  }
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const [release] = process.argv.slice(2);
  const pins = [];
  for (const run of storedRuns(release)) pins.push(`${JSON.stringify(await pinOf(run, { withResults: true }))}\n`);
  writeFileSync(pathOf(release, "pins.jsonl"), pins.join(""));
}
