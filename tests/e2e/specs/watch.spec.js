// Watch, the workbench's default view. The other specs start in Inspect.

import { chooseItem, expect, expectNoAxeViolations, openPage, press, settled, stepBy, stepNow, test } from "../support/lamplight.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });

const button = (page, name) => page.getByRole("button", { name, exact: true });

/** The part of the window that the stage covers. */
async function stageShare(page) {
  const [box, window] = [await page.locator(".stage-frame.is-composed").boundingBox(), page.viewportSize()];
  return (box.width * box.height) / (window.width * window.height);
}

test("Watch is the default, shares cursor and selection with Inspect, and the choice is remembered", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, "./#raft/leader-crash?step=60");
  await expect(button(page, "Watch")).toHaveAttribute("aria-pressed", "true");
  await expect(page.getByRole("tab")).toHaveCount(0);
  expect(await stageShare(page)).toBeGreaterThanOrEqual(0.6);

  await page.locator(".stage [data-key=n2]").click();
  await chooseItem(page, "Details", "pointer");
  await expect(page.getByRole("region", { name: "Inspector" }).getByRole("heading")).toContainText("n2");
  await expectNoAxeViolations(page);
  await press(button(page, "Inspect"), "key");
  await expect(page.locator(".inspector .fields h2")).toContainText("n2");
  expect(await stepNow(page)).toBe(60);

  await page.reload();
  await expect(button(page, "Inspect")).toHaveAttribute("aria-pressed", "true");
  await openPage(page, "./?view=watch#raft/leader-crash");
  await expect(button(page, "Watch")).toHaveAttribute("aria-pressed", "true");
  await page.keyboard.press("/");
  await expect(page.locator(".search input")).toBeFocused();
  await expect(page).not.toHaveURL(/view=/);
});

test("Why? shows causes and source, and stepping skips routine unless told not to", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, "./#raft/leader-crash?step=60");
  await press(button(page, "Why?"), "key");
  const why = page.getByRole("region", { name: "Why?" });
  await expect(why).toContainText("The cause: ");
  await why.getByText("The causes and the code").press("Enter");
  await expect(why.getByRole("heading", { name: "Why did step 60 happen?" })).toBeVisible();
  await expect(why.locator(".line.is-marked").first()).toBeVisible();
  await expectNoAxeViolations(page);
  await press(why.getByRole("button", { name: "Close" }), "key");
  await expect(why).toHaveCount(0);
  await expect(button(page, "Why?")).toBeFocused();

  const stepsOfTenPresses = async () => {
    const before = await stepNow(page);
    for (let presses = 0; presses < 10; presses += 1) await stepBy(page, "ArrowRight");
    return (await stepNow(page)) - before;
  };
  expect(await stepsOfTenPresses()).toBeGreaterThan(20);
  await page.keyboard.press("s");
  await page.getByText("Every step", { exact: true }).click();
  await expect(button(page, "One step forward")).toBeVisible();
  await page.reload();
  await settled(page);
  expect(await stepsOfTenPresses()).toBe(10);
});

for (const [run, label] of [["balancing/retry-storm?step=1500", "raised load"], ["monitoring/late-alert?step=900", "3 servers slow"]]) {
  test(`${run}: the scrubber labels the fault, and axe finds nothing`, { tag: `@${run.split("/")[0]}` }, async ({ page }) => {
    await openPage(page, `./#${run}`);
    await expect(page.locator(".tape-label")).toHaveText([label]);
    expect(await stageShare(page)).toBeGreaterThanOrEqual(0.6);
    await expectNoAxeViolations(page);
  });
}

test("a shard is one box that opens by keyboard to show its Raft group", { tag: "@transactions" }, async ({ page }) => {
  await openPage(page, "./#transactions/leader-crash?step=359");
  const option = (name) => page.locator(".stage").getByRole("option", { name });
  await expect(option(/^shard 1: .*shard 1a down.*70 @2/)).toBeVisible();
  await expect(option(/^shard 1[abc]:/)).toHaveCount(0);
  await option(/^shard 1: /).focus();
  await expect(option(/^shard 1[abc]:/)).toHaveCount(3);
  await expect(option(/^shard 1b:.*leader, term 2/)).toBeFocused();
  await expect(option(/^shard 2[abc]:/)).toHaveCount(0);
  await expectNoAxeViolations(page);
});

test.describe("on a phone, in Chinese and dark", () => {
  test.use({ viewport: { width: 375, height: 700 }, locale: "zh-CN", colorScheme: "dark" });

  test("the stage fills most of the window, and faults and analysis are in menus", { tag: "@journey" }, async ({ page }) => {
    await openPage(page, "./#raft/leader-crash");
    expect(await stageShare(page)).toBeGreaterThanOrEqual(0.6);
    const [hint, isCut] = [page.locator(".look-for span"), (text) => text.scrollWidth > text.clientWidth];
    // Narrow enough to cut the hint in any font, also where Chinese has only placeholder glyphs.
    await page.setViewportSize({ width: 320, height: 700 });
    // A notice takes the place of the hint while it shows.
    await page.locator(".toast .quiet").evaluateAll((buttons) => buttons.forEach((close) => close.click()));
    await expect.poll(() => hint.evaluate(isCut)).toBe(true);
    await page.locator(".look-for summary").click();
    await expect.poll(() => hint.evaluate(isCut)).toBe(false);
    await page.locator(".look-for summary").click();
    await page.setViewportSize({ width: 375, height: 700 });
    await press(button(page, "故障"), "key");
    await press(page.getByRole("menuitem", { name: /^让 n2 崩溃/ }), "key");
    await expect(button(page, "撤销")).toBeVisible();
    await expectNoAxeViolations(page);
    await press(button(page, "更多"), "key");
    await chooseItem(page, "分析……", "key");
    await press(button(page, "混沌实验……"), "key");
    await expect(page.getByRole("dialog", { name: "混沌实验" })).toBeVisible();
  });
});
