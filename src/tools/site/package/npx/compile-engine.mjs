// @ts-check
// The first half of `lamplight build`: checks the crate and the tools, and compiles the crate to WebAssembly.

import { spawnSync } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { message } from "./messages.mjs";

const TARGET = "wasm32-unknown-unknown";
const OUTPUT_BYTES_MAX = 256 * 1024 * 1024;
/** A profile of our own keeps the engine small, and leaves the user's release settings alone. Overflows panic, as in `cargo test`. */
const PROFILE = ['inherits="release"', 'opt-level="s"', "codegen-units=1", "overflow-checks=true", 'strip="debuginfo"'];

export const WASM_BINDGEN = process.env.WASM_BINDGEN || "wasm-bindgen";

/**
 * @typedef {object} Package What `cargo metadata` says about one.
 * @property {string} name
 * @property {string} version
 * @property {string} manifest_path
 * @property {{ name: string, kind: string | null }[]} dependencies
 * @property {{ kind: string[], src_path: string }[]} targets
 */

/**
 * Returns what a tool prints. Its errors go to the terminal.
 * @param {string} program
 * @param {string[]} args
 * @param {string} [cwd]
 * @param {NodeJS.ProcessEnv} [env]
 */
export function runTool(program, args, cwd, env) {
  const { error, status, stdout } = spawnSync(program, args, { cwd, env, encoding: "utf8", maxBuffer: OUTPUT_BYTES_MAX, stdio: ["ignore", "pipe", "inherit"] });
  if (error) throw new Error(message("noTool", program, error.message));
  if (status !== 0) throw new Error(message("toolFailed", program));
  return stdout;
}

/**
 * Reports all that is missing at once, and before the long compilation.
 * @param {string} directory
 * @param {string} bindgenVersion
 */
function checkTools(directory, bindgenVersion) {
  const missing = [];
  if (!existsSync(runTool("rustc", ["--print", "target-libdir", "--target", TARGET], directory).trim())) missing.push(message("noTarget", TARGET));
  const found = spawnSync(WASM_BINDGEN, ["--version"], { encoding: "utf8" }).stdout?.split(/\s/)[1];
  if (found !== bindgenVersion) missing.push(found ? message("otherBindgen", found, bindgenVersion, bindgenVersion) : message("noBindgen", bindgenVersion));
  if (missing.length) throw new Error(missing.join("\n"));
}

/**
 * Cargo's arguments and environment that keep this computer's folders out of the module, whose panics name their files.
 * The crate's own files already have relative paths.
 * @param {string} workspace
 */
function withoutLocalPaths(workspace) {
  const { CARGO_HOME, CARGO_ENCODED_RUSTFLAGS: encoded, RUSTFLAGS: plain } = process.env;
  // The last prefix that matches counts.
  const folders = [[homedir(), "home"], [workspace, "workspace"], ...(CARGO_HOME ? [[CARGO_HOME, "cargo"]] : [])];
  const flags = folders.map(([folder, name]) => `--remap-path-prefix=${folder}=${name}`);
  // Cargo ignores the flags in its configuration if the environment has any.
  const given = encoded?.split("\x1f") ?? plain?.split(" ");
  if (!given) return { args: [`--config=target.'cfg(all())'.rustflags=${JSON.stringify(flags)}`], env: process.env };
  return { args: [], env: { ...process.env, CARGO_ENCODED_RUSTFLAGS: [...given.filter(Boolean), ...flags].join("\x1f") } };
}

/**
 * @param {string} directory The crate's folder.
 * @param {boolean} isDev
 * @returns {{ wasm: string, workspace: string, sourceFolder: string }}
 */
export function compileEngine(directory, isDev) {
  const manifest = join(directory, "Cargo.toml");
  if (!existsSync(manifest)) throw new Error(message("noLibrary", directory));
  /** @type {{ packages: Package[], workspace_root: string }} */
  const { packages, workspace_root: workspace } = JSON.parse(runTool("cargo", ["metadata", "--format-version=1", `--filter-platform=${TARGET}`], directory));
  const crate = packages.find((one) => realpathSync(one.manifest_path) === realpathSync(manifest));
  const library = crate?.targets.find(({ kind }) => kind.some((name) => name.endsWith("lib")));
  if (!crate || !library) throw new Error(message("noLibrary", directory));
  const absent = ["lamplight-sdk", "wasm-bindgen"].filter((needed) => !crate.dependencies.some(({ name, kind }) => name === needed && !kind));
  if (absent.length) throw new Error(message("noDependency", absent.join(", ")));
  checkTools(directory, packages.find(({ name }) => name === "wasm-bindgen")?.version ?? "");

  const profile = isDev ? [] : ["--profile=lamplight", ...PROFILE.map((setting) => `--config=profile.lamplight.${setting}`)];
  const { args, env } = withoutLocalPaths(workspace);
  const printed = runTool("cargo", ["rustc", "--lib", "--crate-type=cdylib", `--target=${TARGET}`, "--message-format=json-render-diagnostics", ...profile, ...args], directory, env);
  const events = printed.split("\n").filter((line) => line.startsWith('{"reason":"compiler-artifact"'));
  const wasm = events.flatMap((line) => JSON.parse(line).filenames).findLast((name) => name.endsWith(".wasm"));
  if (!wasm) throw new Error(message("noLibrary", directory));
  return { wasm, workspace, sourceFolder: dirname(library.src_path) };
}
