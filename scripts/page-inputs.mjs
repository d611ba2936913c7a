// Prints a digest of everything that the page is built from: all files of the repository but its outputs and the
// tests, and the versions of the tools.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

const skipped = new Set([".git", ".tools", "dist", "benches"]);
/** Skipped in every folder, because running an example in docs/ writes some of them. */
const skippedNames = new Set(["node_modules", "target", "__pycache__", "tests"]);
const hash = createHash("sha256");

function add(folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = join(folder, entry.name);
    if (skipped.has(path) || skippedNames.has(entry.name)) continue;
    if (entry.isDirectory()) add(path);
    else if (entry.isFile()) hash.update(`${path}\0`).update(createHash("sha256").update(readFileSync(path)).digest());
  }
}

add(".");
hash.update(process.env.RUSTFLAGS ?? "").update(process.env.SITE_URL ?? "");
console.log(hash.digest("hex"));
