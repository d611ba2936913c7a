// Puts the element for other pages together: `src/embed/` as a few files, with the addresses of the engines written into
// them. Used for the page (`scripts/minify.mjs`) and for the package (`scripts/package.mjs`).

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { deflateRawSync } from "node:zlib";

/** What is written anew for each place in which the element is. */
const ENGINES_SCRIPT = /src\/embed\/engines\.js$/;

/** The first scenario of each protocol, in the order in which the page lists them. */
function firstScenarios() {
  const { protocols } = JSON.parse(readFileSync("static/catalogue.json", "utf8"));
  return protocols.map(({ name, scenarios }) => [name, scenarios[0].id]);
}

/**
 * Writes the files into `outdir`. `engines` gives the addresses of each engine's script and WebAssembly relative to it; `site`
 * is where the page is, as an expression, for the link "Open in Lamplight".
 */
export async function bundleEmbed({ outdir, engines: places, site, entries = ["lamplight", "cluster", "engine-worker", "frame", "gallery"], minify = true }) {
  const { build } = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("esbuild");
  const lines = firstScenarios()
    .filter(([name]) => places[name])
    .map(([name, first]) => {
      const at = (address) => JSON.stringify(address);
      const { script, wasm } = places[name];
      return `${at(name)}: { first: ${at(first)}, script: () => import(${at(script)}), wasm: new URL(${at(wasm)}, import.meta.url) },`;
    });
  await import("../src/embed/words.js");
  if (!lines.length) throw new Error("there are no engines for the element");
  const worker = 'new Worker(new URL("./engine-worker.js", import.meta.url), { type: "module" })';
  const engines = `export const ENGINES = {\n${lines.join("\n")}\n};\nexport const startWorker = () => ${worker};\nexport const SITE = ${site};\n`;
  const scripts = new Set(Object.values(places).map(({ script }) => script));
  await build({
    entryPoints: entries.map((name) => `./src/embed/${name}`),
    outdir,
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2022",
    minify,
    legalComments: "none",
    chunkNames: "part-[hash]",
    // Names are read by whoever looks at a page's scripts; a source map says the rest.
    sourcemap: minify ? "linked" : false,
    logLevel: "warning",
    plugins: [
      {
        name: "engines",
        setup(build) {
          build.onLoad({ filter: ENGINES_SCRIPT }, () => ({ contents: engines, loader: "js" }));
          build.onResolve({ filter: /./ }, ({ path }) => (scripts.has(path) || path.startsWith("node:") ? { path, external: true } : undefined));
        },
      },
    ],
  });
}

/**
 * Writes one script that holds the element, `Cluster` and the engine of one protocol, with its WebAssembly: for who can bring
 * a page a single file. It is a classic script, so that it also works where pages are opened from a disk.
 */
export async function bundleSingle({ outfile, protocol, script, wasm }) {
  const { build } = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("esbuild");
  const [, first] = firstScenarios().find(([name]) => name === protocol);
  const text = (value) => JSON.stringify(value);
  // Compressed, because text in base64 compresses badly, and is large on a disk.
  const packed = deflateRawSync(readFileSync(wasm), { level: 9 }).toString("base64");
  const engines = `
    const unpack = async () => {
      const bytes = Uint8Array.from(atob(${text(packed)}), (one) => one.charCodeAt(0));
      return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"))).arrayBuffer();
    };
    // Several such files on a page share their engines, because only the first one defines the element.
    export const ENGINES = (globalThis[Symbol.for("lamplight.engines")] ??= {});
    ENGINES[${text(protocol)}] ??= { first: ${text(first)}, script: () => import(${text(resolve(script))}), wasm: unpack };
    export const startWorker = () => new Worker(import.meta.url);
    export const SITE = undefined;
  `;
  await build({
    entryPoints: ["src/embed/single.js"],
    outfile,
    bundle: true,
    format: "iife",
    target: "es2022",
    minify: true,
    legalComments: "none",
    logLevel: "warning",
    // A classic script knows its address only while it begins.
    define: { "import.meta.url": "LAMPLIGHT_ADDRESS" },
    banner: { js: '(() => { const LAMPLIGHT_ADDRESS = globalThis.document?.currentScript?.src || globalThis.location?.href || "file:///";' },
    footer: { js: "})();" },
    plugins: [{ name: "engines", setup: (build) => build.onLoad({ filter: ENGINES_SCRIPT }, () => ({ contents: engines, loader: "js" })) }],
  });
}
