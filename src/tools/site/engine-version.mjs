// @ts-check
// The version that a user's engine must have been built for. `src/tools/sdk/engine.rs` derives the same text.

import { readFileSync } from "node:fs";

/** @type {(path: string, pattern: RegExp) => string} */
function find(path, pattern) {
  const [, found] = pattern.exec(readFileSync(new URL(path, import.meta.url), "utf8")) ?? [];
  if (!found) throw new Error(`${path} has no version.`);
  return found;
}

export const engineVersion = () => `${find("../../../Cargo.toml", /^version = "(.+)"$/m)}+wire.${find("../../view/wire/lib.rs", /const VERSION: u8 = (\d+);/)}`;
