// Renders moments of an animated SVG (`src/view/draw/animation/`) as pixels.
//
// Chromium caches the document of each SVG image that it has drawn, so pausing a full copy for each frame takes gigabytes.
// Instead, one hidden copy is in the page, and each frame is a small still of the shapes that it shows.

import { html } from "../../embed/dom.ts";
import type { Animation } from "./svg.ts";

const STYLE = /<style>([^]*?)<\/style>/;

/** Parses the image. The page's content security policy allows styles only through the CSSOM. */
function parse(svg: string) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(STYLE.exec(svg)?.[1] ?? "");
  const markup = svg.replace(STYLE, "").replace(/(<[^>]* )style=/g, "$1data-style=");
  const root = new DOMParser().parseFromString(markup, "image/svg+xml").documentElement;
  for (const group of root.querySelectorAll<SVGElement>("[data-style]")) group.style.cssText = group.dataset.style ?? "";
  root.style.setProperty("--play", "paused");
  return { root, sheet };
}

/** The rules without keyframes, and with a fixed theme: an image would follow the system's instead of the page's. */
function stillRules(sheet: CSSStyleSheet, isDark: boolean) {
  const rules = [...sheet.cssRules].flatMap((rule) => (isDark && rule instanceof CSSMediaRule && rule.conditionText.includes("dark") ? [...rule.cssRules] : rule));
  return rules.filter((rule) => rule instanceof CSSStyleRule);
}

/** The markup of what an element shows now. Only groups are animated. */
function stillMarkup(element: Element): string {
  if (!element.matches("svg, g")) return new XMLSerializer().serializeToString(element);
  const style = getComputedStyle(element);
  if (style.visibility === "hidden") return "";
  const attributes = [...element.attributes].filter(({ name }) => !name.endsWith("style")).map(({ name, value }) => `${name}="${value}"`);
  const state = `visibility:visible;translate:${style.translate};stroke-dashoffset:${style.strokeDashoffset}`;
  return `<${element.tagName} ${attributes.join(" ")} style="${state}">${[...element.children].map(stillMarkup).join("")}</${element.tagName}>`;
}

export function openRasterizer({ svg, width, height }: Animation, isDark: boolean) {
  const context = html("canvas", { width, height }).getContext("2d", { willReadFrequently: true });
  if (!context) throw new Error("The canvas is unavailable.");
  const { root, sheet } = parse(svg);
  const rules = stillRules(sheet, isDark);
  // The first shape is the paper, whose corners are round. A GIF's are not.
  const paper = rules.findLast(({ selectorText }) => root.querySelector("rect")?.matches(selectorText));
  const style = `<style>${rules.map(({ cssText }) => cssText).join("")}svg{background:${paper?.style.fill ?? "white"}}</style>`;
  // `display: none` would cancel the animations.
  const host = html("div", { inert: true });
  host.style.cssText = "position:fixed;contain:strict;opacity:0";
  Object.assign(host.attachShadow({ mode: "closed" }), { adoptedStyleSheets: [sheet] }).append(root);
  document.body.append(host);
  const animations = root.getAnimations({ subtree: true });
  return {
    /** Opaque RGBA pixels. The page can draw and take input while the image loads. */
    async render(timeMs: number) {
      for (const animation of animations) animation.currentTime = timeMs;
      const src = `data:image/svg+xml,${encodeURIComponent(stillMarkup(root).replace(">", `>${style}`))}`;
      const image = new Image();
      await new Promise((onload, onerror) => Object.assign(image, { onload, onerror, src }));
      context.drawImage(image, 0, 0);
      return new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
    },
    close: () => host.remove(),
  };
}
