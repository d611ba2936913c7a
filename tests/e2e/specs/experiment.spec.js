// Chaos experiments on the page. `tests/cli_experiment.rs` expects the same failing run from the command line.

import { readFile } from "node:fs/promises";
import { chooseMore, expect, expectNoAxeViolations, openPage, press, stepNow, test } from "../support/lamplight.js";

test("an experiment is corrected, run and replayed by keyboard, and Back returns to the reader's run", async ({ page }) => {
  await openPage(page, "./#raft/first-election?seed=7&step=12");
  await chooseMore(page, "Analyze …", "key");
  await press(page.getByRole("button", { name: "Chaos experiment …" }), "key");
  const dialog = page.getByRole("dialog", { name: "Chaos experiment" });
  const field = (name) => dialog.getByRole("textbox", { name });
  await dialog.getByRole("combobox", { name: "Preset" }).selectOption({ label: "Crash the leader" });
  await field("Warm-up").fill("400ms");
  await field("Tolerated outage").fill("400ms");
  await expect(field("Steady state")).toHaveValue("any node leads");
  await field("Steady state").fill("any node.trem = 1");
  await field("Seeds").fill("10");
  await page.keyboard.press("Enter");
  await expect(dialog.getByRole("alert")).toContainText("unknown fact `trem`");
  await expect(field("Steady state")).toBeFocused();

  await field("Steady state").fill("any node leads");
  await page.keyboard.press("Enter");
  await expect(dialog.getByRole("status")).toContainText("10 of 10 (9 passed, 1 failed, 0 inconclusive)");
  await expect(dialog.getByRole("status")).toContainText("Seed 6, step 48");
  await expectNoAxeViolations(page, "dialog");
  expect(await stepNow(page)).toBe(12);

  const download = page.waitForEvent("download");
  await press(dialog.getByRole("button", { name: "Download" }), "key");
  const file = JSON.parse(await readFile(await (await download).path(), "utf8"));
  expect(file).toMatchObject({ scenario: "raft/first-election", seeds: "10", steady_state: { tolerance: "400ms" } });

  await press(dialog.getByRole("button", { name: "Open the failing run" }), "key");
  await expect.poll(() => stepNow(page)).toBe(48);
  await expect(page).toHaveURL(/#run=/);
  await page.goBack();
  await expect.poll(() => stepNow(page)).toBe(12);
});

test("by mouse, an experiment is downloaded, and its failing run opens in either tab", async ({ page, context }) => {
  await openPage(page, "./#raft/first-election");
  await chooseMore(page, "Analyze …");
  await press(page.getByRole("button", { name: "Check a Jepsen history …" }));
  await press(page.getByRole("dialog", { name: "Check a history" }).getByRole("button", { name: "Close" }));
  await chooseMore(page, "Analyze …");
  await press(page.getByRole("button", { name: "Chaos experiment …" }));
  const dialog = page.getByRole("dialog", { name: "Chaos experiment" });
  await dialog.getByRole("combobox", { name: "Preset" }).selectOption({ label: "Crash the leader" });
  for (const [name, value] of [["Warm-up", "400ms"], ["Tolerated outage", "400ms"], ["Seeds", "10"]]) await dialog.getByRole("textbox", { name }).fill(value);
  const [download] = await Promise.all([page.waitForEvent("download"), press(dialog.getByRole("button", { name: "Download" }))]);
  expect(JSON.parse(await readFile(await download.path(), "utf8"))).toMatchObject({ seeds: "10" });

  await press(dialog.getByRole("button", { name: "Run the experiment" }));
  const [tab] = await Promise.all([context.waitForEvent("page"), dialog.getByRole("link", { name: "Open in a new tab" }).click()]);
  await expect.poll(() => stepNow(tab)).toBe(48);
  await press(dialog.getByRole("button", { name: "Open the failing run" }));
  await expect.poll(() => stepNow(page)).toBe(48);
});

test("a long experiment is canceled on a phone, in Chinese, without workers", async ({ page }) => {
  await page.addInitScript(() => delete globalThis.Worker);
  await page.setViewportSize({ width: 375, height: 667 });
  await openPage(page, "./#raft/calm");
  await chooseMore(page, "中文");
  await page.getByRole("button", { name: "更多", exact: true }).click();
  await page.getByRole("menuitem", { name: "混沌实验……" }).click();
  const dialog = page.getByRole("dialog", { name: "混沌实验" });
  await dialog.getByRole("textbox", { name: "容忍的中断时长" }).fill("");
  await dialog.getByRole("textbox", { name: "种子数" }).fill("10000");
  await dialog.getByRole("button", { name: "运行实验" }).click();
  await expect(dialog.getByRole("progressbar")).toHaveAttribute("aria-label", /已运行 [1-9]/);
  await dialog.getByRole("button", { name: "取消" }).click();
  await expect(dialog.getByRole("status")).toContainText("无结论：");
  expect(await dialog.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
});
