// Draws a script's stops and its animation as files.

import { strToU8, zipSync } from "fflate";
import type { Animation } from "../analysis/animation/svg.ts";
import { type Module, ModuleError, importScript } from "../analysis/module.ts";
import { lang, say } from "../analysis/page.ts";
import { html } from "../embed/dom.ts";
import { PNG_SCALE, SLIDE_SIZE, type Slide, type Slides, numbered } from "../embed/slides.ts";

/** Defined by `src/tools/site/analysis.mjs`. */
declare const GIF_SCRIPT: string;

export type StillFormat = "svg" | "png";

/** `engine` has the script open. */
export async function drawSlides(engine: Module, width: number, hasCaptions: boolean): Promise<Slide[]> {
  const { slides } = await engine.json<Slides>("draw", { picture: "slides", ...SLIDE_SIZE, width, has_captions: hasCaptions }, lang);
  return slides;
}

async function imageOf({ svg, list }: Slide): Promise<HTMLImageElement> {
  const image = html("img", { src: `data:image/svg+xml,${encodeURIComponent(svg)}`, alt: list.label });
  await image.decode();
  return image;
}

export async function stillOf(slide: Slide, format: StillFormat): Promise<Uint8Array<ArrayBuffer>> {
  if (format === "svg") return new Uint8Array(strToU8(slide.svg));
  const canvas = html("canvas", { width: PNG_SCALE * slide.list.width, height: PNG_SCALE * slide.list.height });
  canvas.getContext("2d")?.drawImage(await imageOf(slide), 0, 0, canvas.width, canvas.height);
  const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (!blob) throw new ModuleError(say("The browser could not render the PNG. Try SVG.", "浏览器无法生成 PNG。请改存为 SVG。"), false);
  return new Uint8Array(await blob.arrayBuffer());
}

/** Browsers block a page that saves many files at once. */
export async function archiveOf(slides: Slide[], format: StillFormat, stem: string): Promise<Uint8Array<ArrayBuffer>> {
  const files: Record<string, Uint8Array> = {};
  for (const [index, slide] of slides.entries()) files[`${numbered(stem, index, slides.length)}.${format}`] = await stillOf(slide, format);
  return new Uint8Array(zipSync(files));
}

/** Only the browser's own PDF writer has the reader's fonts. `sheet` is all that the page prints. */
export async function printSlides(slides: Slide[], sheet: HTMLElement): Promise<void> {
  const [{ list }] = slides;
  const size = new CSSStyleSheet();
  size.replaceSync(`@page { size: ${String(list.width)}px ${String(list.height)}px; margin: 0; }`);
  document.adoptedStyleSheets = [size];
  sheet.replaceChildren(...(await Promise.all(slides.map(imageOf))));
  addEventListener("afterprint", () => sheet.replaceChildren(), { once: true });
  print();
}

export const drawAnimation = (engine: Module, width: number) => engine.json<Animation>("draw", { picture: "animation", width }, lang);

/** `report` gets the share that is done, and may throw to cancel. */
export async function gifOf(animation: Animation, isDark: boolean, report: (share: number) => void): Promise<Blob> {
  const failure = say("The GIF encoder could not be loaded. Check your connection.", "无法加载 GIF 编码器。请检查网络连接。");
  const { encodeGif } = await importScript<typeof import("../analysis/animation/gif.ts")>(GIF_SCRIPT, failure);
  return encodeGif(animation, isDark, (done, total) => report(done / total));
}
