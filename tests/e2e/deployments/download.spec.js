// "Download everything for offline use" on the list of lessons.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expectNoAxeViolations, goOn, openPage } from "../support/lamplight.js";
import { BASE, cachesOf, engineIn, expect, expectFigureRuns, folder, test, visit } from "../support/offline.js";

test("everything can be downloaded by keyboard, with progress, and a failed download resumes", async ({ page, host, goOffline }) => {
  test.slow();
  const engine = BASE + engineIn(folder, "paxos");
  let release;
  host.overrides[engine] = new Promise((resolve) => (release = resolve));
  await visit(page, "learn/index.html");
  const section = page.locator("#offline");
  const [status, bar] = [section.getByRole("status"), section.getByRole("progressbar", { name: "Download progress" })];
  await expect(status).toHaveText(/^The download needs \d+\.\d MB of storage\.$/);
  await section.getByRole("button", { name: "Download everything for offline use" }).press("Enter");
  await expect.poll(() => bar.evaluate(({ position }) => position)).toBeGreaterThan(0.1);
  expect(await bar.evaluate(({ position }) => position)).toBeLessThan(1);
  await expectNoAxeViolations(page, "#offline");

  release({ status: 503 });
  // The other files are downloaded first.
  await expect(status).toContainText("The download failed.", { timeout: 270_000 });
  await expect(section.getByRole("button", { name: "Retry the download" })).toBeFocused();
  const kept = new Set(Object.values(await cachesOf(page)).flat());
  delete host.overrides[engine];
  host.log.length = 0;
  await page.keyboard.press("Enter");
  await expect(status).toHaveText("Everything is available offline.", { timeout: 270_000 });
  expect(host.log.filter(({ path }) => kept.has(path) && !path.endsWith("offline.js"))).toEqual([]);

  await goOffline();
  await page.reload();
  await expect(status).toHaveText("Everything is available offline.");
  await page.locator("[data-lesson^='hashing/'] a").first().click();
  await expectFigureRuns(page);
  await openPage(page, "./#raft/calm");
  await goOn(page, 2);
  await expect(page.locator(".source .line.is-marked").first()).toBeVisible();
});

test("a truncated engine and a fallback in place of a lesson are not stored", async ({ page, host }) => {
  test.slow();
  const engine = engineIn(folder, "consistent-hashing");
  const overrides = {
    [engine]: { type: "application/wasm", body: readFileSync(join(folder, engine)).subarray(0, 1000) },
    "learn/glossary.html": { body: readFileSync(join(folder, "index.html")) },
  };
  await visit(page, "learn/index.zh.html");
  const section = page.locator("#offline");
  await expect(section.getByRole("button")).toHaveText("下载全部内容以供离线使用");
  for (const [name, response] of Object.entries(overrides)) {
    host.overrides = { [BASE + name]: response };
    await section.getByRole("button").click();
    await expect(section.getByRole("status")).toContainText("下载失败", { timeout: 270_000 });
    expect(host.log.map(({ path }) => path)).toContain(BASE + name);
    expect(Object.values(await cachesOf(page)).flat()).not.toContain(BASE + name);
  }
  host.overrides = {};
  await section.getByRole("button", { name: "重试下载" }).click();
  await expect(section.getByRole("status")).toHaveText("全部内容均可离线使用。");
});

test("a full storage is reported", async ({ page, context, host }) => {
  const session = await context.newCDPSession(page);
  await session.send("Storage.overrideQuotaForOrigin", { origin: host.origin, quotaSize: 2_000_000 });
  await visit(page, "learn/index.html");
  await page.locator("#offline button").click();
  await expect(page.locator("#offline [role=status]")).toContainText("run out of storage");
});

test("without service workers, the list says that offline use is unavailable", async ({ page }) => {
  await page.addInitScript(() => delete Navigator.prototype.serviceWorker);
  await openPage(page, "learn/index.html");
  await expect(page.locator("#offline [role=status]")).toContainText("Offline use is unavailable here.");
  await expect(page.locator("#offline button")).toBeHidden();
});
