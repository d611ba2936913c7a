// @ts-check
// Measures each tour of a built site in headless Chromium: how soon its strip is complete, and the frame rate of a drag.
//   node benches/web/bench-tour.mjs [FOLDER]
/* global document, requestAnimationFrame -- `drag` and `open` run in the page. */

import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, join } from "node:path";
import { serve } from "../../src/site/serve.mjs";

/** @type {typeof import("../../tests/e2e/node_modules/@playwright/test")} */
const { chromium } = createRequire(new URL("../../tests/e2e/package.json", import.meta.url))("@playwright/test");

const DRAG_MS = 4_000;
const folder = process.argv[2] ?? "dist";

/**
 * Moves a slider from end to end, one position per frame, and returns the frames per second.
 * @param {Element} slider
 * @param {number} durationMs
 */
async function drag(slider, durationMs) {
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

/**
 * Chooses a tour, and returns the time until its strip is drawn. That includes fetching and running the script.
 * @param {Element} picker
 * @param {string} protocol
 */
async function open(picker, protocol) {
  const start = performance.now();
  /** @type {HTMLSelectElement} */ (picker).value = protocol;
  picker.dispatchEvent(new Event("change", { bubbles: true }));
  while (!document.querySelector(".what-if-strip text")) await new Promise(requestAnimationFrame);
  return performance.now() - start;
}

const site = await serve({ folder, base: "/" });
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox", "--disable-background-networking", "--disable-component-update"],
});
try {
  console.log("\nTours in Chromium, without a GPU (targets: 500 ms, 60 frames per second)");
  for (const protocol of readdirSync(join(folder, "tours")).map((name) => basename(name, ".lamp"))) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
    await page.goto(`${site.url}?view=watch#${protocol}/${protocol.endsWith("commit") ? "commit" : "calm"}`);
    await page.locator(".stage .party").first().waitFor();
    const openMs = await page.locator(".scenario select").evaluate(open, protocol);
    const track = await page.locator(".tour-track input").evaluate(drag, DRAG_MS);
    // The strip is offered from the middle of each tour.
    await page.locator(".tour-track input").fill("600");
    await page.locator(".has-strip").waitFor();
    const marker = await page.locator(".what-if-strip input").evaluate(drag, DRAG_MS);
    console.log(`  ${protocol.padEnd(18)} strip ${openMs.toFixed(0)} ms, track ${track.toFixed(0)} fps, marker ${marker.toFixed(0)} fps`);
    await page.close();
  }
} finally {
  await browser.close();
  await site.close();
}
