// Removes from a built site what only the pages that it left out need. `lamplight_stills.py` does the same in Python.

import { existsSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { isFile } from "./input.ts";
import { digestOf } from "./output.ts";
import { figuresIn } from "./pages.ts";

/** A `src` in a page's compiled code. A figure that only the browser renders is not in the HTML, and needs its script's copy. */
const COMPILED_SRC = /\bsrc["']?\s*[:=]\s*\\?["'`]([^"'`\\]+)/g;

/** Everything in a built file that may be a figure's source. */
function sourcesIn(path: string): string[] {
  if (path.endsWith(".js")) return [...readFileSync(path, "utf8").matchAll(COMPILED_SRC)].map(([, src]) => src);
  if (!path.endsWith(".html")) return [];
  return figuresIn(path).flatMap(({ attributes, inline }) => [...attributes.map(([, value]) => value), inline?.text ?? ""]);
}

export function removeUnpublished(site: string): void {
  const paths = readdirSync(site, { recursive: true, encoding: "utf8" }).map((name) => join(site, name)).filter(isFile);
  const indexes = paths.filter((path) => basename(path) === "stills.json" && existsSync(join(dirname(path), "lamplight.js")));
  if (indexes.length === 0) return;
  // A built-in scenario has no source of the author's.
  const published = new Set(["", ...paths.flatMap(sourcesIn)].map(digestOf));
  for (const index of indexes) {
    const { owners } = JSON.parse(readFileSync(index, "utf8")) as { owners: Record<string, string[]> };
    for (const [path, digests] of Object.entries(owners)) {
      if (!digests.some((digest) => published.has(digest))) rmSync(join(dirname(index), path), { force: true });
    }
    rmSync(index);
  }
}
