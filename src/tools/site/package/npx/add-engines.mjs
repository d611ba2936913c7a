// @ts-check
// Adds users' engines to the built site. The workbench loads only the engines that its document lists, so no link can add one.

import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { MANIFEST_FILE, readManifest } from "../../../../web/embed/engine-manifest.js";
import { lang, message } from "./messages.mjs";
import { encodePath, restamp, textOf } from "./restamp.mjs";

/** @import { Site } from "./restamp.mjs" */
/** @typedef {import("../../../../web/embed/engine-manifest.js").EngineManifest} EngineManifest */

const TOPIC = { title: { en: "Your protocols", zh: "你的协议" } };

/** @param {string} place */
const manifestPath = (place) => (place.endsWith(".json") ? place : join(place, MANIFEST_FILE));
/** @param {string} place */
export const engineFolder = (place) => dirname(manifestPath(place));
/** @param {EngineManifest} manifest */
const filesOf = ({ module, protocol, sources }) => ({ engine: [`${module}.js`, `${module}_bg.wasm`], source: sources.map((path) => `source/${protocol.name}/${path}`) });

/**
 * Throws if two protocols have the same name. Scripts and files ignore hyphens in names.
 * @param {Site} site
 * @param {EngineManifest[]} manifests
 */
export function checkNames(site, manifests) {
  const taken = [...site.keys()].flatMap((path) => /^engine-(.+)-[0-9a-f]{16}\.js$/.exec(path)?.[1] ?? []);
  for (const { name } of manifests.map(({ protocol }) => protocol)) {
    if (taken.some((other) => other.replaceAll("-", "") === name.replaceAll("-", ""))) throw new Error(message("nameTaken", name));
    taken.push(name);
  }
}

/**
 * Lists the engines in the workbench, which then opens on the first of them.
 * @param {string} html
 * @param {EngineManifest[]} manifests
 */
function listEngines(html, manifests) {
  const links = manifests.map(({ module, protocol }) => {
    const card = JSON.stringify({ ...protocol, topic: TOPIC }).replace(/[&"<>]/g, (mark) => `&#${mark.charCodeAt(0)};`);
    // `data-scenarios` names those that have a poster.
    return `<link id="engine-${protocol.name}" rel="engine" href="./${module}.js" data-wasm="./${module}_bg.wasm" data-scenarios="" data-protocol="${card}">\n`;
  });
  return html
    .replace(/ data-(welcome|home)="[^"]*"/, ` data-home="${manifests[0].protocol.scenarios[0].id}"`)
    .replace(/<script src="\.\/early\.js"/, (script) => links.join("") + script);
}

/**
 * The files that the engines add to the site or change in it.
 * @param {Site} site
 * @param {string[]} places Each engine's folder or manifest.
 * @param {string} version
 * @param {boolean} addsSource Whether the site gets the source files that an engine has.
 */
export function addEngines(site, places, version, addsSource) {
  /** @type {Map<string, Buffer>} */
  const changed = new Map();
  if (!places.length) return changed;
  /** @param {string} file */
  const read = (file) => {
    if (!existsSync(file)) throw new Error(message("noEngine", file));
    return readFileSync(file);
  };
  const manifests = places.map(manifestPath).map((place) => {
    const built = readManifest(String(read(place)), { place, version, isChinese: lang === "zh" });
    const manifest = addsSource ? built : { ...built, sources: [] };
    for (const path of Object.values(filesOf(manifest)).flat()) changed.set(path, read(join(dirname(place), path)));
    // For `embed.html` and the element.
    changed.set(`engine-${manifest.protocol.name}.json`, Buffer.from(JSON.stringify(manifest)));
    return manifest;
  });
  checkNames(site, manifests);
  for (const page of ["index.html", "editor.html", "editor.zh.html"].filter((name) => site.has(name))) changed.set(page, Buffer.from(listEngines(textOf(site, page), manifests)));
  restamp(site, changed, ({ protocols }) => {
    for (const manifest of manifests) {
      const { engine, source } = filesOf(manifest);
      protocols[manifest.protocol.name] = { engine, source: source.map(encodePath) };
    }
  });
  return changed;
}

/**
 * Like `addEngines`, as an overlay for the server that follows rebuilds. While an engine is unusable, the last good one stays.
 * @param {Site} site
 * @param {string[]} places
 * @param {string} version
 */
export function followEngines(site, places, version) {
  const writeTimes = () => places.map(manifestPath).map((file) => existsSync(file) && statSync(file).mtimeMs).join();
  let seen = writeTimes();
  let changed = addEngines(site, places, version, true);
  return (/** @type {string} */ path) => {
    try {
      const before = seen;
      seen = writeTimes();
      if (seen !== before) changed = addEngines(site, places, version, true);
    } catch (error) {
      console.error(error instanceof Error ? error.message : error);
    }
    return changed.get(path);
  };
}
