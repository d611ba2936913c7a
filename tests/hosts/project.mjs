// A folder of docs, and the package's command in it.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { COMMAND } from "./story.mjs";
import { temporary } from "./support.mjs";

export const HEAD = '<!doctype html><meta charset="utf-8"><script type="module" src="out/lamplight.js"></script>';
export const FIGURES = ["figures", ".", "--out", "out"];

export function project(files, folder = temporary()) {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

export function lamplight(cwd, args, status = 0, locale = "en_US.UTF-8") {
  const result = spawnSync(process.execPath, [COMMAND, ...args], { cwd, encoding: "utf8", env: { ...process.env, LC_ALL: locale, XDG_CACHE_HOME: join(cwd, ".cache") } });
  assert.equal(result.status, status, result.stderr);
  return result;
}
