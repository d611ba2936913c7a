// @ts-check
// Records the site's own figures with the recorder of `npx lamplight figures`. That is TypeScript, which this Node cannot import.

import { createHash } from "node:crypto";
import { createRequire } from "node:module";
import { join } from "node:path";

/** @import { Run } from "./guided.mjs" */
/** @typedef {typeof import("./package/figures/record.ts")} Recorder */
/** @typedef {{ width: number, height: number, bytes: Uint8Array }} Packed */

/** @type {Promise<Recorder> | undefined} */
let bundled;

/** @returns {Promise<Recorder>} */
function recorder() {
  const { buildSync } = createRequire(join(process.env.NODE_TOOLS_DIR ?? "", "package.json"))("esbuild");
  const bundle = () => buildSync({ entryPoints: ["src/tools/site/package/figures/record.ts"], bundle: true, platform: "node", format: "esm", write: false }).outputFiles[0].text;
  return (bundled ??= import(`data:text/javascript,${encodeURIComponent(bundle())}`));
}

/**
 * Opens a script again in one language, and records it with its controls.
 * @param {Run} run
 * @param {{ script: string, lang: string, sizes: { width: number, height: number }[], hasLink?: boolean, stopsMax?: number }} wanted
 * @returns {Promise<Packed[]>}
 */
export async function recordScript(run, { script, lang, sizes, ...options }) {
  await run.speak(lang);
  await run.load({ file: script, carrier: "thread" });
  return (await recorder()).record(/** @type {any} */ (run), sizes, { hasFaults: true, ...options });
}

/** @type {(run: Run, size: { width: number, height: number }) => ReturnType<Recorder["drawFirstStop"]>} */
export const drawFirstStop = async (run, size) => (await recorder()).drawFirstStop(/** @type {any} */ (run), size, true);

/**
 * Writes recordings under names that change with their content, so that a cache cannot pair an old one with a new engine.
 * @param {Packed[]} recordings
 * @param {string} stem
 * @param {(path: string, bytes: Uint8Array) => void} write
 * @returns {import("../../web/embed/prepared.ts").RecordingFile[]}
 */
export const writeRecordings = (recordings, stem, write) =>
  recordings.map(({ bytes, ...size }) => {
    const path = `${stem}.${createHash("sha256").update(bytes).digest("hex").slice(0, 12)}.bin`;
    write(path, bytes);
    return { path, ...size };
  });
