// Copies a figure as HTML that contains the element's code and its engine. Such HTML needs no host, so it works although this
// site may be on its author's laptop, or on a host without CORS. The editor, the gallery and the workbench use it.

import { html } from "./dom.ts";
import { ENGINES } from "./engines.js";
import { findEngine } from "./own-engine.ts";

const FILE_NAME = "figure.html";
/** How long the browser may take to start a download. */
const DOWNLOAD_MS = 60_000;

/** A variable, because bundlers treat `new URL(…, import.meta.url)` as an import. */
const base = import.meta.url;

/** A file of the site, compressed, in base64. No template language or HTML parser changes that. */
async function packed(url: string | URL): Promise<string> {
  const response = await fetch(url);
  // Some hosts answer a missing file with their home page.
  if (!response.ok || !response.body || response.headers.get("content-type")?.includes("html")) throw new Error(`Cannot load ${response.url}.`);
  const bytes = new Uint8Array(await new Response(response.body.pipeThrough(new CompressionStream("deflate"))).arrayBuffer());
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
}

/** The URL of the engine's script, and its first scenario. */
async function engineOf(protocol: string, lang: string): Promise<{ script: string; first: string }> {
  const builtIn = (ENGINES as Partial<Record<string, { wasm: URL; first: string }>>)[protocol];
  if (builtIn) return { script: builtIn.wasm.href.replace(/_bg\.wasm$/, ".js"), first: builtIn.first };
  return findEngine(new URL(`../engine-${protocol}.json`, base).href, lang);
}

/** The script adds its engine to the table that `bundleSingle` in `src/tools/site/embed.mjs` reads. */
async function withEngine(markup: string, protocol: string, lang: string): Promise<string> {
  const { script, first } = await engineOf(protocol, lang);
  const [element, glue, wasm] = await Promise.all([new URL("inline.js", base), script, script.replace(/\.js$/, "_bg.wasm")].map(packed));
  return `${markup.trimEnd()}
<script type="module">
// Lamplight with its engine for ${protocol}. A page needs this script only once for each protocol.
const unpack = (text) => new Response(new Blob([Uint8Array.from(atob(text), (one) => one.charCodeAt(0))]).stream().pipeThrough(new DecompressionStream("deflate"))).arrayBuffer();
const load = async (text) => import(URL.createObjectURL(new Blob([await unpack(text)], { type: "text/javascript" })));
const engines = (globalThis[Symbol.for("lamplight.engines")] ??= {});
engines[${JSON.stringify(protocol)}] ??= { first: ${JSON.stringify(first)}, script: () => load("${glue}"), wasm: () => unpack("${wasm}") };
await load("${element}");
</script>
`;
}

/** Resolves to a sentence that says what came of it. Where the browser blocks the clipboard, it saves the HTML as a file. */
export async function copyFigure(markup: string, protocol: string, lang: string): Promise<string> {
  const say = (en: string, zh: string) => (lang.startsWith("zh") ? zh : en);
  const pending = withEngine(markup, protocol, lang).then((text) => new Blob([text], { type: "text/plain" }));
  // Safari allows the write only during the click, so it begins before its content is there.
  const write = async () => navigator.clipboard.write([new ClipboardItem({ "text/plain": pending })]);
  const [content, written] = await Promise.allSettled([pending, write()]);
  if (content.status === "rejected") return say("Nothing was copied, because the simulator could not be loaded. Check your connection.", "无法加载模拟器，因此没有复制任何内容。请检查网络连接。");
  const size = `${(content.value.size / 1e6).toFixed(1)} MB`;
  if (written.status === "fulfilled") return say(`Copied the figure with its simulator (${size}).`, `已复制图示及其模拟器（${size}）。`);
  const href = URL.createObjectURL(new Blob([content.value], { type: "text/html" }));
  html("a", { href, download: FILE_NAME }).click();
  setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_MS);
  return say(`The browser blocked clipboard access, so the HTML was saved as ${FILE_NAME}.`, `浏览器不允许复制，已将 HTML 保存为 ${FILE_NAME}。`);
}
