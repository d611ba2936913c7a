// @ts-check
// Measures the histogram of the first Raft lesson: the time from each move of its slider to the first bars and to the last run.
//   node benches/web/bench-histogram.mjs [FOLDER]
/* global requestAnimationFrame -- `move` runs in the page. */

import { withBrowser } from "./browser.mjs";

/**
 * @param {Element} slider
 * @param {number} position
 */
async function move(slider, position) {
  const chart = /** @type {Element} */ (/** @type {ShadowRoot} */ (slider.getRootNode()).querySelector(".chart"));
  const total = () => chart.firstElementChild?.textContent;
  let taskMs = 0;
  const observer = new PerformanceObserver((list) => (taskMs = Math.max(taskMs, ...list.getEntries().map(({ duration }) => duration))));
  observer.observe({ type: "longtask" });
  const [before, start] = [total(), performance.now()];
  /** @param {() => boolean} holds */
  const until = async (holds) => {
    while (!holds()) await new Promise(requestAnimationFrame);
    return performance.now() - start;
  };
  /** @type {HTMLInputElement} */ (slider).valueAsNumber = position;
  slider.dispatchEvent(new Event("input", { bubbles: true }));
  const firstMs = await until(() => total() !== before);
  const allMs = await until(() => chart.ariaBusy === "false");
  observer.disconnect();
  return { firstMs, allMs, taskMs };
}

await withBrowser(async (browser, url) => {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await page.goto(`${url}learn/raft/1-an-election.html`);
  await page.locator(".place[data-scenario='timeouts.lamp'] .show").dispatchEvent("click");
  await page.locator('.chart[aria-busy="false"]').waitFor({ timeout: 120_000 });
  const slider = page.locator(".choices [type=range]");
  const moves = [];
  for (let position = Number(await slider.getAttribute("max")); position >= 0; position -= 1) moves.push(await slider.evaluate(move, position));
  const [first, all, task] = [moves.map((it) => it.firstMs), moves.map((it) => it.allMs), moves.map((it) => it.taskMs)].map((times) => Math.max(...times));
  console.log("\nThe election histogram, at the slowest position of its slider (target: first bars in 300 ms)");
  console.log(`  first bars ${first.toFixed(0)} ms, all runs ${(all / 1_000).toFixed(1)} s, longest task ${task > 0 ? `${task.toFixed(0)} ms` : "under 50 ms"}`);
});
