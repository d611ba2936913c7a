// @ts-check
// A protocol's sliders in the workbench and the widget, and the tier layout that they act on.

import { serveDocs } from "../support/docs.js";
import { addressWritten, chooseItem, chooseScenario, dragLineBetween, expect, expectNoAxeViolations, openMenu, openPage, openRunAgain, settled, stepNow, test } from "../support/lamplight.js";

/** @import { Locator, Page } from "@playwright/test" */

/** n1 is the source, n2 is the balancer, and n3 to n5 are servers. */
const SCENARIO = "balancing/round-robin";
const MOMENT = `${SCENARIO}?step=60`;
const RUN = `./#${MOMENT}`;

/** @param {Page | Locator} within */
const rateSlider = (within) => within.locator('.sliders input[name="rate"]');

/**
 * The button that counts the reader's interventions.
 * @param {Page} page
 */
const actions = (page) => page.getByRole("button", { name: /^actions: \d+$/ });

/** @param {Locator} locator */
async function boxOf(locator) {
  const box = await locator.boundingBox();
  if (!box) throw new Error("the element is not visible");
  return box;
}

/**
 * Drags a slider from its left end to its right end, and keeps the button down.
 * @param {Locator} slider
 */
async function dragToEnd(slider) {
  const { mouse } = slider.page();
  const { x, y, width, height } = await boxOf(slider);
  await mouse.move(x + 2, y + height / 2);
  await mouse.down();
  await mouse.move(x + width, y + height / 2, { steps: 12 });
}

test("sliders and the faster speed appear only with a protocol that has them", { tag: ["@raft", "@balancing"] }, async ({ page }) => {
  await openPage(page, "./#raft/calm");
  await expect(page.locator(".sliders")).toHaveCount(0);
  await chooseScenario(page, "balancing");
  await expect(page.getByRole("group", { name: "Parameters" }).getByRole("slider")).toHaveCount(4);
  await expect(page.locator(".speed select")).toHaveValue("2");
  await chooseScenario(page, "raft");
  await expect(page.locator(".sliders")).toHaveCount(0);
  await expect(page.locator(".speed select")).toHaveValue("50");
});

test("sliders and the picture respond to faults and to a drag", { tag: "@balancing" }, async ({ page }) => {
  test.slow();
  await test.step("a slider is disabled while its node is down", async () => {
    await openPage(page, RUN);
    await openMenu(page, "n1");
    await chooseItem(page, "Crash");
    await expect(rateSlider(page)).toBeDisabled();
    await openMenu(page, "n1");
    await chooseItem(page, "Restart");
    await expect(rateSlider(page)).toBeEnabled();
  });

  await test.step("a line between the balancer and the servers partitions them", async () => {
    await openRunAgain(page, MOMENT);
    await dragLineBetween(page, "n2", "n3");
    await expect(page.locator(".stage-frame .link.is-cut")).toHaveCount(1);
  });

  await test.step("a drag during playback is one intervention, and playback continues", async () => {
    await openRunAgain(page, MOMENT);
    const slider = rateSlider(page);
    const max = String(await slider.getAttribute("max"));
    await page.locator(".play").click();
    await dragToEnd(slider);
    const held = await stepNow(page);
    await expect.poll(() => stepNow(page)).toBeGreaterThan(held + 10);
    await expect(slider).toHaveValue(max);
    await expect(actions(page)).toHaveCount(0);

    await page.mouse.up();
    await expect(actions(page)).toHaveText("actions: 1");
    const released = await stepNow(page);
    await expect.poll(() => stepNow(page)).toBeGreaterThan(released + 10);
    await expect(page.locator(".play")).toHaveAccessibleName(/Pause/);
    await expect(slider).toHaveAttribute("aria-valuetext", `${max}/s`);
    await expect(page.locator('.stage [data-key="n3"]')).toHaveAccessibleName(/[1-9]\d* queued|queue full/);
  });
});

test("a burst of keys is one intervention, which a link keeps and a seek undoes", { tag: "@balancing" }, async ({ page, context }) => {
  await page.clock.install();
  await openPage(page, RUN);
  const slider = rateSlider(page);
  const before = Number(await slider.inputValue());
  await slider.focus();
  // With the clock stopped, a slow machine cannot split the burst.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 10_000);
  for (let presses = 0; presses < 5; presses += 1) await page.keyboard.press("ArrowRight");
  await page.clock.resume();
  await expect(actions(page)).toHaveText("actions: 1");
  await expect.poll(() => stepNow(page)).toBe(61);
  await expect(slider).toBeFocused();
  await addressWritten(page);

  const other = await context.newPage();
  await openPage(other, page.url());
  await expect(rateSlider(other)).toHaveValue(String(before + 5));
  await other.keyboard.press("ArrowLeft");
  await expect(rateSlider(other)).toHaveValue(String(before));
  await other.keyboard.press("ArrowRight");
  await expect(rateSlider(other)).toHaveValue(String(before + 5));
});

test.describe("on a phone, in Chinese and in the dark", () => {
  test.use({ viewport: { width: 375, height: 667 }, locale: "zh-CN", colorScheme: "dark" });

  test("the sliders fit, and the stage keeps every server", { tag: "@balancing" }, async ({ page }) => {
    await openPage(page, RUN);
    const sliders = page.getByRole("group", { name: "参数" }).getByRole("slider");
    await expect(sliders).toHaveCount(4);
    await expect(sliders.first()).toHaveAccessibleName("负载");
    for (const slider of await sliders.all()) {
      const { x, width, height } = await boxOf(slider);
      expect(x + width).toBeLessThanOrEqual(375);
      expect(width).toBeGreaterThanOrEqual(100);
      expect(height).toBeGreaterThanOrEqual(24);
    }
    for (const key of ["n3", "n4", "n5"]) await expect(page.locator(`.stage [data-key=${key}] > .body`)).toBeInViewport({ ratio: 1 });
    await settled(page);
    await expectNoAxeViolations(page, ".sliders", undefined);
  });
});

test("the widget offers sliders with its fault controls, and plays on after a change", { tag: "@balancing" }, async ({ page, site }) => {
  const body = `<lamplight-cluster scenario="${SCENARIO}" controls="faults"></lamplight-cluster>`;
  const docs = await serveDocs({ head: "", body, script: `${site.url}embed/lamplight.js` });
  try {
    await page.goto(docs.url);
    const widget = page.locator("lamplight-cluster");
    const [slider, scrubber] = [rateSlider(widget), widget.locator('[part="scrubber"]')];
    const [before, max] = [await slider.inputValue(), String(await slider.getAttribute("max"))];
    await widget.evaluate((element) => element.addEventListener("intervention", () => (element.dataset.actions = `${element.dataset.actions ?? ""}x`)));
    await widget.getByRole("button", { name: "Play", exact: true }).click();
    await dragToEnd(slider);
    await page.mouse.up();
    await expect(widget).toHaveAttribute("data-actions", "x");
    const released = Number(await scrubber.inputValue());
    await expect.poll(async () => Number(await scrubber.inputValue())).toBeGreaterThan(released + 30);
    await expect(slider).toHaveValue(max);
    await expect(widget).toHaveAttribute("data-actions", "x");

    await widget.getByRole("button", { name: "Reset" }).click();
    await expect(slider).toHaveValue(before);
    await widget.evaluate((element) => element.setAttribute("controls", "transport"));
    await expect(slider).toHaveCount(0);
  } finally {
    await docs.close();
  }
});
