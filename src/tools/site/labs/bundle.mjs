// @ts-check

import { createRequire } from "node:module";
import { join } from "node:path";

/** Loads a package that `scripts/setup` has installed. */
export const tools = createRequire(join(process.env.NODE_TOOLS_DIR ?? process.cwd(), "package.json"));

/**
 * Bundles a script or a style sheet with the packages that it imports.
 * @param {string} entry
 * @param {object} [options] More options for esbuild.
 * @returns {string}
 */
export function bundle(entry, options) {
  const nodePaths = [join(process.env.NODE_TOOLS_DIR ?? "", "node_modules")];
  const common = { bundle: true, format: "esm", target: "es2022", charset: "utf8", write: false };
  return tools("esbuild").buildSync({ entryPoints: [entry], nodePaths, ...common, ...options }).outputFiles[0].text;
}
