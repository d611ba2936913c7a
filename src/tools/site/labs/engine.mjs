// @ts-check
// Combines the lab engine with QuickJS. Like every engine, the result is one script and one WebAssembly file.

import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { hashedName } from "../modules.mjs";
import { bundle, tools } from "./bundle.mjs";

/** @type {(value: number) => number[]} */
const leb128 = (value) => (value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...leb128(value >>> 7)]);

/**
 * A custom section of a WebAssembly module (Core Specification §5.5.3).
 * @param {string} name
 * @param {Buffer} content
 */
function customSection(name, content) {
  const body = Buffer.concat([Buffer.from(leb128(name.length)), Buffer.from(name), content]);
  return Buffer.concat([Buffer.from([0, ...leb128(body.length)]), body]);
}

/**
 * A module that runs inside QuickJS, as an expression whose value is its exports.
 * @param {string} name
 * @param {string} exported
 */
function guestModule(name, exported = "create") {
  // esbuild's `globalName` would add helpers, which every start of a node must compile.
  const stdin = { contents: `import { ${exported} } from "./${name}.ts"; guest = { ${exported} };`, resolveDir: "src/tools/lab/runtime/guest" };
  return `(guest=>{${bundle(name, { entryPoints: undefined, stdin, minify: true })};return guest})()`;
}

/**
 * Writes `NAME.js` and `NAME_bg.wasm` into the site, and returns that name.
 * @param {string} profile
 * @param {string} site
 */
export function placeLabEngine(profile, site) {
  const bound = resolve("target/engines", profile, "engine-lab");
  const lazy = { console: guestModule("console"), Date: guestModule("date"), structuredClone: guestModule("clone") };
  const guest = guestModule("main", "begin, finish, line");
  const script = bundle("src/tools/lab/runtime/engine.ts", {
    alias: { "lamplight:lab-bindings": `${bound}.js` },
    // Both modules are handed over compiled, so they need no location. The "workerd" build has the smallest loader.
    // The loader always passes the module, so this base is never fetched. A `file:` URL would look like a leaked path in users' bundles.
    define: { GUEST_SOURCE: JSON.stringify(guest), LAZY_SOURCES: JSON.stringify(JSON.stringify(lazy)), "import.meta.url": '"lamplight://engine/"' },
    conditions: ["workerd"],
  });
  const quickJs = readFileSync(tools.resolve("@jitl/quickjs-wasmfile-release-sync/wasm"));
  const wasm = Buffer.concat([readFileSync(`${bound}_bg.wasm`), customSection("quickjs", quickJs)]);
  const name = hashedName("engine-lab", script, wasm);
  writeFileSync(join(site, `${name}.js`), script);
  writeFileSync(join(site, `${name}_bg.wasm`), wasm);
  return name;
}
