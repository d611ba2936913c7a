// Runs and lesson progress that another version saved, in the workbench, the element and the lessons.

import { readFileSync } from "node:fs";
import { serveDocs } from "../support/docs.js";
import { addressWritten, expect, expectNoAxeViolations, openPage, press, stepBy, test } from "../support/lamplight.js";

function storedLink(release, name) {
  const table = readFileSync(new URL(`../../compat/stored/${release}/links.tsv`, import.meta.url), "utf8");
  return table.split("\n").map((line) => line.split("\t")).find((row) => row[0] === name)[1];
}

const OLD = storedLink("5588e95", "raft_leader-crash_crash-drop-command");
const CURRENT = storedLink("link-3", "raft_leader-crash_delay-duplicate");

const words = {
  "en-GB": { earlier: "earlier version", skipped: "Step 52: Skipped", close: "Close" },
  "zh-CN": { earlier: "较早版本", skipped: "第 52 步：已跳过", close: "关闭" },
};

for (const [locale, say] of Object.entries(words)) {
  test.describe(locale, () => {
    test.use({ locale });

    test("the workbench opens an old link, and keeps its skipped intervention", async ({ page }) => {
      await openPage(page, `./${OLD}`);
      const notices = page.locator(".notices");
      await expect(notices).toContainText(say.earlier);
      await expect(notices).toContainText(say.skipped);
      await expectNoAxeViolations(page);
      await press(notices.getByRole("button", { name: say.close }));
      await expect(notices).toHaveCount(0);
      await stepBy(page, ".");
      await addressWritten(page);
      await expect(page).toHaveURL(/#run=4\./);
      await page.reload();
      await expect(notices).toContainText(say.skipped);
    });
  });
}

test("the workbench opens an unchanged run without a notice", async ({ page }) => {
  for (const link of [CURRENT, storedLink("d06d5f3", "raft_leader-crash_delay-duplicate")]) {
    await page.goto("about:blank");
    await openPage(page, `./${link}`);
    await expect(page.locator(".notices, .failure")).toHaveCount(0);
  }
});

test("the element shows notices only for the run that they are about", async ({ page, site }) => {
  const body = `<lamplight-cluster link="${OLD}"></lamplight-cluster>`;
  const docs = await serveDocs({ body, script: `${site.url}embed/lamplight.js` });
  await page.goto(docs.url);
  const figure = page.locator("lamplight-cluster");
  await expect(figure.locator("[part~=notices]")).toContainText(words["en-GB"].skipped);
  await figure.evaluate((element, link) => element.load(link), CURRENT);
  await expect(figure.locator("[part~=notices]")).toHaveCount(0);
  await docs.close();
});

test("unknown keys do not erase lesson progress", async ({ page }) => {
  const stored = { "raft/1-an-election": { read: true, "quiz-1": 3 }, settings: "later" };
  await openPage(page, "./learn/index.html");
  await page.evaluate((all) => localStorage.setItem("lamplight.lessons", JSON.stringify(all)), stored);
  await page.reload();
  await expect(page.locator(".done:visible")).toHaveCount(1);
  const file = { lamplight: "progress", format: 1, lessons: { "raft/2-a-write": { read: true, stars: 5 } } };
  await page.locator(".kept input").setInputFiles({ name: "progress.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(file)) });
  await expect(page.locator(".done:visible")).toHaveCount(2);
  const now = await page.evaluate(() => JSON.parse(localStorage.getItem("lamplight.lessons")));
  expect(now).toEqual({ ...stored, "raft/2-a-write": { read: true } });
});
