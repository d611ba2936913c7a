// Finds the engine that a page's author names with `engine`. Its code is loaded only after its version has been checked.

import { MANIFEST_FILE, readManifest } from "./engine-manifest.js";
import { readFile } from "./engines.js";

/** Defined by `src/tools/site/embed.mjs`. */
declare const ENGINE_VERSION: string;

export interface OwnEngine {
  /** The URL of its script. */
  script: string;
  protocol: string;
  /** Its first scenario. */
  first: string;
}

const inNode = () => typeof process === "object" && Boolean(process.versions?.node);

function manifestUrl(address: string): URL {
  const folder = () => process.cwd().replace(/^\//, "").replace(/[%#?]/g, encodeURIComponent);
  const url = new URL(address, globalThis.document?.baseURI ?? globalThis.location?.href ?? `file:/${folder()}/`);
  if (!url.pathname.endsWith(".json")) url.pathname = url.pathname.replace(/\/?$/, `/${MANIFEST_FILE}`);
  return url;
}

async function readText(url: URL): Promise<string> {
  const read = readFile as ((url: URL) => Promise<object>) | undefined;
  if (url.protocol === "file:" && inNode() && read) return String(await read(url));
  // A rebuild keeps the manifest's name, and removes the files that a cached copy names.
  const response = await fetch(url, { cache: "no-cache" });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.text();
}

/** `address` is that of the engine's folder or manifest. */
export async function findEngine(address: string, lang: string): Promise<OwnEngine> {
  const [url, isChinese] = [manifestUrl(address), lang.startsWith("zh")];
  const text = await readText(url).catch(({ message }: Error) => {
    throw new Error(isChinese ? `无法加载引擎 ${url}：${message}` : `Cannot load the engine ${url}: ${message}`);
  });
  const { module, protocol } = readManifest(text, { place: url.href, version: ENGINE_VERSION, isChinese });
  return { script: new URL(`${module}.js`, url).href, protocol: protocol.name, first: protocol.scenarios[0].id };
}

/** Completes a scenario's short name. An empty source stands for the first scenario. */
export function sourceFor({ protocol, first }: OwnEngine, source: string): string {
  if (source === "" || source === `${protocol}/`) return first;
  return /^[\w-]+$/.test(source) ? `${protocol}/${source}` : source;
}
