// Users' scripts, unchanged, on the oldest supported Node. npm has that version for Linux; elsewhere NODE_20_9 names its executable.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { compile, createProject } from "./project.mjs";

const node = process.env.NODE_20_9 ?? (process.platform === "linux" ? resolve(`tests/compat/node_modules/node-linux-${process.arch}/bin/node`) : undefined);
const skip = !node && "set NODE_20_9 to the executable of Node 20.9";

const run = (executable, cwd, ...args) => execFileSync(executable, args, { cwd, encoding: "utf8", timeout: 120_000 });

test("the JavaScript of EMBEDDING.md runs on Node 20.9", { skip }, (context) => {
  const folder = createProject(context, []);
  assert.equal(run(node, folder, "--version").trim(), "v20.9.0");
  const examples = [...readFileSync("docs/guides/EMBEDDING.md", "utf8").matchAll(/```js\n(import \{ Cluster \}[^]*?)```/g)];
  assert.equal(examples.length, 1);
  writeFileSync(join(folder, "example.js"), examples[0][1]);
  const output = run(node, folder, "example.js");
  assert.match(output, /role: 'leader'[^]*\nrun=\d+\.[\w-]+\n$/);
  assert.equal(output, run(process.execPath, folder, "example.js"));
});

test("links of every version open on Node 20.9", { skip }, (context) => {
  const folder = createProject(context, []);
  const links = ["5588e95", "d06d5f3", "link-3"].map((release) => /^paxos_.*?\t(\S+)/m.exec(readFileSync(`tests/compat/stored/${release}/links.tsv`, "utf8"))[1]);
  const script = `import { Cluster } from "lamplight";
    console.warn = () => {};
    for (const link of ${JSON.stringify(links)}) {
      const cluster = await Cluster.open({ link });
      console.log(cluster.state().place.protocol, await cluster.digest());
      cluster.close();
    }`;
  writeFileSync(join(folder, "links.js"), script);
  const output = run(node, folder, "links.js");
  assert.match(output, /^(paxos [\da-f]{16}\n){3}$/);
  assert.equal(output, run(process.execPath, folder, "links.js"));
});

/** What each call of node-api.mjs prints, in order. */
const RESULTS = [
  /THROWS true TypeError source must be an object/,
  /=> .*"scenario":"paxos\/calm"/,
  /THROWS true TypeError Unknown option "nodes"/,
  /THROWS true RangeError seed/,
  /THROWS true RangeError seed/,
  /THROWS true Error .*ndoes.*nodes/,
  /THROWS true TypeError The setting "workload"/,
  /THROWS true Error .*raft\/clam/,
  /=> .*"protocol":"raft"/,
  /=> .*"scenario":"raft\/calm"/,
  /THROWS true TypeError .*`crsh`/,
  /THROWS true TypeError Invalid intervention/,
  /THROWS true TypeError condition/,
  /=> 6$/,
  /THROWS true RangeError steps/,
  /=> "n3 /,
  /=> null$/,
  /THROWS true TypeError condition/,
  /THROWS true TypeError condition/,
  /=> 7$/,
  /=> \[\{.*"label":"n\d"/,
  /=> "run=/,
  /=> .*"step":100/,
  /THROWS true RangeError format/,
  /THROWS true RangeError stepsMax/,
  /THROWS true RangeError stepsMax/,
  /THROWS true EngineFault The cluster is closed/,
  ...Array(17).fill(/=> \["([\w-]+)","\1"\]$/),
];

test("node-api.mjs gets the right result of each call, and the data that it writes has the declared types", (context) => {
  const folder = createProject(context, ["tests/field/widget/node-api.mjs"]);
  const [exports, ...lines] = run(node ?? process.execPath, folder, "node-api.mjs").trim().split("\n");
  assert.match(exports, /^(\[ 'Cluster', 'EngineFault', 'LamplightCluster', 'protocols' \]) \1$/);
  assert.equal(lines.length, RESULTS.length);
  for (const [index, result] of RESULTS.entries()) assert.match(lines[index], result);
  assert.deepEqual(compile(folder, ["real.ts"]).errors, []);
});
