// @ts-check
// The recorder of `npx lamplight figures`, for the site's own figures. It is TypeScript, which this Node cannot import.

import { createRequire } from "node:module";
import { join } from "node:path";

/** @type {Promise<typeof import("./package/figures/record.ts")> | undefined} */
let bundled;

/** @returns {Promise<typeof import("./package/figures/record.ts")>} */
export function recorder() {
  const { buildSync } = createRequire(join(process.env.NODE_TOOLS_DIR ?? "", "package.json"))("esbuild");
  const bundle = () => buildSync({ entryPoints: ["src/site/package/figures/record.ts"], bundle: true, platform: "node", format: "esm", write: false }).outputFiles[0].text;
  return (bundled ??= import(`data:text/javascript,${encodeURIComponent(bundle())}`));
}
