// Raft's membership changes, requested from the page.

import { addressWritten, chooseItem, expect, openMenu, openPage, stepNow, test, until } from "../support/lamplight.js";

test("a server is removed and added again by keyboard, and the link reopens that run", async ({ page }) => {
  const n3 = page.locator(".stage [data-key=n3]");
  async function command(text) {
    await openMenu(page, "n1", "key");
    await chooseItem(page, "Operator command …", "key");
    await page.getByRole("textbox", { name: "Command" }).fill(text);
    await page.keyboard.press("Enter");
  }
  await openPage(page, "./#raft/calm");
  await until(page, "Shift+ArrowRight", ".narration p", /advances commitIndex to 2/);

  await command("remove n9");
  await expect(page.locator(".narration p")).toContainText("rejects the membership change: the cluster has no such node");

  await command("remove n3");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await until(page, "Shift+ArrowRight", ".narration p", /joint configuration/);
  await expect(n3).not.toContainText("outside");
  await until(page, "Shift+ArrowRight", ".stage [data-key=n3]", /outside/);
  await expect(page.locator(".narration p")).toContainText("n1 commits the configuration");

  await command("add n3");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await until(page, "ArrowRight", ".stage [data-key=n3]", /learner/);
  const step = await stepNow(page);
  await addressWritten(page);
  const link = page.url();
  await page.goto("about:blank");
  await openPage(page, link);
  expect(await stepNow(page)).toBe(step);
  await expect(n3).toContainText("learner");
  await until(page, "Shift+ArrowRight", ".stage [data-key=n3]", /follower/);
});
