// @ts-check
// Finds an output that would overwrite an input or another output, however their paths are spelled.

import { lstatSync, readlinkSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, isAbsolute, join, sep } from "node:path";
import { message } from "./messages.mjs";

/**
 * Where a write to `path` would go once its directories exist. A cycle of links throws.
 * @type {(path: string) => string}
 */
function destination(path) {
  try {
    return realpathSync.native(path);
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== "ENOENT" || dirname(path) === path) throw error;
  }
  const parent = destination(dirname(path));
  const own = join(parent, basename(path));
  if (!lstatSync(own, { throwIfNoEntry: false })?.isSymbolicLink()) return own;
  const target = readlinkSync(own);
  // `join` would remove a `..` before the links on its left are followed.
  return destination(isAbsolute(target) ? target : parent + sep + target);
}

/**
 * Equal for all names of one file, including hard links and another letter case.
 * @param {string} path
 */
function identityOf(path) {
  const real = destination(path);
  const entry = statSync(real, { bigint: true, throwIfNoEntry: false });
  // Some file systems have no inode numbers.
  return entry?.ino ? `${entry.dev}:${entry.ino}` : real;
}

/**
 * Why these files or directories must not be written, if there is a reason.
 * @type {(inputs: string[], outputs: string[]) => string | undefined}
 */
export function overwriteIn(inputs, outputs) {
  const read = new Set(inputs.map(identityOf));
  const written = new Map();
  for (const output of outputs) {
    const identity = identityOf(output);
    if (read.has(identity)) return message("ownInput", output);
    if (written.has(identity)) return message("sameOutput", written.get(identity), output);
    written.set(identity, output);
  }
  return undefined;
}
