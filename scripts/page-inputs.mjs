// Prints a digest of everything that the page is built from: all files of the repository but its outputs, the
// tests and the prose, and the versions of the tools.

import { createHash } from "node:crypto";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

const skipped = new Set([".git", ".tools", "target", "dist", "tests", "benches", "docs"]);
const hash = createHash("sha256");

function add(folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = join(folder, entry.name);
    // Markdown below the top level holds lessons and glossaries, which are pages.
    if (skipped.has(path) || ["node_modules", "tests"].includes(entry.name) || (path.endsWith(".md") && folder === ".")) continue;
    if (entry.isDirectory()) add(path);
    else if (entry.isFile()) hash.update(`${path}\0`).update(createHash("sha256").update(readFileSync(path)).digest());
  }
}

add(".");
// The script editor offers these as examples.
if (existsSync("docs/scripts")) add("docs/scripts");
hash.update(process.env.RUSTFLAGS ?? "");
console.log(hash.digest("hex"));
