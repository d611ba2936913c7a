// Measures a figure in a page of docs: until there is something to look at, until it can be used, and what it costs the
// page; beside it asciinema-player from npm, on the same page. Read it as ratios, because machines are noisy.

import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hostWithGzip } from "./slow-host.mjs";

const { chromium } = createRequire(new URL("../../tests/e2e/package.json", import.meta.url))("@playwright/test");

const ASCIINEMA = "3.18.0";
const RUNS = 9;

const folder = mkdtempSync(join(tmpdir(), "lamplight-bench-"));
writeFileSync(join(folder, "package.json"), '{ "private": true }');
execFileSync("npm", ["install", "--no-fund", "--no-audit", "--loglevel=error", `asciinema-player@${ASCIINEMA}`], { cwd: folder, stdio: "inherit" });
cpSync("dist", join(folder, "lamplight"), { recursive: true });
const lines = Array.from({ length: 300 }, (_, at) => JSON.stringify([at / 10, "o", `line ${at} of a recording\r\n`]));
writeFileSync(join(folder, "demo.cast"), [JSON.stringify({ version: 2, width: 80, height: 24 }), ...lines].join("\n"));
const player = "node_modules/asciinema-player/dist/bundle/asciinema-player";
// Both are far below the window, and are asked for when they are seen. The player is the only one that needs a script for that.
writeFileSync(
  join(folder, "index.html"),
  `<!DOCTYPE html><html lang="en"><meta charset="utf-8"><title>Docs</title><link rel="icon" href="data:,">
  <link rel="stylesheet" href="${player}.css"><script defer src="${player}.min.js"></script>
  <link rel="stylesheet" href="lamplight/embed/lamplight.css"><script type="module" src="lamplight/embed/lamplight.js"></script>
  <style>.away { height: 3000px } #player { height: 500px }</style>
  <p>Docs.</p><div class="away"></div>
  <lamplight-cluster scenario="raft/calm"></lamplight-cluster><div class="away"></div><div id="player"></div><p>The end.</p>`,
);

const site = await hostWithGzip(folder);
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM || "/usr/bin/chromium",
  args: ["--no-sandbox", "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run"],
});

/** In the page: scrolls to one of the two, and says what happened until it could be used. */
const see = async (isPlayer) => {
  const costs = { shift: 0, longest: 0 };
  const watch = new PerformanceObserver((list) => {
    for (const { entryType, value, duration } of list.getEntries()) {
      if (entryType === "layout-shift") costs.shift += value;
      else costs.longest = Math.max(costs.longest, duration);
    }
  });
  for (const type of ["layout-shift", "longtask"]) watch.observe({ type });
  const place = document.querySelector(isPlayer ? "#player" : "lamplight-cluster");
  const painted = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
  const until = async (is) => {
    while (!is()) await painted();
    return performance.now() - started;
  };
  const started = performance.now();
  const ready = isPlayer
    ? new Promise((done) => {
        const made = AsciinemaPlayer.create("demo.cast", place, { preload: true, poster: "npt:0:05" });
        made.addEventListener("ready", done);
      })
    : new Promise((done) => place.addEventListener("ready", done, { once: true }));
  place.scrollIntoView();
  const poster = until(() => (isPlayer ? place.textContent.includes("line 4") : place.shadowRoot.querySelector(".poster, .party")));
  const usable = ready.then(painted).then(() => performance.now() - started);
  const times = [await poster, await usable];
  await new Promise((done) => setTimeout(done, 300));
  watch.disconnect();
  return [...times, costs.longest, costs.shift];
};

const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];
const line = (...cells) => console.log(`  ${cells.map((cell, at) => (at ? String(cell).padStart(18) : cell.padEnd(56))).join("")}`);

try {
  const found = { figure: [], player: [] };
  for (let run = 0; run < RUNS; run += 1) {
    const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, ignoreHTTPSErrors: true });
    const page = await context.newPage();
    // Those of workers, too, which the page itself does not see.
    const fetched = [];
    page.on("requestfinished", (request) => {
      if (request.resourceType() !== "document") fetched.push(request.sizes().then(({ responseBodySize }) => [request.url(), responseBodySize]));
    });
    await page.goto(site.url, { waitUntil: "networkidle" });
    // Now the one first, now the other.
    for (const isPlayer of run % 2 ? [true, false] : [false, true]) {
      found[isPlayer ? "player" : "figure"].push(await page.evaluate(see, isPlayer));
    }
    const all = await Promise.all(fetched);
    for (const one of ["player", "figure"]) {
      const own = all.filter(([url]) => /asciinema|\.cast$/.test(url) === (one === "player"));
      found[one].at(-1).push(own.reduce((sum, [, bytes]) => sum + bytes, 0) / 1000);
    }
    await context.close();
  }
  console.log("\nA figure in a page of docs, in Chromium (medians)");
  line("", "lamplight-cluster", "asciinema-player", "budget");
  const rows = [["a picture, ms after it is seen", 0], ["can be used, ms after it is seen", 0, "<= 300"], ["longest task above 50 ms, ms", 0, "none"], ["layout shift", 3, "0"], ["fetched in all, KB", 0]];
  for (const [at, [what, digits, budget = ""]] of rows.entries()) {
    const cells = ["figure", "player"].map((one) => median(found[one].map((run) => run[at])).toFixed(digits));
    line(what, ...cells, budget);
  }
} finally {
  await browser.close();
  await site.close();
  rmSync(folder, { recursive: true, force: true });
}
