// Keeps what was drawn for a figure, so that an unchanged figure is not drawn again. The files are outside the site,
// because they include the figures of drafts.

import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, readdirSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { lang } from "../npx/messages.mjs";

const UNUSED_MS_MAX = 30 * 24 * 3_600_000;
/** This command, and the files of the package that name each engine's hash and run it. */
const CODE = [import.meta.url, "../engines.js", "../package.js"];

export class Cache {
  readonly #folder = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "lamplight", "figures");
  readonly #version = CODE.reduce((hash, path) => hash.update(readFileSync(new URL(path, import.meta.url))), createHash("sha256").update(lang));

  /** The stored result for these inputs, or else the result of `compute`, which must depend on nothing else. */
  async get<Result>(inputs: unknown[], compute: () => Promise<Result>): Promise<Result> {
    const path = join(this.#folder, this.#version.copy().update(JSON.stringify(inputs)).digest("hex"));
    try {
      utimesSync(path, new Date(), new Date());
      return deserialize(readFileSync(path)) as Result;
    } catch {
      // It is missing or damaged.
    }
    const result = await compute();
    try {
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 });
      writeFileSync(`${path}.${process.pid}`, serialize(result));
      renameSync(`${path}.${process.pid}`, path);
    } catch {
      // A cache only saves time, so the command also works where it cannot write one.
    }
    return result;
  }

  removeUnused(): void {
    try {
      const paths = readdirSync(this.#folder).map((name) => join(this.#folder, name));
      for (const path of paths) if (Date.now() - statSync(path).mtimeMs > UNUSED_MS_MAX) rmSync(path);
    } catch {
      // There is no cache, or another run is cleaning it.
    }
  }
}
