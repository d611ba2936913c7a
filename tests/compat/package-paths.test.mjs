// The package keeps every path of the last release that users import, copy or link, and stores each large file once.
// Names with a content hash change in every build, so they are not released paths.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, lstatSync, readFileSync, readdirSync, realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { PACKAGE } from "./project.mjs";

/** Some scenarios have identical posters, each at a released path. They are smaller than this. */
const LARGE_BYTES = 128 * 1024;

const TOP_LEVEL = `
  LICENSE-APACHE LICENSE-MIT README.md third-party-licenses.txt package.json provenance.json bin/lamplight.mjs
  lamplight.js lamplight.css package.js editor.js engine-worker.js engines.js poster-url.js retry-import.js
  lamplight.d.ts facts.d.ts jsx.d.ts literals.d.ts properties.d.ts scenarios.d.ts
`.trim().split(/\s+/);

/** The engines, single files and posters. */
const EXPORTED = [...readFileSync("tests/compat/js-api.txt", "utf8").matchAll(/^files (\S+): (.+)$/gm)]
  .flatMap(([, stem, endings]) => endings.split(" ").map((ending) => stem + ending));

const read = (path) => readFileSync(join(PACKAGE, path));
const load = (path) => import(pathToFileURL(join(PACKAGE, path)));
const isFile = (path) => lstatSync(join(PACKAGE, path), { throwIfNoEntry: false })?.isFile();

test("every released path is a regular file, because npm does not pack links", () => {
  assert.equal(EXPORTED.length, 2004);
  assert.deepEqual([...TOP_LEVEL, ...EXPORTED].filter((path) => !isFile(path)), []);
});

test("every released import resolves to its file", () => {
  const { resolve } = createRequire(join(PACKAGE, "package.json"));
  const imports = [["", "package.js"], ["/element", "lamplight.js"], ...["lamplight.css", ...EXPORTED].map((path) => [`/${path}`, path])];
  for (const [subpath, path] of imports) assert.equal(resolve(`lamplight${subpath}`), realpathSync(join(PACKAGE, path)));
});

test("an engine's script finds its WebAssembly under the stable name", async (t) => {
  const fetch = t.mock.method(globalThis, "fetch", async (url) => readFileSync(url));
  // The lab engine has always required its WebAssembly as an argument.
  for (const path of EXPORTED.filter((path) => /^engines\/(?!lab\.).+\.js$/.test(path))) {
    const { default: init, Engine } = await load(path);
    await init();
    new Engine().free();
    assert.ok(fetch.mock.calls.at(-1).arguments[0].href.endsWith(path.replace(".js", "_bg.wasm")), path);
  }
});

test("the element's engines have content hashes in their URLs, and do not need bin/", async () => {
  const { ENGINES } = await load("engines.js");
  for (const url of Object.values(ENGINES).flatMap(({ scriptUrl, wasm }) => [scriptUrl, wasm])) {
    assert.match(url.href, /\/engines\/[^/]+[0-9a-f]{16}(\.js)?$/);
    assert.ok(existsSync(url), url.href);
  }
});

test("the worker contains no engine", () => {
  assert.ok(!read("engine-worker.js").includes("__wbg_"));
});

test("no large file is stored twice", () => {
  const copies = new Map();
  for (const path of readdirSync(PACKAGE, { recursive: true }).filter((path) => isFile(path) && lstatSync(join(PACKAGE, path)).size >= LARGE_BYTES)) {
    const hash = createHash("sha256").update(read(path)).digest("hex");
    copies.set(hash, [...(copies.get(hash) ?? []), path]);
  }
  // An engine's script also has a name with its hash. Both are whole, because users copy only the one with the stable name.
  const isHashedScript = (path) => /^engines\/engine-.+\.js$/.test(path);
  assert.deepEqual([...copies.values()].filter((paths) => paths.filter((path) => !isHashedScript(path)).length > 1), []);
});
