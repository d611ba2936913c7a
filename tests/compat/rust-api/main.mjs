// @ts-check
// The second half of scripts/rust-api. Reads the messages of `cargo doc --message-format json` from standard input.
//
//   node main.mjs                  compares with every release in releases/, and fails on a break or a warning
//   node main.mjs --freeze NAME    records a release

import { existsSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { text } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { gunzipSync, gzipSync } from "node:zlib";
import { ACCEPTED } from "./accepted.mjs";
import { compare, withoutAccepted } from "./compare.mjs";
import { FORMAT_VERSION, describe, released } from "./describe.mjs";

const RELEASES = new URL("releases/", import.meta.url);

/** @param {string} message @returns {never} */
function fail(message) {
  console.error(message);
  process.exit(1);
}

/** @param {string} page Cargo reports `doc/CRATE/index.html`, but rustdoc wrote `doc/CRATE.json`. */
function readCrate(page) {
  const crate = JSON.parse(readFileSync(`${dirname(page)}.json`, "utf8"));
  if (crate.format_version !== FORMAT_VERSION) {
    fail(`rustdoc wrote JSON format ${crate.format_version}, but tests/compat/rust-api/ reads format ${FORMAT_VERSION}. Update the checker.`);
  }
  return crate;
}

/** Sorts keys and drops empty values, so that the record is small and reproducible. @param {string} _ @param {unknown} value */
function canonical(_, value) {
  if (Array.isArray(value)) return value.length ? value : undefined;
  if (value && typeof value === "object") return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  return value || undefined;
}

const { freeze } = parseArgs({ options: { freeze: { type: "string" } } }).values;
const messages = (await text(process.stdin)).split("\n").filter((line) => line.startsWith("{")).map((line) => JSON.parse(line));

const diagnostics = new Set(messages.filter(({ reason }) => reason === "compiler-message").map(({ message }) => message.rendered));
for (const diagnostic of diagnostics) console.log(diagnostic);
const builds = messages.filter(({ reason }) => reason === "build-finished");
if (!builds.length || builds.some(({ success }) => !success)) fail("`cargo doc` failed, so the API was not compared.");

const pages = messages.flatMap(({ filenames = [] }) => filenames).filter((file) => file.endsWith("index.html"));
const api = describe(pages.map(readCrate));

if (freeze) {
  const file = new URL(`${freeze}.json.gz`, RELEASES);
  if (existsSync(file)) fail(`Release ${freeze} is already frozen.`);
  writeFileSync(file, gzipSync(JSON.stringify(released(api), canonical), { level: 9 }));
  console.log(`Froze release ${freeze}.`);
} else {
  const files = readdirSync(RELEASES).filter((file) => file.endsWith(".json.gz"));
  if (!files.length) fail("No release is frozen. Run `scripts/rust-api --freeze NAME`.");
  const breaks = files.flatMap((file) => compare(JSON.parse(gunzipSync(readFileSync(new URL(file, RELEASES))).toString()), api));
  const problems = withoutAccepted([...new Set(breaks)], ACCEPTED);
  for (const problem of problems) console.log(problem);
  console.log(`Breaking changes since ${files.map((file) => file.replace(".json.gz", "")).join(", ")}: ${problems.length}. Warnings: ${diagnostics.size}.`);
  if (problems.length || diagnostics.size) process.exitCode = 1;
}
