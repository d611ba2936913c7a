// @ts-check
// Contact sheets of a lesson: a screenshot of every step and challenge, to check that the figure shows what the text is about.
/* global document, location, requestAnimationFrame -- in callbacks that run in the page */

import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { serve } from "../serve.mjs";

const DESKTOP = { width: 1366, height: 650, columns: 2, rows: 2, scale: 0.5 };
const PHONE = { width: 375, height: 667, columns: 5, rows: 2, scale: 1 };

/** Runs in the page. The numbers are those below the figure. */
function numberedText() {
  document.querySelectorAll(".place .show").forEach((link, at) => link.replaceWith(`[Figure ${at + 1}]`));
  for (const part of document.querySelectorAll(".withheld, .open, .off-page")) part.classList.remove("withheld", "open", "off-page");
  for (const history of document.querySelectorAll(".history")) history.replaceWith(`[Drawing: ${history.ariaLabel}]`);
  for (const image of document.querySelectorAll("img")) image.replaceWith(`[Chart: ${image.alt}]`);
  for (const details of document.querySelectorAll("details:not(.variant)")) details.replaceWith([...details.children].map((child) => child.textContent).join(" | "));
  return document.querySelector("article")?.innerText;
}

/** Runs in the page. What a phone's reader would have to scroll. */
export function overflows() {
  const [article, figure] = [document.querySelector("article"), document.querySelector("lamplight-cluster")];
  const shown = [...(article?.querySelectorAll(":scope > :not(.off-page, .source, .to-lab, .to-review, nav)") ?? [])].filter((element) => element.checkVisibility());
  const end = shown.at(-1)?.querySelector(".goals") ?? shown.at(-1);
  const text = Math.round((end?.getBoundingClientRect().bottom ?? 0) - (article?.getBoundingClientRect().bottom ?? 0));
  const scroller = figure?.shadowRoot?.querySelector(".scrolls");
  const picture = scroller?.checkVisibility({ visibilityProperty: true }) ? scroller.scrollHeight - scroller.clientHeight : 0;
  return Object.entries({ text, picture }).flatMap(([name, pixels]) => (pixels > 0 ? `the ${name} is ${pixels} px too high` : []));
}

/** @param {any} page */
export async function settle(page) {
  const frames = () => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  await frames();
  await page.locator("aside:not([data-moving])").waitFor({ state: "attached" });
  await page.locator('.chart[aria-busy="true"]').waitFor({ state: "detached", timeout: 120_000 });
  await frames();
  // A redraw after a resize waits in the figure's queue.
  await page.locator("lamplight-cluster").evaluateAll((/** @type {any[]} */ all) => Promise.all(all.map(async (one) => (await one.ready()).borrow(() => undefined))));
}

/**
 * Goes to every step and challenge.
 * @param {any} page
 */
async function* steps(page) {
  for (const part of await page.locator("article :is(.place, .challenge)").all()) {
    await page.evaluate((/** @type {string} */ id) => (location.hash = id), await part.getAttribute("id"));
    await settle(page);
    const begin = part.locator('[data-act="begin"]');
    if (await begin.count()) await begin.dispatchEvent("click");
    yield;
  }
}

/**
 * Presses Next through a phone's pages.
 * @param {any} page
 */
export async function* taps(page) {
  const next = page.locator('[data-walk="next"]');
  for (yield; (await next.textContent()) !== (await next.getAttribute("data-onward")); yield) {
    await next.click();
    await settle(page);
    if (!(await page.locator("aside.solving").count())) continue;
    yield;
    await page.locator('[data-solve="return"]').click();
    await settle(page);
    if ((await next.textContent()) === (await next.getAttribute("data-onward"))) return;
    await next.click();
  }
}

/**
 * Writes the sheets into `folder`, and prints their paths. A desktop sheet has only the figures, and the text is in a file beside it.
 * A phone's sheet has every screen, and what does not fit one is printed.
 * @param {string} folder A site.
 * @param {string[]} pages Lessons, such as `raft/1-an-election` or `raft/1-an-election.zh`.
 * @param {{ isPhone: boolean, isDark: boolean }} options
 */
export async function contactSheets(folder, pages, { isPhone, isDark }) {
  const { chromium } = createRequire(resolve("tests/e2e/package.json"))("@playwright/test");
  const { width, height, columns, rows, scale } = isPhone ? PHONE : DESKTOP;
  const site = await serve({ folder });
  const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ["--disable-background-networking", "--disable-dev-shm-usage"] });
  try {
    const page = await browser.newPage({ viewport: { width, height }, reducedMotion: "reduce", colorScheme: isDark ? "dark" : "light" });
    const sheet = await browser.newPage({ viewport: { width: columns * (width * scale + 4), height: 100 } });
    page.on("pageerror", (/** @type {Error} */ error) => console.error(error.message));
    for (const name of pages) {
      await page.goto(new URL(`learn/${name}.html`, site.url).href);
      const images = [];
      await settle(page);
      for (const stops = isPhone ? taps(page) : steps(page); !(await stops.next()).done; ) {
        await settle(page);
        for (const problem of isPhone ? await page.evaluate(overflows) : []) console.log(`${name}, screen ${images.length + 1}: ${problem}`);
        const image = await page.screenshot(isPhone ? {} : { clip: await page.locator("aside").boundingBox() });
        images.push(`<img src="data:image/png;base64,${image.toString("base64")}" width="${width * scale}" border="2">`);
      }
      const stem = `${name.split("/")[1]}${isPhone ? "-phone" : ""}`;
      for (const old of readdirSync(folder).filter((file) => file.replace(/-\d+\.png$/, "") === stem)) rmSync(join(folder, old));
      writeFileSync(join(folder, `${stem}.txt`), await page.evaluate(numberedText));
      for (let number = 1; images.length; number += 1) {
        const path = join(folder, `${stem}-${number}.png`);
        await sheet.setContent(`<body style="margin:0;line-height:0">${images.splice(0, columns * rows).join("")}`);
        await sheet.screenshot({ path, fullPage: true });
        console.log(resolve(path));
      }
    }
  } finally {
    await browser.close();
    await site.close();
  }
}
