// @ts-check
// Measures each tour of a built site in headless Chromium: how soon its strip is complete, the frame rate of a drag, and the ring's controls.
//   node benches/web/bench-tour.mjs [FOLDER]
/* global document, MutationObserver, requestAnimationFrame -- `open` and `type` run in the page. */

import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { DRAG_MS, FOLDER, drag, withBrowser } from "./browser.mjs";

const RING = "consistent-hashing";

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

/**
 * Types 50 keys, and returns the median time until the stage shows one.
 * @param {Element} box
 */
async function type(box) {
  const stage = /** @type {Element} */ (document.querySelector(".stage"));
  const times = [];
  for (let number = 0; number < 50; number += 1) {
    const [key, start] = [`key-${String(number)}`, performance.now()];
    /** @type {HTMLInputElement} */ (box).value = key;
    await new Promise((resolve) => {
      const observer = new MutationObserver(() => {
        if (stage.querySelector(".cursor")) resolve(observer.disconnect());
      });
      observer.observe(stage, { subtree: true, childList: true, characterData: true });
      box.dispatchEvent(new Event("input", { bubbles: true }));
    });
    times.push(performance.now() - start);
    await new Promise(requestAnimationFrame);
  }
  return times.sort((a, b) => a - b)[times.length / 2];
}

/**
 * @param {import("../../tests/e2e/node_modules/@playwright/test").Page} page
 * @param {string} url
 */
async function measureRing(page, url) {
  // At this stop, the ring has 1,000 keys.
  await page.goto(`${url}?tour=${RING}&rev=2&stop=15`);
  const typedMs = await page.locator(".command-box input").evaluate(type);
  const slider = await page.locator("input.picture-input").evaluate(drag, DRAG_MS);
  const track = await page.locator(".tour-track input").evaluate(drag, DRAG_MS);
  console.log(`  ${RING} typed key ${typedMs.toFixed(0)} ms, slider ${slider.toFixed(0)} fps, track ${track.toFixed(0)} fps`);
}

await withBrowser(async (browser, url) => {
  console.log("\nTours in Chromium, without a GPU (targets: 500 ms, 60 frames per second)");
  // The subfolders hold the scripts of guided scenarios.
  const scripts = readdirSync(join(FOLDER, "tours")).filter((name) => name.endsWith(".lamp"));
  for (const protocol of scripts.map((name) => basename(name, ".lamp"))) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
    if (protocol === RING) {
      await measureRing(page, url);
      await page.close();
      continue;
    }
    await page.goto(`${url}?view=watch#${protocol}/${protocol.endsWith("commit") ? "commit" : "calm"}`);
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
});
