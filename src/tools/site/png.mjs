// @ts-check
// Converts a picture to PNG, because chat programs and search engines do not preview SVG.

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

/** A font from npm gives every machine the same image. It has no Chinese. */
const FONTS = ["DejaVuSansCondensed", "DejaVuSansCondensed-Bold"];
const FAMILY = "DejaVu Sans Condensed";

async function load() {
  const tools = createRequire(join(process.env.NODE_TOOLS_DIR ?? "", "package.json"));
  const { initWasm, Resvg } = tools("@resvg/resvg-wasm");
  await initWasm(readFileSync(tools.resolve("@resvg/resvg-wasm/index_bg.wasm")));
  const fontBuffers = FONTS.map((name) => readFileSync(tools.resolve(`dejavu-fonts-ttf/ttf/${name}.ttf`)));
  return { Resvg, font: { fontBuffers, defaultFontFamily: FAMILY, sansSerifFamily: FAMILY, monospaceFamily: FAMILY } };
}

/** @type {ReturnType<typeof load> | undefined} */
let loading;

/** @type {(svg: string, width: number) => Promise<Uint8Array>} */
export async function png(svg, width) {
  const { Resvg, font } = await (loading ??= load());
  return new Resvg(svg, { font, background: "white", fitTo: { mode: "width", value: width } }).render().asPng();
}
