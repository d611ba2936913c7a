// A browser that refuses something: the page works without it, and says in one sentence what is missing. And what it says
// when it cannot go on.

import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium } from "@playwright/test";
import { serve } from "../../../src/tools/site/serve.mjs";
import { openInFirefox, startFirefox } from "../support/firefox.js";
import { addressWritten, chooseMore, expect, expectNoAxeViolations, folder, openPage, sample, stepBy, test } from "../support/lamplight.js";
import { expectAnimated, nextMilestone, openScenario, picture, started, told, waitFor } from "../support/reader.js";

const forgets = "Browser storage is blocked";
const toasts = (page) => page.evaluate(() => document.querySelector(".toasts").textContent);

/** Plays, steps, changes theme and language: all of it works, and is forgotten. */
async function worksWithoutStorage(page) {
  await started(page);
  expect(await toasts(page)).toContain(forgets);
  await nextMilestone(page);
  await openScenario(page, "paxos/survivor");
  await nextMilestone(page);
  expect((await told(page)).sentence).not.toBe("");
  await page.keyboard.press("s");
  await waitFor("the settings", () => page.evaluate(() => document.querySelector("dialog")?.textContent));
  expect(await page.evaluate(() => document.querySelector("dialog").textContent)).toContain(forgets);
  await page.evaluate(() => document.querySelectorAll("dialog [name=theme]")[2].click());
  await waitFor("the dark theme", () => page.evaluate(() => document.documentElement.dataset.theme === "dark"));
  await page.evaluate(() => document.querySelectorAll("dialog [name=language]")[1].click());
  await waitFor("Chinese", () => page.evaluate(() => document.documentElement.lang === "zh-Hans"));
  const said = () => page.evaluate(() => document.querySelector("dialog").textContent);
  await waitFor("the sentence in Chinese", async () => (await said()).includes("浏览器存储被禁用"));
}

test("Chromium where sites cannot save data", async ({ site }) => {
  const profile = await mkdtemp(join(tmpdir(), "lamplight-"));
  await mkdir(join(profile, "Default"));
  const preferences = { profile: { default_content_setting_values: { cookies: 2 } } };
  await writeFile(join(profile, "Default", "Preferences"), JSON.stringify(preferences));
  const { launchOptions } = test.info().project.use;
  // The headless shell does not read a profile's preferences.
  const executablePath = process.env.CHROMIUM || launchOptions.executablePath;
  const context = await chromium.launchPersistentContext(profile, { ...launchOptions, executablePath, locale: "en-GB" });
  try {
    const page = await context.newPage();
    const problems = [];
    page.on("pageerror", (error) => problems.push(String(error)));
    await page.goto(site.url);
    const refusal = await page.evaluate(() => {
      try {
        return String(localStorage);
      } catch (error) {
        return error.name;
      }
    });
    expect(refusal).toBe("SecurityError");
    await worksWithoutStorage(page);
    expect(problems).toEqual([]);
  } finally {
    await context.close();
    await rm(profile, { recursive: true, force: true });
  }
});

// Blocked cookies make `localStorage` throw, which the test above covers in Chromium.
for (const preferences of sample([{ "dom.storage.enabled": false }, { "network.cookie.cookieBehavior": 2 }], (_, at) => at === 0)) {
  test(`Firefox with ${JSON.stringify(preferences)}`, async ({ site }) => {
    const firefox = await startFirefox(preferences);
    try {
      const problems = [];
      await worksWithoutStorage(await openInFirefox(firefox, site.url, problems));
      expect(problems).toEqual([]);
    } finally {
      await firefox.close();
    }
  });
}

/** Opens a page that holds ours in a frame without an origin. */
async function openInFrame(page, site) {
  const outside = `${site.origin}/outside`;
  const body = `<iframe sandbox="allow-scripts" width="1280" height="800" src="${site.url}"></iframe>`;
  await page.route(outside, (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(outside);
  return page.frameLocator("iframe");
}

test("a frame with scripts and nothing else", async ({ page, site }) => {
  await page.setViewportSize({ width: 1300, height: 820 });
  const frame = await openInFrame(page, site);
  await expect(frame.locator(".stage .party").first()).toBeVisible();
  await expect(frame.locator(".toasts")).toContainText(forgets);
  const step = frame.locator(".transport-figures strong");
  const before = await step.textContent();
  await frame.getByRole("button", { name: "Next milestone" }).click();
  await expect(step).not.toHaveText(before);
  await frame.getByRole("button", { name: "Play", exact: true }).click();
  await expect(frame.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
  // A frame that may not save files says nothing by itself.
  await frame.getByRole("button", { name: "Share run" }).click();
  await frame.getByRole("button", { name: "Save the trace" }).click();
  await page.keyboard.press("Escape");
  await expect(frame.locator(".toasts")).toContainText("open this page in its own tab");
});

test.describe("where the host or something on the way refuses", () => {
  test.use({ errorsExpected: true });

  test("a frame without an origin, and a host that shares with nobody", async ({ page }) => {
    const site = await serve({ folder, shared: false });
    try {
      const frame = await openInFrame(page, site);
      await expect(frame.getByText("a file is missing or blocked")).toBeVisible();
      await expect(frame.getByText("有文件缺失或被拦截")).toBeVisible();
    } finally {
      await site.close();
    }
  });

  for (const how of ["missing", "blocked"]) {
    test(`the script that starts the page is ${how}`, async ({ page }) => {
      await page.route("**/start.js", (route) => (how === "missing" ? route.fulfill({ status: 404 }) : route.abort()));
      await page.goto("./");
      await expect(page.getByText("a file is missing or blocked")).toBeVisible();
      await expect(page.getByText("有文件缺失或被拦截")).toBeVisible();
      await expectNoAxeViolations(page);
    });
  }

  test("no script at all arrives, and none says so", async ({ page }) => {
    test.setTimeout(60_000);
    for (const script of ["start", "early"]) await page.route(`**/${script}.js`, (route) => route.fulfill({ body: "" }));
    await page.route("**/*.wasm", (route) => route.abort());
    await page.goto("./");
    await expect(page.getByText("is still loading")).toBeHidden();
    // The delay is a CSS animation: move it on by 15 seconds instead of waiting.
    await page.locator(".skeleton-late").evaluate((late) => late.getAnimations().forEach((delay) => (delay.currentTime += 15_000)));
    await expect(page.getByText("is still loading")).toBeVisible();
  });

  for (const [lang, locale, said, again] of [
    ["en", "en-GB", "stopped because of an internal error", "Reopen this run"],
    ["zh-Hans", "zh-CN", "因内部错误而停止", "重新打开这次运行"],
  ]) {
    test.describe(lang, () => {
      test.use({ locale });

      test("a panic says so, and the run's link is a way back", async ({ page }) => {
        await openPage(page, "./#raft/calm");
        for (let steps = 0; steps < 3; steps += 1) await stepBy(page, "Shift+ArrowRight");
        const step = await page.locator(".transport-figures strong").textContent();
        await addressWritten(page);
        // A browser that makes no elements any more is one that the page cannot go on in.
        await page.evaluate(() => {
          Document.prototype.createElement = Document.prototype.createElementNS = () => {
            throw new Error("no more elements");
          };
        });
        await page.keyboard.press("s");
        const alert = page.getByRole("alert");
        await expect(alert).toContainText(said);
        const other = lang === "en" ? "停止" : "stopped";
        await expect(alert.getByText(other)).toBeHidden();
        await expect(page.locator(".play")).toBeVisible();
        await page.getByRole("button", { name: again }).click();
        await expect(page.getByRole("alert")).toHaveCount(0);
        await expect(page.locator(".transport-figures strong")).toHaveText(step);
      });
    });
  }
});

test("a worker that fails later: the page paints itself", async ({ page, problems }) => {
  let warned = false;
  page.on("console", (message) => (warned ||= message.text().includes("rendering on the main thread")));
  await openPage(page, "./#consistent-hashing/ring");
  await expect.poll(async () => (await picture(page, ".diagram-frame canvas")).painted).toBeGreaterThan(500);
  const painter = page.workers().find((worker) => worker.url().endsWith("/painter.js"));
  // The page may terminate the worker before it replies.
  await painter.evaluate(() => reportError(new Error("the worker is gone"))).catch(() => {});
  await expect.poll(() => warned).toBe(true);
  // What was painted before is there, and what comes now.
  const diagram = ".diagram-frame canvas:not(.diagram-heads)";
  await expect.poll(async () => (await picture(page, diagram)).painted).toBeGreaterThan(500);
  await openScenario(page, "raft/calm");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expectAnimated(page, ".stage-frame canvas.moving");
  await expectAnimated(page, diagram);
  await chooseMore(page, "Settings …");
  await expect(page.getByRole("dialog")).toContainText("cannot render in a background worker");
  expect(problems).toEqual([]);
});

test("no worker at all: the page paints itself", async ({ page }) => {
  await page.addInitScript(() => {
    window.Worker = class {
      constructor() {
        throw new DOMException("refused", "SecurityError");
      }
    };
  });
  await openPage(page, "./#raft/calm");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expectAnimated(page, ".stage-frame canvas.moving");
});

test("the screen cannot be filled", async ({ page }) => {
  await page.addInitScript(() => delete Element.prototype.requestFullscreen);
  await openPage(page, "./");
  await page.locator("[data-key=n1]").focus();
  await page.keyboard.press("f");
  await expect(page.getByRole("status")).toContainText("does not allow full screen");
});

test("a file that is no scenario", async ({ page }) => {
  await openPage(page, "./");
  await page.getByRole("button", { name: "Share run" }).click();
  await page.locator("input[type=file]").setInputFiles({ name: "film", mimeType: "text/plain", buffer: Buffer.alloc(9e6, "a") });
  await expect(page.getByRole("alert")).toContainText("This is not a scenario file");
});
