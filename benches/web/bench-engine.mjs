// @ts-check
// Measures the events that a built engine records per CPU second in Node. Several builds take turns, so that they are comparable.
//
//   node benches/web/bench-engine.mjs [PROTOCOL [SITE_FOLDER...]]

import { readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const [STEPS, ROUNDS] = [100_000, 15];
const [protocol = "raft", first = "dist", ...others] = process.argv.slice(2);
const scenario = JSON.stringify({ format: 1, protocol, seed: 1, setup: { nodes: 5, clients: 2, workload: { think_us_mean: 10_000 } } });

/** @param {string} folder */
async function load(folder) {
  const name = readdirSync(folder).find((file) => /^engine-(.*)-[0-9a-f]{16}\.js$/.exec(file)?.[1] === protocol);
  if (!name) throw new Error(`${folder} has no engine for "${protocol}".`);
  const { Engine, initSync } = await import(pathToFileURL(resolve(folder, name)).href);
  initSync({ module: readFileSync(join(folder, name.replace(/\.js$/, "_bg.wasm"))) });
  return { folder, Engine, rates: /** @type {number[]} */ ([]) };
}

const builds = await Promise.all([first, ...others].map(load));
for (let round = 0; round < ROUNDS; round += 1) {
  for (const { Engine, rates } of builds) {
    const engine = new Engine();
    engine.open(scenario);
    const started = process.cpuUsage();
    const steps = engine.seek(STEPS);
    const { user, system } = process.cpuUsage(started);
    rates.push((steps / (user + system)) * 1e6);
    engine.free();
  }
}
for (const { folder, rates } of builds) {
  const median = rates.sort((a, b) => a - b)[ROUNDS >> 1];
  console.log(`${protocol} in ${folder}: ${Math.round(median).toLocaleString("en")} events per CPU second (median of ${ROUNDS})`);
}
