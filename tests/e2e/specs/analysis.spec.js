// The analysis tools: properties, the counterexample search and distributions across seeds.

import { readFile } from "node:fs/promises";
import { chooseItem, chooseMore, expect, expectNoAxeViolations, openMenu, openPage, press, settled, stepBy, stepNow, test } from "../support/lamplight.js";

/** Presses Tab until the control has the focus. */
async function tabTo(control) {
  await expect(control).toBeVisible();
  for (let presses = 0; presses < 40 && !(await control.evaluate((element) => element === document.activeElement)); presses += 1) {
    await control.page().keyboard.press("Tab");
  }
  await expect(control).toBeFocused();
}

async function downloaded(button) {
  const download = button.page().waitForEvent("download");
  await button.click();
  return readFile(await (await download).path(), "utf8");
}

test("by keyboard, a rule is broken, a counterexample is found, shrunk and shared, and its link shows the violation", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const fetched = [];
  context.on("request", (request) => /\/(analysis|checker)-/.test(request.url()) && fetched.push(request.url()));
  await openPage(page, "./#raft/calm?step=12");
  expect(fetched).toEqual([]);

  const { keyboard } = page;
  const dialog = page.getByRole("dialog", { name: "Analyze" });
  await stepBy(page, "ArrowLeft");
  await openMenu(page, "n2");
  await chooseItem(page, "Crash");
  const branches = page.getByRole("button", { name: "2 branches" });
  await expect(branches).toBeVisible();
  await page.evaluate(() => document.activeElement.blur());
  await keyboard.press("a");
  await tabTo(dialog.getByRole("textbox", { name: "Filter the rules" }));
  await expect(dialog.getByRole("checkbox"), "the main rules come first").toHaveCount(6);
  await dialog.getByRole("button", { name: "Show all 53 rules" }).press("Enter");
  await expect(dialog.getByRole("checkbox")).toHaveCount(53);
  await expect(dialog.getByRole("group", { name: "Snapshots" }).getByRole("checkbox")).toHaveCount(5);
  await keyboard.press("Shift+Tab");
  await keyboard.type("vote_twice");
  await expect(dialog.getByRole("group", { name: "Main rules" }).getByRole("checkbox")).toHaveCount(1);
  await expect(dialog.getByRole("group", { name: "Snapshots" })).toBeHidden();
  await keyboard.press("ArrowDown");
  await keyboard.press("Space");
  await expect(dialog.getByRole("checkbox", { name: "vote_twice" })).toBeChecked();
  await tabTo(dialog.getByRole("button", { name: "Find a counterexample" }));
  await keyboard.press("Enter");
  // The search continues past the first invariant to harm that a client sees.
  await expect(dialog.locator(".verdict")).toContainText("Violated: Linearizability", { timeout: 90_000 });
  await expect(dialog.locator(".analysis-result")).toBeFocused();
  expect(await dialog.locator(".analysis-interventions li").count()).toBeLessThanOrEqual(6);
  await expectNoAxeViolations(page, "dialog");

  await tabTo(dialog.getByRole("button", { name: "Copy link" }));
  await keyboard.press("Enter");
  await expect(dialog.getByText("Link copied.")).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await tabTo(dialog.getByRole("button", { name: "Open in the workbench" }));
  await keyboard.press("Enter");
  await expect(dialog).toHaveCount(0);
  await settled(page);
  const step = await stepNow(page);
  await page.goBack();
  await expect.poll(() => stepNow(page)).toBe(12);
  await expect(branches).toBeVisible();

  const shared = await context.newPage();
  await openPage(shared, link);
  expect(await stepNow(shared)).toBe(step);
  await expect(shared.locator(".toast").filter({ hasText: "“Linearizability” is violated at step" })).toBeVisible();
  await shared.locator(".toast").getByRole("button", { name: "Read the story" }).click();
  await expect(shared.locator(".passage.is-failure").last()).toBeVisible();
  await shared.keyboard.press("Escape");
  await press(shared.getByRole("tab", { name: "Properties" }), "key");
  const violated = shared.locator(".analysis-property.is-violated");
  await expect(violated.filter({ hasText: `Violated at step ${step.toLocaleString("en-US")}` })).not.toHaveCount(0);
});

test("properties follow the cursor, draw a stale read, and lead to the shrunk run", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPage(page, "./#raft/stale-read-broken?step=300");
  await press(page.getByRole("tab", { name: "Properties" }));
  const panel = page.getByRole("tabpanel", { name: "Properties" });
  const violated = panel.locator(".is-violated", { hasText: "Linearizability" });
  await expect(violated).toBeVisible();
  await expect(panel.locator("svg .is-wrong")).not.toHaveCount(0);
  await press(panel.getByText("Operations as a list"));
  await expect(panel.locator("ol li").last()).toContainText("c2: get a → old");
  await expect(panel.locator("ol li")).toHaveCount(await panel.locator("svg rect").count());
  await expectNoAxeViolations(page, "lamplight-analysis");

  const jump = violated.getByRole("button", { name: /^Go to step/ });
  const step = Number((await jump.textContent()).replace(/\D/g, ""));
  await press(jump);
  await expect.poll(() => stepNow(page)).toBe(step);
  await page.keyboard.press(",");
  await expect(violated).toHaveCount(0);
  await page.keyboard.press(".");
  await expect(violated).toBeVisible();
  await panel.getByRole("button", { name: "Read the story" }).click();
  await expect(page.locator(".passage.is-failure").last()).toBeVisible();
  await page.getByRole("button", { name: "Inspect", exact: true }).click();
  for (const operation of [panel.locator("svg rect").first(), panel.locator(".analysis-operations button").first()]) {
    await settled(page);
    const before = await stepNow(page);
    await operation.click();
    await expect.poll(() => stepNow(page)).not.toBe(before);
    await page.getByRole("button", { name: "Last step" }).click();
    await expect(panel).toContainText("Checked up to step 300.");
  }
  await press(panel.getByRole("button", { name: "Shrink this run" }));
  const dialog = page.getByRole("dialog");
  await expect(dialog.locator(".verdict")).toContainText("Violated: Linearizable reads", { timeout: 90_000 });

  await dialog.getByRole("button", { name: "Copy link" }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(await dialog.getByLabel("Link to this run").inputValue());
  const [tab] = await Promise.all([context.waitForEvent("page"), dialog.getByRole("link", { name: "Open in a new tab" }).click()]);
  await expect(tab).toHaveURL(/#run=/);
  await tab.close();
  const details = dialog.locator(".analysis-result details").last();
  await details.locator("summary").click();
  await expect(details.locator("pre")).toBeVisible();
  await dialog.getByRole("button", { name: "Read the story" }).click();
  await expect(page.locator(".passage.is-failure").last()).toBeVisible();
});

test("a search is canceled, and a distribution is exported", async ({ page }) => {
  await openPage(page, "./#raft/first-election");
  await chooseMore(page, "Analyze …");
  const dialog = page.getByRole("dialog", { name: "Analyze" });
  const condition = dialog.getByRole("combobox", { name: /^Condition/ });
  await dialog.getByRole("group", { name: "Example conditions" }).getByRole("button").first().click();
  await expect(condition).not.toHaveValue("");
  await condition.fill("n1.commit_");
  await dialog.getByRole("option", { name: "commit_index" }).click();
  await expect(condition).toHaveValue("n1.commit_index");
  await condition.clear();
  await condition.pressSequentially("n1.commit_");
  await condition.press("ArrowDown");
  await condition.press("Enter");
  await expect(condition).toHaveValue("n1.commit_index");
  await condition.pressSequentially(" > 1000000");
  await condition.press("Enter");
  await expect(dialog.locator(".analysis-progress")).toContainText(/\d/);
  const workers = page.workers().length;
  await press(dialog.getByRole("button", { name: "Cancel" }));
  await expect(dialog.locator(".verdict")).toContainText("Canceled");
  await expect.poll(() => page.workers().length).toBe(workers - 1);

  await dialog.getByRole("tab", { name: "Across seeds" }).click();
  await dialog.getByRole("textbox", { name: "Seeds" }).fill("20");
  const settings = dialog.locator(".analysis-sides tbody tr");
  await dialog.getByRole("combobox", { name: "Another setting to vary" }).selectOption({ index: 2 });
  await dialog.getByRole("button", { name: "Add", exact: true }).click();
  await expect(settings).toHaveCount(2);
  await settings.last().getByRole("button", { name: /^Remove/ }).click();
  await expect(settings).toHaveCount(1);
  await dialog.getByRole("button", { name: "Run the seeds" }).click();
  await expect(dialog.getByRole("row", { name: "Runs 20 20" })).toBeVisible();
  await expectNoAxeViolations(page, "dialog");
  const csv = await downloaded(dialog.getByRole("button", { name: "Download CSV" }));
  expect(csv.trim().split("\n")).toHaveLength(41);
  expect(await downloaded(dialog.getByRole("button", { name: "Download SVG" }))).toMatch(/<svg[^]*<\/svg>/);
});

test.describe("without workers, in Chinese, on a phone", () => {
  test.use({ errorsExpected: true, locale: "zh-CN", viewport: { width: 375, height: 667 } });

  test("modules that failed to load are loaded on retry", async ({ page }) => {
    await page.addInitScript(() => delete globalThis.Worker);
    for (const name of [/analysis-\w+\.js/, /checker-.*\.wasm/]) await page.route(name, (route) => route.abort(), { times: 1 });
    await openPage(page, "./#raft/calm?step=40");
    await page.getByRole("tab", { name: "性质" }).click();
    const panel = page.getByRole("tabpanel", { name: "性质" });
    for (const message of ["无法加载分析工具", "无法加载此协议的模块"]) {
      await expect(panel.getByRole("alert")).toContainText(message);
      await panel.getByRole("button", { name: "再试一次" }).click();
    }
    await expect(panel).toContainText("已检查到第 40 步");
    await panel.getByRole("button", { name: "寻找反例" }).click();
    await expect(page.getByRole("checkbox").first()).toBeVisible();
    expect(await page.getByRole("dialog").evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  });
});
