// @ts-check
// Measures a reader's moves at the end of each tour: how soon the picture reacts, the time to the verdict, the longest task
// of the page, and the frame rate while the knob of their own run is dragged.
//   node benches/web/bench-moves.mjs [FOLDER]
/* global document, requestAnimationFrame -- `crash` runs in the page. */

import { DRAG_MS, drag, withBrowser } from "./browser.mjs";

const TOURS = ["raft", "paxos", "two-phase-commit", "consistent-hashing"];
const NODES = ["n1", "n2", "n3"];

/**
 * Presses a menu's Crash, and waits for the verdict.
 * @param {Element} item
 * @param {string} node
 */
async function crash(item, node) {
  let taskMs = 0;
  const observer = new PerformanceObserver((list) => (taskMs = Math.max(taskMs, ...list.getEntries().map(({ duration }) => duration))));
  observer.observe({ type: "longtask" });
  const start = performance.now();
  /** @param {string} selector */
  const until = async (selector) => {
    while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
    return performance.now() - start;
  };
  /** @type {HTMLElement} */ (item).click();
  const reactionMs = await until(`.stage [data-key=${node}].is-down`);
  const verdictMs = await until(".caption .is-verdict");
  await new Promise(requestAnimationFrame);
  observer.disconnect();
  return { reactionMs, verdictMs, taskMs };
}

await withBrowser(async (browser, url) => {
  console.log("\nThe slowest of three moves (targets: reaction 100 ms, verdict 6 s, task 50 ms, 60 frames per second)");
  for (const tour of TOURS) {
    const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
    await page.goto(`${url}?tour=${tour}`);
    await page.locator(".tour-track input").press("End");
    await page.locator(".goals.is-wide").waitFor();
    const moves = [];
    for (const node of NODES) {
      await page.locator(`.stage [data-key=${node}]`).first().click();
      moves.push(await page.getByRole("menuitem", { name: "Crash", exact: true }).evaluate(crash, node));
    }
    const [reaction, verdict] = [Math.max(...moves.map((it) => it.reactionMs)), Math.max(...moves.map((it) => it.verdictMs))];
    const task = Math.max(...moves.map((it) => it.taskMs));
    const rate = await page.locator(".tour-track input").evaluate(drag, DRAG_MS);
    const longest = task > 0 ? `${task.toFixed(0)} ms` : "under 50 ms";
    console.log(`  ${tour.padEnd(18)} reaction ${reaction.toFixed(0)} ms, verdict ${(verdict / 1_000).toFixed(1)} s, task ${longest}, track ${rate.toFixed(0)} fps`);
    await page.close();
  }
});
