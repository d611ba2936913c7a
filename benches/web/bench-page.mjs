// Measures the built page in headless Chromium: frames a second while it plays, seek and render, first paint.
// Prints a table beside the budgets; read it as ratios, because machines are noisy.
//   node benches/web/bench-page.mjs [--quick | --seeks] [FOLDER]
// FOLDER is a built site (default: dist). --quick measures only frame rates and seeks, and --seeks only the seeks.

import { readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { serve } from "../../src/tools/site/serve.mjs";

const { chromium } = createRequire(new URL("../../tests/e2e/package.json", import.meta.url))("@playwright/test");

const options = { quick: { type: "boolean" }, seeks: { type: "boolean" } };
const { values: flags, positionals: [dist = "dist"] } = parseArgs({ options, allowPositionals: true });
const quick = flags.quick || flags.seeks;
const line = (what, measured, budget) => console.log(`  ${what.padEnd(72)} ${measured.padStart(16)}   ${budget}`);

/** An engine of the page, in Node. */
async function engineOf(protocol) {
  const name = readdirSync(dist).find((file) => file.startsWith(`engine-${protocol}-`) && file.endsWith(".js"));
  const { Engine, initSync } = await import(pathToFileURL(resolve(dist, name)));
  initSync({ module: readFileSync(join(dist, name.replace(/\.js$/, "_bg.wasm"))) });
  return Engine;
}
const Engine = await engineOf("raft");

/** A link to a run that is made from a scenario file. */
function linkOf(setup, cursor) {
  const engine = new Engine();
  engine.open(JSON.stringify({ format: 1, protocol: "raft", seed: 1, setup, cursor }));
  return engine.link();
}

const busy = (nodes) => ({ nodes, clients: 4, workload: { think_us_mean: 5000, keys: 4, commands_per_client: 0 } });
// Slow links and quick heartbeats: each of 99 followers has about ten messages under way.
const crowded = {
  nodes: 100,
  clients: 0,
  options: { heartbeat_interval_us: 10_000, election_timeout_us_min: 600_000, election_timeout_us_max: 1_200_000 },
  network: { latency_us_min: 55_000, jitter_us_mean: 5_000, jitter: "uniform", loss_ppm: 0, duplication_ppm: 0, reordering: true },
};

/** Frames per second over the next four seconds. */
const frameRate = (page) =>
  page.evaluate(
    () =>
      new Promise((resolve) => {
        let frames = 0;
        const started = performance.now();
        const next = () => {
          frames += 1;
          const passed = performance.now() - started;
          if (passed < 4000) requestAnimationFrame(next);
          else resolve((frames / passed) * 1000);
        };
        requestAnimationFrame(next);
      }),
  );

const sorted = (values) => [...values].sort((a, b) => a - b);
const median = (values) => sorted(values)[values.length >> 1];
const p95 = (values) => sorted(values)[Math.floor(values.length * 0.95)];
const percentiles = (values) => `${median(values).toFixed(1)} / ${p95(values).toFixed(1)}`;

const { url: address, close } = await serve({ folder: dist });
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM || "/usr/bin/chromium",
  args: ["--no-sandbox", "--disable-background-networking", "--disable-component-update", "--disable-sync", "--no-first-run"],
});

/** `VIEW=watch` measures Watch. */
const view = process.env.VIEW || "inspect";

async function open(link = "raft/calm") {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  await page.goto(`${address}?view=${view}#${link.replace(/^.*#/, "")}`);
  await page.getByRole("slider").first().waitFor();
  return page;
}

/**
 * A visit by the page's own clock. Nothing is asked of the page meanwhile, because that would cost it time: it watches itself, and presses a
 * key as soon as its first picture is painted.
 */
async function start() {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" });
  const page = await context.newPage();
  await page.addInitScript(() => {
    const seen = (globalThis.seen = {});
    const step = () => document.querySelector(".tape")?.getAttribute("aria-valuenow");
    const watch = new MutationObserver(() => {
      const before = step();
      if (before !== undefined && seen.picture === undefined) {
        seen.picture = NaN;
        requestAnimationFrame(() => {
          // The first task after the frame.
          const channel = new MessageChannel();
          channel.port1.onmessage = () => {
            seen.picture = performance.now();
            document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowRight", code: "ArrowRight", bubbles: true }));
          };
          channel.port2.postMessage(0);
        });
      } else if (before !== seen.step && seen.picture > 0) {
        seen.answer ??= performance.now();
        watch.disconnect();
      }
      seen.step ??= before;
    });
    watch.observe(document, { childList: true, subtree: true, attributeFilter: ["aria-valuenow"] });
  });
  await page.goto(`${address}?view=${view}#raft/calm`, { waitUntil: "commit" });
  await new Promise((resolve) => setTimeout(resolve, 1500));
  const seen = await page.evaluate(() => ({ ...seen, paint: performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? NaN }));
  await context.close();
  return seen;
}

try {
  await new Promise((resolve) => setTimeout(resolve, 500));
  console.log(`\nThe page in Chromium, without a GPU (${view})`);

  if (!quick) {
    const starts = [];
    for (let run = 0; run < 9; run += 1) starts.push(await start());
    const of = (what) => median(starts.map((start) => start[what])).toFixed(0);
    line("first paint, cold, ms", of("paint"), "<= 250");
    line("first picture of the run, cold, ms", of("picture"), "<= 300");
    line("answer to a key that is pressed then, cold, ms", of("answer"), "<= 300");
  }

  if (!flags.seeks) {
    // What an animation can have at most on this machine.
    const page = await (await browser.newContext()).newPage();
    line("frames per second of an empty page", (await frameRate(page)).toFixed(1), "");
    await page.context().close();
  }

  for (const [title, setup, cursor] of flags.seeks ? [] : [
    ["25 nodes", busy(25), 3000],
    ["50 nodes", busy(50), 5000],
    ["100 nodes", busy(100), 9000],
    ["100 nodes, about 1,000 messages in flight", crowded, 12000],
  ]) {
    const page = await open(linkOf(setup, cursor));
    await page.keyboard.press("Space");
    await page.waitForTimeout(500);
    line(`frames per second while playing, ${title}`, (await frameRate(page)).toFixed(1), ">= 58");
    await page.context().close();
  }

  if (!flags.seeks) {
    // With no rule broken, a search finds nothing and runs for minutes.
    const page = await open();
    const dialog = page.getByRole("dialog");
    const search = async () => {
      await dialog.getByRole("button", { name: "Find a counterexample" }).click();
      await dialog.locator(".analysis-progress", { hasText: /\d/ }).waitFor();
    };
    await page.keyboard.press("a");
    await search();
    line("frames per second during a search", (await frameRate(page)).toFixed(1), ">= 58");
    await page.keyboard.press("Escape");
    await dialog.waitFor({ state: "detached" });
    await page.keyboard.press("Space");
    line("frames per second during a search, while playing", (await frameRate(page)).toFixed(1), ">= 58");
    await page.keyboard.press("a");
    const latencies = [];
    for (let run = 0; run < 7; run += 1) {
      // From the click, which terminates the worker, to the first task after the frame that says so.
      const latency = await dialog.getByRole("button", { name: "Cancel" }).evaluate(async (button) => {
        const started = performance.now();
        button.click();
        do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
        while (!document.querySelector(".analysis-result .verdict"));
        return performance.now() - started;
      });
      latencies.push(latency);
      await search();
    }
    line("cancel a search, median / worst of 7, ms", `${median(latencies).toFixed(1)} / ${Math.max(...latencies).toFixed(1)}`, "<= 100");
    await page.context().close();
  }

  if (!flags.seeks) {
    // The dense ring while its newcomer joins, as slowly as the page plays at first.
    const page = await open("consistent-hashing/dense-ring");
    await page.locator(".stage .party").first().waitFor();
    for (let step = 0; step < 3; step += 1) await page.keyboard.press("Shift+ArrowRight");
    await page.keyboard.press("Space");
    await page.waitForTimeout(500);
    line("frames per second while playing, 1,100 points, 10,000 keys", (await frameRate(page)).toFixed(1), ">= 60");
    await page.context().close();
  }

  if (!flags.seeks) {
    const engine = new (await engineOf("balancing"))();
    engine.open(readFileSync(new URL("../scenarios/balancing-40.json", import.meta.url), "utf8"));
    const page = await open(engine.link());
    await page.locator(".sliders").waitFor();
    await page.keyboard.press("Space");
    await page.waitForTimeout(500);
    const step = async () => Number(await page.locator(".tape").getAttribute("aria-valuenow"));
    const before = await step();
    line("frames per second while playing, 40 servers, 1,000 queued requests", (await frameRate(page)).toFixed(1), ">= 58");
    line("steps played meanwhile", String((await step()) - before), "");
    await page.context().close();
  }

  if (!quick) {
    // A page at rest is given a link to a far step, as if somebody had pasted it.
    const page = await open();
    await page.waitForTimeout(1000);
    const longest = await page.evaluate(async (link) => {
      let longest = 0;
      const watch = new PerformanceObserver((list) => {
        for (const { duration } of list.getEntries()) longest = Math.max(longest, duration);
      });
      watch.observe({ type: "longtask" });
      location.hash = link;
      const step = () => Number(document.querySelector(".tape").getAttribute("aria-valuenow"));
      while (step() < 100_000) await new Promise((resolve) => requestAnimationFrame(resolve));
      await new Promise((resolve) => setTimeout(resolve, 500));
      return longest;
    }, linkOf(busy(50), 100_000).replace(/^.*#/, ""));
    // The browser names only those that are longer than 50 ms.
    line("longest task of the page while a link to step 100,000 is opened, ms", longest ? longest.toFixed(0) : "under 50", "<= 50");
    await page.context().close();
  }

  for (const [nodes, budget] of [[5, 6], [50, 8]]) {
    const page = await open(linkOf(busy(nodes), 100_000));
    const title = `${nodes} nodes, 100,000 events, ms`;
    // One seek after the other: from the key until the run is at that step and the stage, the scrubber and the sentence
    // are written and laid out; and until the page's thread has painted them, too. Beside it the least that this browser
    // takes on this machine to show as much, which is what a seek cannot be faster than: the same elements written by
    // hand, with no run behind them.
    const [seeks, leasts, alone] = await page.evaluate(async (quick) => {
      const slider = document.querySelector(".tape");
      // Nobody asks again and again whether it is there: that would keep the engine's answer waiting.
      const isShown = () =>
        new Promise((resolve) => {
          const watch = new MutationObserver(() => {
            watch.disconnect();
            resolve();
          });
          watch.observe(slider, { attributeFilter: ["aria-valuenow"] });
          setTimeout(resolve, 1000);
        });
      // The next task. Not a timer, because nested ones wait at least four milliseconds.
      const turn = () =>
        new Promise((resolve) => {
          const channel = new MessageChannel();
          channel.port1.onmessage = resolve;
          channel.port2.postMessage(0);
        });
      const measure = async (show) => {
        const times = { rendered: [], painted: [] };
        for (let run = 0; run < 220; run += 1) {
          const started = performance.now();
          const shown = isShown();
          show(run);
          await shown;
          document.body.getBoundingClientRect();
          times.rendered.push(performance.now() - started);
          await turn();
          times.painted.push(performance.now() - started);
          // Some panels follow in the next frame; here it is not waited for, but it is let through.
          await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
          // A key comes between two frames, and not while one is being made.
          await turn();
        }
        return times;
      };
      const seek = (run) =>
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key: String((run * 7 + 1) % 10), bubbles: true }));
      const times = await measure(seek);
      await new Promise((resolve) => setTimeout(resolve, 600));

      // A key that stands alone, at any moment between two frames: until the page has painted the stage, and how long after
      // that nothing changes any more and all panels are painted.
      const alone = { stage: [], panels: [] };
      let hasChanged = false;
      const watch = new MutationObserver(() => (hasChanged = true));
      // To be told of every attribute would cost some of that time.
      watch.observe(document, { subtree: true, childList: true, characterData: true, attributeFilter: ["aria-busy"] });
      for (let run = 0; run < (quick ? 0 : 120); run += 1) {
        await new Promise((resolve) => setTimeout(resolve, (run * 5) % 17));
        hasChanged = false;
        const started = performance.now();
        seek(run);
        const ends = [];
        while (performance.now() - started < 200) {
          await new Promise((resolve) => requestAnimationFrame(resolve));
          // The first task after the frame.
          await turn();
          if (hasChanged) ends.push(performance.now() - started);
          hasChanged = false;
        }
        alone.stage.push(ends[0]);
        alone.panels.push(ends.at(-1) - ends[0]);
      }
      watch.disconnect();

      const all = (selector) => [...document.querySelectorAll(selector)];
      const discs = all(".stage .messages :is(.disc, .token)");
      const trails = all(".stage .messages .trail");
      const timers = all(".stage .timer");
      const lines = all(".narration p, .headline, .transport-figures strong").map((line) => [line, line.textContent]);
      const needle = document.querySelector(".needle");
      const byHand = await measure((run) => {
        const at = (run % 7) * 10;
        for (const disc of discs) disc.setAttribute("transform", `translate(${100 + at} ${120 + at})`);
        for (const trail of trails) trail.setAttribute("d", `M20 20L${100 + at} ${120 + at}`);
        for (const timer of timers) timer.setAttribute("stroke-dashoffset", at);
        for (const [line, text] of lines) line.textContent = text.slice(0, -1 - (run % 5));
        needle.style.transform = `translateX(${at}px)`;
        slider.setAttribute("aria-valuenow", run);
      });
      return [times, byHand, alone];
    }, quick);
    // During the first ones the browser still compiles what they need.
    const [first, later] = [(times) => times.slice(0, 20), (times) => times.slice(20)];
    line(`seek and render p50 / p95, ${title}`, percentiles(later(seeks.rendered)), `<= ${budget}`);
    line(`  until it is painted, too`, percentiles(later(seeks.painted)), "<= 16");
    line(`  the first 20 of a visit, until they are painted`, percentiles(first(seeks.painted)), "");
    line(`  the same elements written by hand, until they are painted`, percentiles(later(leasts.painted)), "");
    line(`  seek / by hand, painted, p95`, (p95(later(seeks.painted)) / p95(later(leasts.painted))).toFixed(1), "<= 3");
    if (quick) {
      await page.context().close();
      continue;
    }
    line(`  a key that stands alone, until the stage is painted in a frame`, percentiles(later(alone.stage)), "");
    line(`  all panels after it, with why it happened and the code`, percentiles(later(alone.panels)), "<= 50");

    // The elements are as the page left them again.
    await page.reload();
    await page.getByRole("slider").first().waitFor();
    // All that a seek makes the page's thread do: the run, every panel, the chain of causes, style, layout, paint.
    const session = await page.context().newCDPSession(page);
    await session.send("Performance.enable");
    const busyMs = async () => {
      const { metrics } = await session.send("Performance.getMetrics");
      return metrics.find(({ name }) => name === "TaskDuration").value * 1000;
    };
    // An idle page does something, too: the asking itself.
    const idle = [];
    const works = [];
    for (let run = 0; run < 80; run += 1) {
      const before = await busyMs();
      if (run % 2) await page.keyboard.press(String((run * 7 + 1) % 10));
      await page.waitForTimeout(220);
      (run % 2 ? works : idle).push((await busyMs()) - before);
    }
    const rest = median(idle);
    line(`  all its work: the seek, every view, causes, code, painting`, percentiles(works.map((work) => work - rest)), "");
    await page.context().close();
  }
} finally {
  await browser.close();
  await close();
}
