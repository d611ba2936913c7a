// Writes the images of `npx lamplight render`.

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, extname } from "node:path";
import { overwriteIn } from "../npx/overwrites.mjs";

export interface Image {
  /** `-` is the standard output. */
  path: string;
  content: string | Uint8Array;
}

/** The format that a name promises. A name without an extension, such as a pipe's, gets SVG. */
export const formatOf = (path: string) => extname(path).slice(1).toLowerCase() || "svg";

/** Throws before it writes anything if an image would replace an input or another image. */
export function writeImages(images: Image[], inputs: string[]): void {
  const refusal = overwriteIn(inputs, images.map(({ path }) => path).filter((path) => path !== "-"));
  if (refusal) throw new Error(refusal);
  for (const { path, content } of images) {
    if (path === "-") {
      // A reader such as `head` may have seen enough.
      process.stdout.on("error", ({ code }) => process.exit(code === "EPIPE" ? 0 : 2)).write(content);
    } else {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
    }
  }
}
