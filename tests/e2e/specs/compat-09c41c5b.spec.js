// What release 09c41c5b added to the element, and the URLs that it saved. tests/compat/ covers what needs no browser.

import { readFileSync } from "node:fs";
import { LOADER, openMarkup, placeOf } from "../support/host-pages.js";
import { expect, openPage, stepNow, test } from "../support/lamplight.js";

// Without motion, a figure jumps to the next stop, so nothing here depends on the pace of playback.
test.use({ reducedMotion: "reduce", startsInInspect: false });

const read = (path) => readFileSync(new URL(`../../compat/stored/09c41c5b/${path}`, import.meta.url), "utf8");
const LINKS = new Map(read("links.tsv").split("\n").map((line) => line.split("\t")));
/** The step, the chapter and the author's caption of each stop of inputs/tour.lamp. The last stop is in its second run. */
const STOPS = [
  [3, "Election", "No node leads yet."],
  [28, "Election", "The east leads."],
  [28, "Write", "The shop sends put a 1."],
  [41, "Write", "The write is acknowledged."],
  [13, "Again", "Another run has another leader."],
];

const part = (page, name) => page.locator(`[part~=${name}]`);
const next = (figure) => figure.evaluate((element) => element.next());

async function openTour(page, attributes = "") {
  await openMarkup(page, `${LOADER}<lamplight-cluster ${attributes}><script type="text/lamplight">${read("inputs/tour.lamp")}</script></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await placeOf(figure);
  return figure;
}

test("a tour has its chapters, its stops in every run, its markup and its height", async ({ page }) => {
  const figure = await openTour(page);
  await expect(part(page, "sentence").locator("strong, em").last()).toHaveText("yet");
  for (const [index, [step, chapter, caption]] of STOPS.entries()) {
    if (index) expect(await next(figure)).toBe(step);
    expect(await figure.evaluate((element) => element.stop)).toEqual({ index, count: STOPS.length });
    await expect(part(page, "sentence")).toContainText(caption);
    await expect(part(page, "scrubber")).toHaveAttribute("aria-valuetext", new RegExp(chapter));
    if (index === 2) await expect(part(page, "sentence").locator("code").last()).toHaveText("put a 1");
  }

  const height = async () => (await figure.boundingBox()).height;
  await expect.poll(height).toBe(620);
  await figure.evaluate((element) => (element.height = 700));
  await expect.poll(height).toBe(700);
});

test("a tour shows its `zh` lines in Chinese", async ({ page }) => {
  await openTour(page, 'lang="zh"');
  await expect(part(page, "sentence")).toContainText("还没有领导者。");
  await expect(part(page, "scrubber")).toHaveAttribute("aria-valuetext", /选举/);
  await expect(part(page, "what-if")).toHaveAttribute("aria-label", "如果领导者崩溃呢？");
});

test("a `whatif` block gives its forks the author's outcomes, in order", async ({ page }) => {
  const figure = await openTour(page);
  for (let stop = 0; stop < 3; stop++) await next(figure);
  const strip = part(page, "what-if");
  await expect(strip).toHaveAttribute("aria-label", "What if the leader crashes?");
  const outcomes = [];
  // The block covers the steps between the two stops of its chapter.
  for (let step = STOPS[2][0]; step < STOPS[3][0]; step++) {
    const before = await strip.getAttribute("aria-valuetext");
    await strip.press("ArrowRight");
    await expect(strip).not.toHaveAttribute("aria-valuetext", before ?? "");
    outcomes.push((await strip.getAttribute("aria-valuetext")).match(/vanishes|survives|second|third|depends/g)?.join());
  }
  expect([...new Set(outcomes)]).toEqual(["vanishes,depends", "survives,third", "survives,second"]);
});

test("the element has the parts `loading`, `command`, `where` and `undo`", async ({ page }) => {
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.context().route(/\.wasm$/, (route) => held.then(() => route.continue()));
  await openMarkup(page, `${LOADER}<lamplight-cluster scenario="raft/first-write" controls="faults" loading="manual"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await figure.evaluate((element) => void element.ready());
  await expect(part(page, "loading")).toBeAttached();
  release();
  await figure.evaluate((element) => element.intervene({ pause: { node: 1 } }));
  for (const name of ["command", "where", "undo"]) await expect(part(page, name)).toBeAttached();
});

test("a link with a script has the author's names and caption, in the workbench and in the element", async ({ page }) => {
  for (const [name, texts] of [["inputs_tour_stop", [STOPS[2][2]]], ["inputs_tour_fork", ["shop"]], ["guided_regions", ["dublin", "us-west"]]]) {
    await openPage(page, `./?${name}${LINKS.get(name)}`);
    for (const text of texts) await expect(page.locator("body")).toContainText(text);
    await expect(page.locator(".notices")).toHaveCount(0);
  }
  await openMarkup(page, `${LOADER}<lamplight-cluster link="${LINKS.get("guided_regions")}"></lamplight-cluster>`);
  await expect(part(page, "stage")).toContainText("dublin");
});

test("a URL with `beat`, and a link that has left its script, open at their steps", async ({ page }) => {
  for (const [url, step] of [[read("inputs/beat-url.txt").trim(), 20], [`?view=inspect${LINKS.get("inputs_tour_fork")}`, 37]]) {
    await openPage(page, `./${url}`);
    await expect.poll(() => stepNow(page)).toBe(step);
    await expect(page.locator(".notices")).toHaveCount(0);
  }
});
