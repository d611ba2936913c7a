// @ts-check
/* global document, requestAnimationFrame -- `observe` runs in the page. */
// Measures a first visit on a throttled connection: until the first page's poster moves, until its engine is ready, and the layout shift.

import { createRequire } from "node:module";
import { serve } from "../../src/site/serve.mjs";

const { chromium } = createRequire(new URL("../../tests/e2e/package.json", import.meta.url))("@playwright/test");

const RUNS = 5;
/** Chromium's "Fast 4G" and "Slow 4G" presets, in bytes per second and milliseconds. */
const CONNECTIONS = {
  "fast 4G": { downloadThroughput: (9e6 / 8) * 0.9, uploadThroughput: (1.5e6 / 8) * 0.9, latency: 165 },
  "slow 4G": { downloadThroughput: (1.6e6 / 8) * 0.9, uploadThroughput: (750e3 / 8) * 0.9, latency: 562.5 },
};
const VIEWPORTS = { laptop: { width: 1366, height: 650 }, phone: { width: 375, height: 667 } };

/** In the page. The times count from the first request, which the site's own address redirects. */
async function observe() {
  let shift = 0;
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) shift += Number(Reflect.get(entry, "value"));
  }).observe({ type: "layout-shift", buffered: true });
  const figure = document.querySelector("lamplight-cluster");
  while (!figure?.shadowRoot?.querySelector(".captions")) await new Promise(requestAnimationFrame);
  const ready = performance.now();
  await new Promise((resolve) => setTimeout(resolve, 1_000));
  const poster = performance.getEntriesByType("resource").find(({ name }) => name.includes("/first-page/"));
  const painted = performance.getEntriesByName("first-contentful-paint")[0].startTime;
  const moves = Math.max(painted, poster ? poster.startTime + poster.duration : ready);
  return { origin: performance.timeOrigin, moves, ready, shift };
}

const site = await serve({ folder: process.env.PAGE || "dist", brotli: true });
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM || "/usr/bin/chromium",
  args: ["--no-sandbox", "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run"],
});

/** @type {(values: number[]) => number} */
const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

for (const [connection, conditions] of Object.entries(CONNECTIONS)) {
  for (const [device, viewport] of Object.entries(VIEWPORTS)) {
    const runs = [];
    for (let run = 0; run < RUNS; run += 1) {
      const context = await browser.newContext({ viewport, serviceWorkers: "block" });
      const page = await context.newPage();
      const session = await context.newCDPSession(page);
      await session.send("Network.enable");
      await session.send("Network.emulateNetworkConditions", { offline: false, ...conditions });
      const started = Date.now();
      await page.goto(site.url, { waitUntil: "commit" });
      await page.waitForURL(/welcome/, { waitUntil: "domcontentloaded" });
      const { origin, moves, ready, shift } = await page.evaluate(observe);
      runs.push({ moves: origin - started + moves, ready: origin - started + ready, shift });
      await context.close();
    }
    const [moves, ready] = [runs.map((run) => run.moves), runs.map((run) => run.ready)].map((times) => Math.round(median(times)));
    console.log(`  first page, ${connection}, ${device}: the poster moves after ${moves} ms, the figure is live after ${ready} ms, layout shift ${Math.max(...runs.map((run) => run.shift)).toFixed(4)}`);
  }
}
await browser.close();
await site.close();
