// Every Rust file belongs to a target, and every test is run by something.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { test } from "node:test";

const NOT_SOURCES = ["node_modules", "target", "stored"];
const below = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (NOT_SOURCES.includes(entry.name)) return [];
    return entry.isDirectory() ? below(join(folder, entry.name)) : [join(folder, entry.name)];
  });
const files = ["src", "tests", "benches", "scripts", "docs"].flatMap(below);
const read = (file) => readFileSync(file, "utf8");

/** The targets of the workspace, and of the packages outside it, such as the examples. */
function targetsOfAllPackages() {
  const packages = new Map();
  for (const manifest of ["Cargo.toml", ...files.filter((file) => basename(file) === "Cargo.toml")]) {
    if (packages.has(manifest)) continue;
    const metadata = execFileSync("cargo", ["metadata", "--no-deps", "--offline", "--format-version=1", "--manifest-path", manifest], { maxBuffer: 1 << 26 });
    for (const { manifest_path: path, targets } of JSON.parse(metadata).packages) packages.set(relative(".", path), targets);
  }
  return [...packages.values()].flat().map((target) => ({ ...target, root: relative(".", target.src_path) }));
}

/** A file and the files of the modules that it declares. The root of a crate and a file named by `#[path]` own their folder. */
function modulesOf(file, ownsFolder = true) {
  const folder = ownsFolder ? dirname(file) : file.replace(/\.rs$/, "");
  const declarations = read(file).matchAll(/(?:#\[path = "(.+)"\]\s*(?:#\[.*\]\s*)*)?^ *(?:pub(?:\(.+?\))? )?mod (\w+);/gm);
  const children = [...declarations].flatMap(([, path, name]) => {
    if (path) return modulesOf(join(dirname(file), path));
    const own = join(folder, name, "mod.rs");
    return existsSync(own) ? modulesOf(own) : modulesOf(join(folder, `${name}.rs`), false);
  });
  return [file, ...children];
}

const targets = targetsOfAllPackages();
const rustFiles = files.filter((file) => file.endsWith(".rs"));
const reachedBy = (some) => new Set(some.flatMap(({ root }) => modulesOf(root)));

test("a module declares every Rust file, or a doc test includes it", () => {
  const reached = reachedBy(targets);
  const docTests = files.filter((file) => /^src\/\w+\/\w+\/doc\/.*\.md$/.test(file)).map(read).join("");
  const isIncluded = (file) => docTests.includes(`/${file.split("/").slice(2).join("/")}"`);
  assert.ok(rustFiles.length > 1_000);
  assert.deepEqual(rustFiles.filter((file) => !reached.has(file) && !isIncluded(file)), []);
});

test("every Rust test is in a target whose tests are run", () => {
  const reached = reachedBy(targets.filter((target) => target.test));
  const withTests = rustFiles.filter((file) => /^ *#\[(wasm_bindgen_)?test\b/m.test(read(file)));
  assert.ok(withTests.length > 100);
  assert.deepEqual(withTests.filter((file) => !reached.has(file)), []);
});

test("a script runs every JavaScript test", () => {
  const stages = read("scripts/test");
  const hosts = /^all_hosts="(.*)"/m.exec(read("scripts/docs-sites"))[1].split(" ").map((host) => `tests/hosts/${host}.test.mjs`);
  const isRun = (file) =>
    file.endsWith(".spec.js")
      ? ["tests/e2e/specs", "tests/e2e/deployments"].includes(dirname(file))
      : hosts.includes(file) || stages.includes(file) || (file.endsWith(".test.mjs") && stages.includes(`${dirname(file)}/*.test.mjs`));
  assert.deepEqual(files.filter((file) => /\.(test|spec)\.\w+$/.test(file) && !isRun(file)), []);
});
