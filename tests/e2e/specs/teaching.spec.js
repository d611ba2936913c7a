// Changes of run and comparisons in a lesson, the controls of a challenge, and the teacher's page.

import { readFileSync } from "node:fs";
import { expect, expectNoAxeViolations, openPage, test } from "../support/lamplight.js";

test.use({ viewport: { width: 1366, height: 650 } });

const button = (page, name) => page.getByRole("button", { name, exact: true });
const still = (page) => expect(page.locator("aside:not([data-moving])")).toBeVisible();
const holds = (figure, condition) => figure.evaluate(async (one, text) => (await one.ready()).borrow((cluster) => cluster.holds(text)), condition);

test("a change of run is announced and played, and two runs share one cursor", { tag: "@queue" }, async ({ page }) => {
  await openPage(page, "./learn/queue/1-when-a-record-is-safe.html");
  const [main, beside, change] = [".main", ".beside", ".place[data-change]"].map((selector) => page.locator(selector).first());
  await button(page, "Show the whole lesson").first().dispatchEvent("click");
  await change.evaluate((place) => (location.hash = `p${place.id.slice(1) - 1}`));
  await expect(page.locator(".place.current")).not.toHaveId("p1");
  await still(page);
  await main.evaluate((one) => one.addEventListener("step", ({ detail }) => (window.steps ??= []).push(detail.step)));
  await button(page, "Next").click();
  await expect(page.locator(".changed")).toHaveText("New run");
  await still(page);
  expect(await page.evaluate(() => window.steps)).toContain((await change.getAttribute("data-step")) - 30);
  for (const part of [change.locator(".change"), beside]) await expect(part).toBeInViewport();

  await button(page, "Explore").click();
  await still(page);
  await main.evaluate((one) => one.seek("cluster.processed = 2"));
  await expect.poll(() => holds(beside, "cluster.lost = 1")).toBe(true);
  await main.getByRole("slider").press("Home");
  await expect.poll(() => beside.evaluate((one) => one.state().place.now_us)).toBe(0);
  await expectNoAxeViolations(page, "aside");

  await page.setViewportSize({ width: 375, height: 667 });
  await expect(beside).toBeHidden();
  await page.getByRole("radio", { name: "acks=all" }).press("ArrowRight");
  await expect(beside).toBeVisible();
  await button(page, "Return to the lesson").click();
  await page.goto(page.url().replace(/#.*/, "#p1"));
  await expect(beside).toHaveCount(0);
  await button(page, "Explore").click();
  await expect(button(page, "Partition…")).toBeVisible();
});

test("a replay skips what its lesson leaves out, and a second run never steps back", { tag: "@cache" }, async ({ page }) => {
  await openPage(page, "./learn/cache/5-invalidation.html#p13");
  await expect(page.locator("aside.comparing:not([data-moving])")).toBeVisible();
  const record = (selector) =>
    page.locator(selector).evaluate((one) => {
      const steps = (window.steps = [one.state().place.step]);
      one.addEventListener("step", ({ detail }) => steps.push(detail.step));
    });
  await record(".beside");
  await page.evaluate(() => (location.hash = "p14"));
  await expect(page.locator(".place.current")).toHaveId("p14");
  await still(page);
  const steps = await page.evaluate(() => window.steps);
  expect(steps.length).toBeGreaterThan(1);
  expect(steps).toEqual(steps.toSorted((a, b) => a - b));

  await page.evaluate(() => (location.hash = "p10"));
  await expect(page.locator(".place.current")).toHaveId("p10");
  await still(page);
  await record(".main");
  await page.locator('[data-walk="replay"]').click();
  await still(page);
  expect(await page.evaluate(() => Math.min(...window.steps))).toBe(9);
  await expect(page.locator(".main")).toHaveCSS("opacity", "1");
});

test("the charts of two runs side by side have one vertical scale", { tag: "@balancing" }, async ({ page }) => {
  await openPage(page, "./learn/balancing/4-round-robin.html");
  await button(page, "Show the whole lesson").first().dispatchEvent("click");
  await page.locator(".place[data-beside]").first().evaluate((place) => (location.hash = place.id));
  await expect(page.locator("aside.comparing:not([data-moving])")).toBeVisible();
  const figures = [".main", ".beside"].map((selector) => page.locator(selector));
  const [first, second] = await Promise.all(figures.map((figure) => figure.evaluate(async (one) => (await one.ready()).scales[0])));
  expect(first.highest).not.toBe(second.highest);
  const ticks = (figure) => figure.locator("text.tick").allTextContents();
  await expect.poll(async () => (await ticks(figures[0])).join()).toBe((await ticks(figures[1])).join());
  expect(await ticks(figures[0])).toContain("0");
});

test("the controls are one Tab away, and a prediction hides the narration but not that more follows", async ({ page }) => {
  await openPage(page, "./learn/raft/13-possible-logs.html");
  for (const key of ["Tab", "Enter"]) await page.keyboard.press(key);
  await expect(button(page, "Next")).toBeFocused();
  await page.locator(".place:has(+ #predict-1) .show").click();
  await expect(page.locator("#predict-1").getByText("The lesson continues")).toBeVisible();
  for (const part of ["[part=sentence]", ".near"]) await expect(page.locator(part)).toBeHidden();
  expect(await page.locator("[part=sentence]").evaluate((one) => getComputedStyle(one, "::before").content)).toContain("after your prediction");
  await button(page.locator("#predict-1"), "Skip this question").click();
  await expect(page.locator("[part=sentence]")).toBeVisible();
});

test("a challenge offers only its own controls, and rejects a run that uses another", { tag: "@cache" }, async ({ page }) => {
  await openPage(page, "./learn/cache/2-overload.html#challenge-1");
  await button(page, "Start the challenge").click();
  await expect(page.locator("aside.solving:not([data-moving])")).toBeVisible();
  await expect(page.locator(".sliders input, [part=faults] button")).toHaveCount(0);
  await page.locator(".main").evaluate((one) => one.intervene({ operation: { node: 4, operation: "slow 5" } }));
  await button(page, "Check my run").click();
  await expect(page.locator(".verdict")).toContainText("a control that this challenge does not allow");
});

test("a teacher's link opens the student's variant, whose key the command line accepts", async ({ page }) => {
  await openPage(page, "./learn/teach.html");
  await page.getByLabel("Find a challenge").fill("no such words");
  await expect(page.locator("output")).toHaveText("No challenge has these words.");
  await page.getByLabel("Find a challenge").fill("RAFT election");
  await expect(page.locator(".assign select")).toHaveValue(/^raft\//);
  await page.getByLabel("Find a challenge").clear();
  for (const [challenge, variety] of [["commit/1-the-promise#1", "all have the same timing"], ["raft/2-a-write#2", "acts at different steps"], ["raft/1-an-election#2", "the timing differs"]]) {
    await page.locator(".assign select").selectOption(challenge);
    await expect(page.locator(".variety")).toContainText(variety);
  }
  await page.locator(".assign textarea").fill("42\n<b>学生甲</b>\n");
  // No student could open a link to this computer.
  await expect(page.locator(".assign input:invalid")).toHaveValue("");
  await page.locator(".assign input[type=url]").fill(page.url());
  await page.locator(".assign button").press("Enter");
  await expect(page.locator("output")).toContainText("Done");
  await expect(page.locator("td:first-child:visible")).toHaveText(["42", "<b>学生甲</b>"]);
  await expect(page.locator(".result > table")).not.toContainText("Solution");
  const [address, , key, otherKey] = await page.locator("td a").evaluateAll((links) => links.map(({ href }) => href));
  // `tests/cli_grade.rs` grades this link.
  expect(new URL(key).hash).toBe(readFileSync(new URL("../../fixtures/variant-key.txt", import.meta.url), "utf8").trim());
  expect(otherKey).not.toBe(key);

  await openPage(page, address);
  await button(page, "Start the challenge").click();
  await expect(page.locator(".verdict")).toHaveText("The figure shows your variant.");
  await still(page);
  const workbench = new URL(await page.locator(".main").getAttribute("site"), address);
  expect(await page.locator(".main").evaluate((one) => one.state().place.seed)).toBe(workbench.searchParams.get("variant"));
  await openPage(page, workbench.href + new URL(key).hash);
  await button(page, "Check my run").click();
  await expect(page.locator("lamplight-goal [role=status]")).toContainText("Solved");
});

test("a foundations lesson runs a lab's program, and leads to that lab", { tag: "@lab" }, async ({ page }) => {
  await openPage(page, "./learn/foundations/3-retries.zh.html#p99");
  await still(page);
  const step = Number(await page.locator(".place").last().getAttribute("data-step"));
  expect(await page.locator(".main").evaluate((one) => one.state().place)).toMatchObject({ protocol: "lab", step });
  await expect(page.locator(".to-lab a")).toHaveAttribute("href", /#lab\/echo$/);
});
