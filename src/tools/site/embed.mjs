// Puts the element for other pages together: `src/web/embed/` as a few files, with the addresses of the engines written into
// them. Used for the page (`src/tools/site/build-site.mjs`) and for the package (`src/tools/site/package/package.mjs`).

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { deflateSync } from "node:zlib";
import { engineVersion } from "./engine-version.mjs";

/** What is written anew for each place in which the element is. */
const ENGINES_SCRIPT = /src\/web\/embed\/engines\.js$/;

/** The first scenario of each protocol, in the order in which the page lists them. */
function firstScenarios() {
  const { protocols } = JSON.parse(readFileSync("static/catalogue.json", "utf8"));
  return [...protocols.map(({ name, scenarios }) => [name, scenarios[0].id]), ["lab", "lab/playground"]];
}

/** Where the editor's packages are. */
const nodePaths = () => [join(process.env.NODE_TOOLS_DIR, "node_modules")];

/** A banner, because minifying would drop the comments that tell bundlers to ignore the import. */
const IMPORT_URL = "const LAMPLIGHT_IMPORT = (url) => import(/* webpackIgnore: true */ /* @vite-ignore */ url);";

/** An esbuild plugin for a bundle that has no dynamic imports to retry. The bundle must start with `IMPORT_URL`. */
const NO_RETRY = {
  name: "no-retry",
  setup: (build) => build.onLoad({ filter: /src\/web\/embed\/retry-import\.js$/ }, () => ({ contents: "export const retryImport = (module) => module, importUrl = LAMPLIGHT_IMPORT;" })),
};

/** An esbuild plugin that leaves third-party code out of the source maps, by giving it an empty one. CodeMirror's would be 1.9 MB. */
const OWN_SOURCE_MAPS = {
  name: "own-source-maps",
  setup(build) {
    const comment = `\n//# sourceMappingURL=data:application/json;base64,${btoa('{"version":3,"sources":[""],"sourcesContent":[""],"mappings":"AAAA"}')}`;
    build.onLoad({ filter: /node_modules\/.+\.js$/ }, ({ path }) => ({ contents: readFileSync(path, "utf8") + comment }));
  },
};

const quote = (value) => JSON.stringify(value);

/** The entries of `ENGINES`. A place has a `scriptUrl` if the worker has no table of its own. */
function engineEntries(places) {
  const asset = (path) => `new URL(${quote(path)}, import.meta.url)`;
  const lines = firstScenarios()
    .filter(([name]) => places[name])
    .map(([name, first]) => {
      const { script, scriptUrl, wasm } = places[name];
      const forWorker = scriptUrl ? `, scriptUrl: ${asset(scriptUrl)}` : "";
      return `  ${quote(name)}: { first: ${quote(first)}, script: () => import(${quote(script)}), wasm: ${asset(wasm)}${forWorker} },`;
    });
  if (!lines.length) throw new Error("there are no engines for the element");
  return lines.join("\n");
}

/**
 * The source that replaces `src/web/embed/engines.js`. It uses `import.meta.url` only in `new URL("literal", import.meta.url)`, which
 * bundlers treat as an asset; webpack replaces any other use with a path on the build machine.
 */
export function enginesModule(places, site) {
  return `export const ENGINES = {
${engineEntries(places)}
};
export const ORIGIN = Object.values(ENGINES)[0].wasm.origin;
export const startWorker = () => new Worker(new URL("./engine-worker.js", import.meta.url), { type: "module" });
export const SITE = ${site};
const FS = "node:fs/promises";
export const readFile = async (url) => (await import(/* webpackIgnore: true */ /* @vite-ignore */ FS)).readFile(url);
`;
}

/**
 * Writes the files into `outdir`. `engines` gives the addresses of each engine's script and WebAssembly relative to it; `site`
 * is where the page is, as an expression, for the link "Open in Lamplight". The modules in `external` stay imports, and the
 * caller writes them.
 */
export async function bundleEmbed({ outdir, engines: places, site, entries = ["lamplight", "cluster", "engine-worker", "frame", "gallery", "copy-figure"], minify = true, external = /** @type {string[]} */ ([]), hasSourceMaps = minify }) {
  const { build } = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("esbuild");
  await import("../../web/embed/words.js");
  const engines = enginesModule(places, site);
  const names = firstScenarios().map(([name]) => name).filter((name) => places[name] && name !== "lab");
  const scripts = new Set(Object.values(places).map(({ script }) => script));
  const bundle = (/** @type {string[]} */ group) => build({
    entryPoints: group.map((name) => `./src/web/embed/${name}`),
    nodePaths: nodePaths(),
    outdir,
    bundle: true,
    splitting: true,
    define: { ENGINE_VERSION: quote(engineVersion()) },
    format: "esm",
    target: "es2022",
    minify,
    legalComments: "none",
    chunkNames: "part-[hash]",
    // Names are read by whoever looks at a page's scripts; a source map says the rest.
    sourcemap: hasSourceMaps ? "linked" : false,
    logLevel: "warning",
    plugins: [
      {
        name: "engines",
        setup(build) {
          build.onLoad({ filter: ENGINES_SCRIPT }, () => ({ contents: engines, loader: "js" }));
          build.onLoad({ filter: /src\/web\/embed\/protocol-names\.js$/ }, () => ({ contents: `export const protocols = () => ${quote(names)};`, loader: "js" }));
          build.onResolve({ filter: /^\.\/copy-figure\.ts$/ }, () => ({ path: "./copy-figure.js", external: true }));
          build.onResolve({ filter: /./ }, ({ path, resolveDir }) => {
            // A module outside src/web/embed/ names the same file by another path.
            const own = external.find((name) => resolve("src/web/embed", name) === resolve(resolveDir, path));
            return own || scripts.has(path) || path.startsWith("node:") ? { path: own ?? path, external: true } : undefined;
          });
        },
      },
      OWN_SOURCE_MAPS,
    ],
  });
  await bundle([...entries.filter((name) => name !== "copy-figure"), "editor"]);
  if (!entries.includes("copy-figure")) return;
  // It is bundled apart, because each module that it shared with the element would cost every figure a request.
  await bundle(["copy-figure"]);
  // `copy-figure.ts` puts this file into other pages, where it has no address from which to start a worker.
  await bundleWhole({ entry: "lamplight", outfile: join(outdir, "inline.js"), engines: "export const ORIGIN = undefined, startWorker = undefined;" });
}

/**
 * Writes `engine-worker.js` into `outdir` as one module that names no engine: the page sends it their URLs. Vite 7 builds workers as
 * classic scripts, and rejects one that it would have to split into chunks.
 */
export async function bundleWorker({ outdir }) {
  const { build } = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("esbuild");
  // Minifying would drop the comments that tell bundlers to ignore its dynamic import.
  await build({ entryPoints: ["src/web/embed/engine-worker.js"], outdir, bundle: true, format: "esm", target: "es2022", logLevel: "warning" });
}

/**
 * Writes one script that holds the element, `Cluster` and the engine of one protocol, with its WebAssembly: for who can bring
 * a page a single file. It is a classic script, so that it also works where pages are opened from a disk.
 */
export async function bundleSingle({ outfile, protocol, script, wasm }) {
  const [, first] = firstScenarios().find(([name]) => name === protocol);
  const text = (value) => JSON.stringify(value);
  // Compressed, because text in base64 compresses badly, and is large on a disk. Node 20.9 cannot unpack "deflate-raw".
  const packed = deflateSync(readFileSync(wasm), { level: 9 }).toString("base64");
  const engines = `
    const unpack = async () => {
      const bytes = Uint8Array.from(atob(${text(packed)}), (one) => one.charCodeAt(0));
      return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate"))).arrayBuffer();
    };
    ENGINES[${text(protocol)}] ??= { first: ${text(first)}, script: () => import(${text(resolve(script))}), wasm: unpack };
    export const ORIGIN = new URL(import.meta.url).origin;
    export const startWorker = () => new Worker(import.meta.url);
  `;
  // Only the labs' file carries the editor.
  await bundleWhole({ entry: "single", outfile, engines, hasEditor: protocol === "lab" });
}

/** Writes the element as one classic script. `engines` is the rest of the source that replaces `src/web/embed/engines.js`. */
async function bundleWhole({ entry, outfile, engines, hasEditor = false }) {
  const { build } = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("esbuild");
  const contents = `
    // Several such files on a page share their engines, because only the first one defines the element.
    export const ENGINES = (globalThis[Symbol.for("lamplight.engines")] ??= {});
    export const readFile = undefined;
    export const SITE = undefined;
    ${engines}
  `;
  await build({
    entryPoints: [`src/web/embed/${entry}.js`],
    nodePaths: nodePaths(),
    outfile,
    bundle: true,
    format: "iife",
    target: "es2022",
    minify: true,
    legalComments: "none",
    logLevel: "warning",
    // A classic script knows its address only while it begins.
    define: { "import.meta.url": "LAMPLIGHT_ADDRESS", ENGINE_VERSION: quote(engineVersion()) },
    banner: { js: `(() => { ${IMPORT_URL} const LAMPLIGHT_ADDRESS = globalThis.document?.currentScript?.src || globalThis.location?.href || "file:///";` },
    footer: { js: "})();" },
    plugins: [
      NO_RETRY,
      {
        name: "engines",
        setup(build) {
          build.onLoad({ filter: ENGINES_SCRIPT }, () => ({ contents, loader: "js" }));
          if (!hasEditor) build.onLoad({ filter: /src\/web\/embed\/editor\.ts$/ }, () => ({ contents: "export let ProgramEditor;", loader: "js" }));
          build.onLoad({ filter: /src\/web\/embed\/poster-url\.js$/ }, () => ({ contents: "export const posterUrl = async () => {}, PREPARED = undefined;", loader: "js" }));
        },
      },
    ],
  });
}
