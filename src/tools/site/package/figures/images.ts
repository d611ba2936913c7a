// Converts slides to PNG and PDF. The package has this as `bin/images.mjs`, which only these formats load.

import { Resvg, initWasm } from "@resvg/resvg-wasm";
import type { Item } from "../../../../web/embed/display-list.ts";
import { PNG_SCALE, type Slides } from "../../../../web/embed/slides.ts";
import { fontsFor, packaged, textRuns } from "./fonts.ts";
import { toPdf } from "./pdf.ts";

const textOf = ({ shape }: Item): string => (shape.type === "group" ? shape.items.map(textOf).join("") : shape.type === "text" ? shape.text : "");
const allText = ({ slides }: Slides) => slides.flatMap(({ list }) => list.layers.flatMap(({ items }) => items.map(textOf))).join("");

export const pdfOf = (slides: Slides, fontPaths: string[]) => toPdf(slides, fontsFor(allText(slides), fontPaths));

export async function pngsOf(slides: Slides, fontPaths: string[]): Promise<Uint8Array[]> {
  const text = allText(slides);
  const fonts = fontsFor(text, fontPaths);
  // resvg takes one family, and searches the others only for what that one lacks. Its search would pick Japanese forms.
  const [wide] = textRuns(/\p{sc=Han}/u.exec(text)?.[0] ?? "", 0, fonts);
  const family = (wide?.font ?? fonts[0]).face.familyName;
  await initWasm(packaged("resvg.wasm.gz"));
  const options = { font: { fontBuffers: fonts.map(({ bytes }) => bytes), defaultFontFamily: family }, fitTo: { mode: "zoom", value: PNG_SCALE } };
  return slides.slides.map(({ svg }) => new Resvg(svg.replace(/ font-family="[^"]*"/, ""), options).render().asPng());
}
