// Extends the description of js-api-a3181632.mjs by what release 09c41c5b added: tours, links with a script, and the operators' new actions.
//
//   node tests/compat/js-api-09c41c5b.mjs PACKAGE_FOLDER     prints the lines that the three earlier records lack;
//                                                           js-api-09c41c5b.txt is this output for that release

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { describeLatestApi } from "./js-api-a3181632.mjs";
import { shape } from "./js-api.mjs";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");

/** A scenario, the condition to wait for, the node and its operation, and the condition that shows the effect. */
const OPERATIONS = [
  ["raft/calm", "any node leads", 2, "force-new-cluster", "n3.recoveries = 1"],
  ["two-phase-commit/crash-before-decision", "n1 is down and n2 is in doubt", 1, "commit prepared", "n2.heuristic = committed"],
  ["two-phase-commit/crash-before-decision", "n1 is down and n2 is in doubt", 1, "rollback prepared", "n2.heuristic = aborted"],
  ["two-phase-commit/heuristic-damage", "n2.damaged >= 1", 1, "forget t1.1", "n2.damaged = none"],
];

async function* tour(cluster) {
  const file = read("stored/09c41c5b/inputs/tour.lamp");
  await cluster.load({ file });
  const { stops } = await cluster.runScript(file);
  for (const { line, step, text, highlighted } of stops) yield `A tour stops at line ${line}: ${JSON.stringify([step, text, highlighted])}`;
  await cluster.load({ link: await cluster.address() });
  yield `Cluster.address() keeps a script's names: ${(await cluster.exportSvg()).includes("shop")}`;
}

async function* operations(cluster) {
  for (const [scenario, start, node, operation, effect] of OPERATIONS) {
    await cluster.load({ scenario });
    await cluster.until(start);
    const before = await cluster.holds(effect);
    await cluster.intervene({ operation: { node, operation } });
    yield `operation ${operation}: ${effect} goes from ${before} to ${await cluster.holds(effect)}`;
  }
  for (const scenario of ["raft/forced-recovery", "two-phase-commit/heuristic-damage"]) {
    await cluster.load({ scenario });
    await cluster.until("cluster.hazard");
    yield* shape(`facts of ${cluster.state().place.protocol}`, await cluster.facts());
    yield* shape(`Cluster.verdicts().hazards of ${scenario}`, (await cluster.verdicts()).hazards);
  }
}

export async function describeApiWithTours(folder) {
  const { Cluster } = await import(pathToFileURL(resolve(folder, "package.js")));
  const lines = await describeLatestApi(folder);
  const cluster = await Cluster.open({ protocol: "raft" });
  for (const describe of [tour, operations]) for await (const line of describe(cluster)) lines.push(line);
  cluster.close();
  return [...new Set(lines)].sort();
}

if (resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const earlier = new Set(["ebd6c69", "f286690f", "a3181632"].flatMap((release) => read(`js-api-${release}.txt`).split("\n")));
  console.log((await describeApiWithTours(process.argv[2])).filter((line) => !earlier.has(line)).join("\n"));
}
