// @ts-check
// Reads `engine.json`, which `lamplight build` writes beside a user's engine. The element and the npm command share this.

/**
 * @typedef {object} EngineManifest
 * @property {string} lamplight The version that the engine was built for.
 * @property {{ name: string, scenarios: { id: string }[] }} protocol As in `static/catalogue.json`.
 * @property {string} module The name of its two files, without `.js` and `_bg.wasm`.
 * @property {string[]} sources The paths of its source files, below `source/NAME/`.
 */

export const MANIFEST_FILE = "engine.json";
export const PROTOCOL_NAME = /^[a-z][a-z0-9-]{0,39}$/;
const LENGTH_MAX = 1_000_000;
const VERSION = /^[\w.+-]{1,60}$/;

/** @param {string} text */
function parse(text) {
  try {
    return text.length <= LENGTH_MAX ? JSON.parse(text) : undefined;
  } catch {
    return undefined;
  }
}

/** @type {(pattern: RegExp, value: unknown) => boolean} */
const matches = (pattern, value) => typeof value === "string" && pattern.test(value);

/**
 * Whether it has every field, and names only files in its own folder.
 * @param {EngineManifest} manifest
 */
function isComplete({ protocol, module, sources }) {
  return (
    matches(PROTOCOL_NAME, protocol?.name) &&
    matches(new RegExp(`^engine-${protocol.name}-[0-9a-f]{16}$`), module) &&
    Array.isArray(protocol.scenarios) &&
    protocol.scenarios.length > 0 &&
    protocol.scenarios.every((scenario) => matches(new RegExp(`^${protocol.name}/[a-z0-9-]+$`), scenario?.id)) &&
    Array.isArray(sources) &&
    sources.every((path) => matches(/^[^\\]+\.rs$/, path) && !path.split("/").includes(".."))
  );
}

/**
 * Throws if the text is not the manifest of an engine for this version.
 * @param {string} text
 * @param {{ place: string, version: string, isChinese: boolean }} context `place` names the engine in errors.
 * @returns {EngineManifest}
 */
export function readManifest(text, { place, version, isChinese }) {
  const manifest = parse(text);
  if (manifest?.lamplight === version && isComplete(manifest)) return manifest;
  if (matches(VERSION, manifest?.lamplight) && manifest.lamplight !== version) {
    throw new Error(
      isChinese
        ? `引擎 ${place} 是为 Lamplight ${manifest.lamplight} 构建的，而当前版本是 ${version}。请让 lamplight-sdk 与 npm 包使用同一版本，然后重新构建。`
        : `The engine ${place} was built for Lamplight ${manifest.lamplight}, but this is ${version}. Use the same version of lamplight-sdk and the npm package, and build it again.`,
    );
  }
  throw new Error(isChinese ? `${place} 不是 \`lamplight build\` 生成的引擎。` : `${place} is not an engine that \`lamplight build\` wrote.`);
}
