// @ts-check
// Copies the site into a directory without overwriting or deleting anything that an earlier copy did not write.

import { createHash } from "node:crypto";
import { lstatSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** Maps each path that the last copy wrote to its SHA-256. */
const RECORD = ".lamplight-site.json";

/** @param {string | Buffer} file */
export const contentOf = (file) => (typeof file === "string" ? readFileSync(file) : file);
/** @param {string | Buffer} file */
const hashOf = (file) => createHash("sha256").update(contentOf(file)).digest("hex");

/**
 * Returns the hash of the file at `path` if there is one. `obstacle` is the part of the path that is a symbolic link, a file in
 * place of a directory, or a directory in place of the file.
 * @param {string} directory
 * @param {string} path
 * @returns {{ hash?: string, obstacle?: string }}
 */
function inspect(directory, path) {
  const parts = path.split("/");
  for (let length = 1; length <= parts.length; length += 1) {
    const prefix = parts.slice(0, length).join("/");
    const entry = lstatSync(join(directory, prefix), { throwIfNoEntry: false });
    if (!entry) return {};
    if (!(length === parts.length ? entry.isFile() : entry.isDirectory())) return { obstacle: prefix };
  }
  return { hash: hashOf(join(directory, path)) };
}

/**
 * The record of the last copy, which is empty if there was none. Undefined if something else has its name.
 * @param {string} directory
 * @param {string} record
 * @returns {Map<string, unknown> | undefined}
 */
function readRecord(directory, record) {
  const { hash, obstacle } = inspect(directory, record);
  if (obstacle) return undefined;
  if (!hash) return new Map();
  try {
    const entries = Object.entries(JSON.parse(readFileSync(join(directory, record), "utf8")).files);
    return new Map(entries.filter(([path]) => !path.split(/[/\\]/).includes("..")));
  } catch {
    return undefined;
  }
}

/**
 * Copies the files, and removes the unedited files of an earlier copy that the site no longer has.
 * @param {Map<string, string | Buffer>} files Each path of the site, and its content or the file that has it.
 * @param {string} directory
 * @param {string} record The name of the record. Copies with different records can share a directory.
 * @returns {string[]} The paths that are in the way. If there are any, nothing was changed.
 */
export function copySite(files, directory, record = RECORD) {
  const previous = readRecord(directory, record);
  if (!previous) return [record];
  const hashes = new Map([...files].map(([path, source]) => [path, hashOf(source)]));
  const conflicts = [...hashes].flatMap(([path, wanted]) => {
    const { hash, obstacle } = inspect(directory, path);
    return obstacle ?? (hash && hash !== wanted && hash !== previous.get(path) ? path : []);
  });
  if (conflicts.length) return [...new Set(conflicts)];

  for (const [path, source] of files) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    // Not copyFile, which would keep the read-only mode of a package store.
    writeFileSync(join(directory, path), contentOf(source));
  }
  for (const [path, hash] of previous) {
    if (!files.has(path) && inspect(directory, path).hash === hash) rmSync(join(directory, path));
  }
  writeFileSync(join(directory, record), JSON.stringify({ files: Object.fromEntries(hashes) }));
  return [];
}
