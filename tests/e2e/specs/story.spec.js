// Stories: in the workbench, from the search, and in the element.

import { readFile } from "node:fs/promises";
import { serveDocs } from "../support/docs.js";
import { expect, expectNoAxeViolations, openPage, press, settled, stepNow, test } from "../support/lamplight.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });

const FAILING = "raft/figure-8-broken";
const button = (page, name) => page.getByRole("button", { name, exact: true });

async function downloaded(control) {
  const download = control.page().waitForEvent("download");
  await press(control);
  return readFile(await (await download).path(), "utf8");
}

/** The boxes of the last passage's text and of its strip. */
async function lastPassage(page) {
  const passage = page.locator(".passage").last();
  await expect(passage.locator("svg")).toBeVisible();
  return [await passage.locator(".passage-text").boundingBox(), await passage.locator("svg").boundingBox()];
}

test("a story shows the rule and the failure, is exported, and leads to its step and back", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, `./?view=story#${FAILING}`);
  const story = page.getByRole("region", { name: "Story" });
  await expect(story).toBeFocused();
  await expect(story.locator(".passage.is-rule").first()).toContainText("The broken rule acts");
  const [text, strip] = await lastPassage(page);
  expect(strip.x).toBeGreaterThanOrEqual(text.x + text.width - 1);
  await expectNoAxeViolations(page);

  expect(await downloaded(button(page, "Export as SVG"))).toMatch(/^<svg[^]*<\/svg>/);
  expect(await downloaded(button(page, "Export as Mermaid"))).toMatch(/^sequenceDiagram/);
  const marks = story.locator(".passage svg *");
  const few = await marks.count();
  await press(button(page, "Show all"));
  await expect(button(page, "Show all")).toHaveAttribute("aria-pressed", "true");
  await expect.poll(() => marks.count()).toBeGreaterThan(few);

  const failure = story.locator(".passage.is-failure button").last();
  const step = Number((await failure.getAttribute("title")).replace(/\D/g, ""));
  await press(failure);
  await expect.poll(() => stepNow(page)).toBe(step);
  await expect(page).not.toHaveURL(/view=/);
  await press(button(page, "Story"));
  await expect(story.locator(".passage.is-failure").last()).toBeVisible();
  await expect(page).toHaveURL(/\?view=story#/);
});

const lastStep = async (root) => Number((await root.locator(".passage button").last().getAttribute("title")).replace(/\D/g, ""));

test("the harm and its cause are on the first screen, and the story plays up to the harm", async ({ page }) => {
  await openPage(page, `./?view=story#${FAILING}`);
  await expect(page.getByRole("heading", { name: /was committed, but/ })).toBeInViewport({ ratio: 1 });
  await expect(page.getByText("The cause: A leader commits")).toBeInViewport({ ratio: 1 });
  const step = await lastStep(page);
  await press(button(page, "Watch this run"));
  await expect(page.locator(".play")).toHaveAccessibleName("Pause");
  // At normal speed it plays for most of a minute, and longer when frames are late.
  await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "10 ×" });
  await expect.poll(() => stepNow(page), { timeout: 100_000 }).toBe(step);
  await expect(page.locator(".play")).toHaveAccessibleName("Play");
  expect(await stepNow(page)).toBe(step);
});

test("the element plays a story on its stage, and stops at its end", async ({ page, site }) => {
  const body = `<lamplight-cluster scenario="${FAILING}" views="stage story:20" speed="4"></lamplight-cluster>`;
  const docs = await serveDocs({ body, script: `${site.url}embed/lamplight.js` });
  try {
    await page.goto(docs.url);
    const widget = page.locator("lamplight-cluster");
    await expect(button(widget, "Watch this run")).toBeVisible();
    const paused = widget.evaluate((element) => new Promise((done) => element.addEventListener("pause", () => done(element.state().place.step))));
    await button(widget, "Watch this run").press("Enter");
    expect(await paused).toBe(20);
  } finally {
    await docs.close();
  }
});

test("the run is replayed with its rule restored, and Back returns to the story", async ({ page }) => {
  await openPage(page, `./?view=story#${FAILING}`);
  await expect(page.locator(".story-outcome")).toContainText("violate no property");
  await press(button(page, "Replay with the rule restored"));
  await expect(button(page, "Watch")).toHaveAttribute("aria-pressed", "true");
  await expect(page).not.toHaveURL(/view=/);
  await expect.poll(() => stepNow(page)).toBeGreaterThan(0);
  await expect(button(page, "Story")).toHaveCount(0);
  await page.goBack();
  await expect(page.locator(".passage.is-failure").last()).toBeVisible();
  await press(button(page, "Find another"));
  await expect(page.getByRole("dialog", { name: "Analyze" })).toBeVisible();
});

test("How did we get here? explains the current step, survives a reload, and Esc leaves it", async ({ page }) => {
  await openPage(page, "./#raft/leader-crash?step=60");
  await expect(button(page, "Story")).toHaveCount(0);
  await press(button(page, "Why?"), "key");
  await page.getByText("The causes and the code").press("Enter");
  await press(button(page, "How did we get here?"), "key");
  const headline = page.getByRole("region", { name: "Story" }).getByRole("heading");
  await expect(headline).toContainText("step 60");
  await page.reload();
  await expect(headline).toContainText("step 60");
  await settled(page);
  await page.keyboard.press("Escape");
  await expect.poll(() => stepNow(page)).toBe(60);
  await expect(page).not.toHaveURL(/view=|explain=/);
});

test("the search tries the open run first, and its result opens as a story", { tag: "@locks" }, async ({ page }) => {
  await openPage(page, "./#locks/gc-pause");
  await page.keyboard.press("a");
  const dialog = page.getByRole("dialog", { name: "Analyze" });
  await press(dialog.getByRole("button", { name: "Find a counterexample" }), "key");
  await expect(dialog.locator(".verdict")).toContainText("Violated: ", { timeout: 90_000 });
  await press(dialog.getByRole("button", { name: "Read the story" }), "key");
  await expect(page.locator(".passage.is-failure").last()).toBeVisible();
  await expect(dialog).toHaveCount(0);
});

test("the element shows a story, and a passage moves its figure", async ({ page, site }) => {
  const body = `<lamplight-cluster scenario="${FAILING}" views="sentence story"></lamplight-cluster>`;
  const docs = await serveDocs({ body, script: `${site.url}embed/lamplight.js` });
  try {
    await page.goto(docs.url);
    const widget = page.locator("lamplight-cluster");
    const failure = widget.locator(".passage.is-failure").last();
    await expect(failure.locator("svg")).toBeVisible();
    const step = Number((await failure.locator("button").getAttribute("title")).replace(/\D/g, ""));
    await failure.locator("button").click();
    await expect.poll(() => widget.evaluate((element) => element.state()?.place.step)).toBe(step);
    await widget.evaluate((element) => element.setAttribute("views", "story:12"));
    await expect(widget.locator(".story-head")).toContainText("step 12");
  } finally {
    await docs.close();
  }
});

test.describe("on a phone, in Chinese and dark", () => {
  test.use({ viewport: { width: 375, height: 700 }, locale: "zh-CN", colorScheme: "dark" });

  test("each passage is above its strip, and nothing is wider than the window", async ({ page }) => {
    await openPage(page, `./?view=story#${FAILING}`);
    await expect(page.locator(".passage.is-rule").first()).toContainText("缺陷在此触发");
    const [text, strip] = await lastPassage(page);
    expect(strip.y).toBeGreaterThanOrEqual(text.y + text.height - 1);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(375);
    await expectNoAxeViolations(page);
  });
});
