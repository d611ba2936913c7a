// @ts-check
// Adds offline support to a finished site: stamps each page with the build's id, and bundles the service worker
// (`src/web/offline/worker/`) with the list of the build's files.

import { createHash } from "node:crypto";
import { readFileSync, readdirSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, sep } from "node:path";
import { fileURLToPath } from "node:url";

export const STAMP = /<meta name="lamplight-build"[^>]*>\n/;

/** @param {string | Buffer} content */
const digestOf = (content) => createHash("sha256").update(content).digest("hex").slice(0, 16);

/** @returns {string} */
function bundleWorker() {
  const tools = process.env.NODE_TOOLS_DIR;
  if (!tools) throw new Error("NODE_TOOLS_DIR is not set. Run this through scripts/build.");
  const { buildSync } = createRequire(join(tools, "package.json"))("esbuild");
  return buildSync({
    entryPoints: [fileURLToPath(new URL("../../web/offline/worker/main.ts", import.meta.url))],
    nodePaths: [join(tools, "node_modules")],
    bundle: true,
    minify: true,
    target: "es2022",
    write: false,
    format: "iife",
    define: { "process.env.NODE_ENV": '"production"' },
  }).outputFiles[0].text;
}

/**
 * Run this last: the service worker stores only files whose digests match. Returns the build's id.
 * @param {string} folder
 * @param {{ family: string, protocol: string }[]} engines
 */
export function addOfflineSupport(folder, engines) {
  const code = bundleWorker();

  /** @type {import("../../web/offline/protocol.ts").Manifest["files"]} */
  const files = {};
  const pages = [];
  for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" }).sort()) {
    const file = join(folder, name);
    if (name === "offline.js" || name.endsWith(".map") || !statSync(file).isFile()) continue;
    const path = name.split(sep).map(encodeURIComponent).join("/");
    const html = name.endsWith(".html") ? readFileSync(file, "utf8").replace(STAMP, "") : undefined;
    const content = html ?? readFileSync(file);
    files[path] = [digestOf(content), Buffer.byteLength(content)];
    if (html !== undefined) pages.push({ file, path, html });
  }

  const id = digestOf(code + JSON.stringify(files));
  for (const { file, path, html } of pages) {
    if (!html.includes("</head>")) throw new Error(`${file} has no </head>.`);
    writeFileSync(file, html.replace("</head>", () => `<meta name="lamplight-build" content="lamplight:${id}:${path}">\n</head>`));
  }

  const paths = Object.keys(files);
  const protocols = engines.map(({ family, protocol }) => {
    const engine = paths.filter((path) => new RegExp(`^engine-${protocol}-[0-9a-f]{16}(\\.js|_bg\\.wasm)$`).test(path));
    if (engine.length !== 2) throw new Error(`${folder} must hold one script and one WebAssembly file for ${protocol}.`);
    // What the workbench needs beside the engine: a protocol's source files, or the lab panel.
    const prefix = protocol === "lab" ? "lab-" : `source/src/families/${family}/`;
    return [protocol, { engine, source: paths.filter((path) => path.startsWith(prefix)) }];
  });
  const manifest = JSON.stringify({ id, files, protocols: Object.fromEntries(protocols) });
  const notice = "// Includes Workbox, Copyright 2018 Google LLC, under the MIT license: https://opensource.org/licenses/MIT";
  writeFileSync(join(folder, "offline.js"), `${notice}\nconst LAMPLIGHT_MANIFEST = ${manifest};\n${code}`);
  return id;
}
