import { readFileSync } from "node:fs";
import { tools } from "../../../src/tools/site/labs/bundle.mjs";

/** The texts in a downloaded ZIP file, by name. */
export async function unzipped(download) {
  const files = tools("fflate").unzipSync(readFileSync(await download.path()));
  return Object.fromEntries(Object.entries(files).map(([name, bytes]) => [name, Buffer.from(bytes).toString()]));
}
