// @ts-check
// The second half of `lamplight build`: turns a compiled module into the files of an engine's folder.

import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { MANIFEST_FILE, readManifest } from "../../../../web/embed/engine-manifest.js";
import { WASM_BINDGEN, runTool } from "./compile-engine.mjs";
import { lang, message } from "./messages.mjs";

/** Lets Node import the engine's script, whatever project it is in. */
const PACKAGE_JSON = '{ "type": "module" }\n';

/**
 * Binds the module, and asks it to describe itself.
 * @param {string} compiled
 */
async function bind(compiled) {
  const folder = mkdtempSync(join(tmpdir(), "lamplight-engine-"));
  try {
    runTool(WASM_BINDGEN, ["--target=web", "--no-typescript", "--remove-name-section", "--out-name=engine", "--out-dir", folder, compiled]);
    writeFileSync(join(folder, "package.json"), PACKAGE_JSON);
    const [script, wasm] = [readFileSync(join(folder, "engine.js"), "utf8"), readFileSync(join(folder, "engine_bg.wasm"))];
    const glue = await import(pathToFileURL(join(folder, "engine.js")).href);
    if (!glue.describeEngine) throw new Error(message("noMacro"));
    glue.initSync({ module: wasm });
    return { script, wasm, description: JSON.parse(glue.describeEngine()) };
  } catch (error) {
    throw error instanceof WebAssembly.RuntimeError ? new Error(message("trapped")) : error;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @type {(folder: string) => string[]} */
const rustFiles = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.isDirectory()) return /^(\.|target$|node_modules$)/.test(entry.name) ? [] : rustFiles(join(folder, entry.name));
    return entry.isFile() && entry.name.endsWith(".rs") ? [join(folder, entry.name)] : [];
  });

/**
 * @param {{ wasm: string, workspace: string, sourceFolder?: string }} compiled
 * @param {string} version The version that the engine must have.
 */
export async function packEngine({ wasm: compiled, workspace, sourceFolder }, version) {
  const { script, wasm, description } = await bind(compiled);
  const { name } = description.protocol;
  const module = `engine-${name}-${createHash("sha256").update(script).update(wasm).digest("hex").slice(0, 16)}`;
  // Only a file whose path is in the module can be the location of a step.
  const paths = (sourceFolder ? rustFiles(sourceFolder) : []).map((file) => relative(workspace, file));
  const sources = paths.filter((path) => wasm.includes(path)).map((path) => path.replaceAll(sep, "/"));
  const text = `${JSON.stringify({ ...description, module, sources }, null, 2)}\n`;
  const manifest = readManifest(text, { place: name, version, isChinese: lang === "zh" });

  /** @type {Map<string, string | Buffer>} */
  const files = new Map(sources.map((path) => [`source/${name}/${path}`, join(workspace, path)]));
  files.set("package.json", Buffer.from(PACKAGE_JSON));
  files.set(`${module}.js`, Buffer.from(script.replaceAll("engine_bg.wasm", `${module}_bg.wasm`)));
  files.set(`${module}_bg.wasm`, wasm);
  // Last, because a running server reads the other files as soon as this one changes.
  files.set(MANIFEST_FILE, Buffer.from(text));
  return { manifest, files };
}
