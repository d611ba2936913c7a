// The example's engine, for the Node and end-to-end tests. ENGINE names one that is already built.

import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL("../..", import.meta.url));

export function exampleEngine() {
  if (!process.env.ENGINE) execFileSync(join(root, "scripts/example-engine"));
  return resolve(root, process.env.ENGINE ?? "target/example-engine");
}

/** Changes the manifest in a copy of the engine's folder. */
export function editManifest(folder, edit) {
  const file = join(folder, "engine.json");
  const manifest = JSON.parse(readFileSync(file, "utf8"));
  edit(manifest);
  writeFileSync(file, JSON.stringify(manifest));
  return folder;
}
