// Extends the description of js-api-f286690f.mjs by what release a3181632 added: stops, hints, hazards, rules and a story's cause.
//
//   node tests/compat/js-api-a3181632.mjs PACKAGE_FOLDER     prints the lines that the two earlier records lack;
//                                                           js-api-a3181632.txt is this output for that release

import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { describeLaterApi } from "./js-api-f286690f.mjs";
import { shape } from "./js-api.mjs";

const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");

async function* guidedFigure(cluster) {
  await cluster.load({ protocol: "raft" });
  const report = await cluster.runScript(read("stored/a3181632/inputs/guided.lamp"));
  yield* shape("Cluster.runScript()", report);
  // The captions are the author's, so they must come back as they were written.
  for (const { line, step, text, highlighted, parts } of report.stops) {
    yield `Cluster.runScript() stops at line ${line}: ${JSON.stringify([step, text, highlighted, parts.shown, parts.reserved])}`;
  }
  yield* shape("Cluster.runScript() without show", (await cluster.runScript('protocol raft\nsay "All parts."')).stops);
  await cluster.load({ protocol: "zab" });
  yield* shape("Cluster.runScript() without a format .hints", (await cluster.runScript("protocol zab")).hints);
}

async function* findings(cluster) {
  await cluster.load({ scenario: "queue/acks-1" });
  await cluster.seek(400);
  yield* shape("Cluster.verdicts().hazards", (await cluster.verdicts()).hazards);
  await cluster.load({ scenario: "raft/figure-8-broken" });
  await cluster.seek(40);
  const { rule } = (await cluster.verdicts()).verdicts.find(({ kind }) => kind === "durability");
  yield `Cluster.verdicts() names the rule: ${rule.kind} ${rule.name}`;
}

export async function describeLatestApi(folder) {
  const { Cluster } = await import(pathToFileURL(resolve(folder, "package.js")));
  const lines = await describeLaterApi(folder);
  const cluster = await Cluster.open({ protocol: "raft" });
  for (const describe of [guidedFigure, findings]) for await (const line of describe(cluster)) lines.push(line);
  cluster.close();
  return [...new Set(lines)].sort();
}

if (resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  const earlier = new Set(["ebd6c69", "f286690f"].flatMap((release) => read(`js-api-${release}.txt`).split("\n")));
  console.log((await describeLatestApi(process.argv[2])).filter((line) => !earlier.has(line)).join("\n"));
}
