// @ts-check
// What the benchmarks in the browser share.
/* global requestAnimationFrame -- `drag` runs in the page. */

import { createRequire } from "node:module";
import { serve } from "../../src/tools/site/serve.mjs";

/** @type {typeof import("../../tests/e2e/node_modules/@playwright/test")} */
const { chromium } = createRequire(new URL("../../tests/e2e/package.json", import.meta.url))("@playwright/test");

export const DRAG_MS = 4_000;
/** The built site. */
export const FOLDER = process.argv[2] ?? "dist";

/**
 * Moves a slider from end to end, one position per frame, and returns the frames per second.
 * @param {Element} slider
 * @param {number} durationMs
 */
export async function drag(slider, durationMs) {
  const input = /** @type {HTMLInputElement} */ (slider);
  const start = performance.now();
  let frames = 0;
  for (; performance.now() - start < durationMs; frames += 1) {
    input.valueAsNumber = (Number(input.max) * (performance.now() - start)) / durationMs;
    input.dispatchEvent(new Event("input", { bubbles: true }));
    await new Promise(requestAnimationFrame);
  }
  return (1_000 * frames) / durationMs;
}

export const launch = () =>
  chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    args: ["--no-sandbox", "--disable-background-networking", "--disable-component-update"],
  });

/**
 * Serves the site, and starts headless Chromium.
 * @param {(browser: import("../../tests/e2e/node_modules/@playwright/test").Browser, url: string) => Promise<void>} measure
 */
export async function withBrowser(measure) {
  const site = await serve({ folder: FOLDER, base: "/" });
  const browser = await launch();
  try {
    await measure(browser, site.url);
  } finally {
    await browser.close();
    await site.close();
  }
}
