// Finding the way through the course: the map, progress, a lesson's place, and the search.

import { readFile } from "node:fs/promises";
import { expect, expectNoAxeViolations, openPage, test } from "../support/lamplight.js";

const MAP = "./learn/index.html";

async function openWith(page, entries, path = MAP) {
  await openPage(page, path);
  await page.evaluate((all) => Object.entries(all).forEach(([key, value]) => localStorage.setItem(`lamplight.${key}`, JSON.stringify(value))), entries);
  await page.reload();
}

test("the map fits a laptop, and Continue follows the lesson that was begun last", { tag: "@journey" }, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openPage(page, MAP);
  await expect(page.getByRole("link", { name: /^Start Leader election/ })).toBeVisible();
  await openWith(page, { lessons: { "cache/5-invalidation": { read: true }, "raft/2-a-write": { read: true, "missed-1": true }, "raft/7-a-read": { read: true } } });
  await expect(page.getByRole("link", { name: /^Continue/ })).toHaveAttribute("href", /raft\/3-two-leaders.html$/);
  await expect(page.locator(".tally")).toContainText("2 of");
  await expect(page.getByRole("link", { name: /^Raft in depth/ })).toContainText("1/");
  for (const part of [".units", ".to-review"]) await expect(page.locator(part)).toBeInViewport({ ratio: 1 });
  await expectNoAxeViolations(page);
});

test("a protocol's path starts with its tour, and a lesson lists its questions", async ({ page }) => {
  await openPage(page, MAP);
  await expect(page.locator("#unit-atomicity .path a").first()).toHaveAttribute("href", "../?tour=two-phase-commit");
  await page.goto("./learn/raft/4-not-by-counting.html");
  await expect(page.locator('[rel="next"]')).toHaveAttribute("href", "../games/raft-1.html");
  await page.goto("./learn/games/raft-3.html");
  await expect(page.locator('[rel="next"]')).toHaveAttribute("href", "../../?tour=paxos");
  await page.goto("./learn/paxos/1-one-value.zh.html");
  await expect(page.locator('[rel="prev"]')).toHaveAttribute("href", "../../?tour=paxos");
  await page.goto("./learn/paxos/2-a-value-survives.html");
  // The end of a lesson stays hidden until its predictions are answered.
  await page.goto(await page.locator(".asked a").first().evaluate(({ href }) => href));
  await expect(page.getByRole("link", { name: /^Go deeper/ })).toHaveAttribute("href", "../paxos/2-a-value-survives.html");
});

test("a phone opens only the current unit", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await page.emulateMedia({ colorScheme: "dark" });
  await openWith(page, { lessons: { "raft/2-a-write": { read: true } } }, "./learn/index.zh.html");
  await expect(page.locator(".unit[open] h2")).toHaveText(["Raft"]);
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThan(1_600);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  await page.locator("#unit-time summary").press("Enter");
  await expect(page.locator('.path [data-lab="lab/echo"]')).toBeVisible();
  await expectNoAxeViolations(page);
});

test("a course's released address lists its lessons, without a script", async ({ browser, site }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(new URL(`${MAP}#raft`, site.url).href);
  await expect(page.getByRole("link", { name: /Log repair/ })).toBeInViewport();
  await expect(page.getByRole("link", { name: /^Class sheet/ })).toHaveAttribute("href", "sheet.html#raft");
  await page.getByRole("link", { name: "Back to the map" }).press("Enter");
  await expect(page.getByRole("link", { name: /^Raft in depth/ })).toBeVisible();
  await context.close();
});

test("progress is taken to another device as a file, and what is none is refused", async ({ page }) => {
  await openPage(page, "./learn/index.html");
  const kept = page.locator(".kept");
  const take = (text) => kept.locator("input").setInputFiles({ name: "progress.json", mimeType: "application/json", buffer: Buffer.from(text) });
  await expect(kept.getByRole("button")).toHaveText(["Import from a file"]);
  const file = { lamplight: "progress", format: 1, lessons: { "raft/1-an-election": { read: true, "challenge-1": true } } };
  const refused = [
    ["{", "not a Lamplight progress file"],
    [JSON.stringify({ ...file, lamplight: "run" }), "not a Lamplight progress file"],
    [JSON.stringify({ ...file, lessons: { "raft/1-an-election": { read: "<b>" } } }), "not a Lamplight progress file"],
    [JSON.stringify({ ...file, lessons: { __proto: { read: true } } }), "not a Lamplight progress file"],
    [JSON.stringify({ ...file, format: 2 }), "later version"],
    [JSON.stringify(file) + " ".repeat(140_000), "larger than 128 KB"],
  ];
  for (const [text, sentence] of refused) {
    await take(text);
    await expect(kept.getByRole("status")).toContainText(sentence);
    await expect(page.locator(".done:visible")).toHaveCount(0);
  }
  await take(JSON.stringify(file));
  await expect(kept.getByRole("status")).toContainText("Imported and merged");
  await expect(page.locator(".done:visible")).toHaveCount(1);
  await page.reload();
  await expect(page.locator(".solved:visible")).toHaveCount(1);
  const [saved] = await Promise.all([page.waitForEvent("download"), kept.getByRole("button", { name: "Export to a file" }).click()]);
  expect(JSON.parse(await readFile(await saved.path(), "utf8"))).toEqual(file);
  // Without storage all of it works but the memory.
  await page.addInitScript(() => {
    Object.defineProperty(window, "localStorage", { get: () => { throw new DOMException("no", "SecurityError"); } });
  });
  await page.reload();
  await expect(page.locator(".done:visible")).toHaveCount(0);
  await take(JSON.stringify(file));
  await expect(kept.getByRole("status")).toContainText("does not allow storage");
  await expect(page.locator(".done:visible")).toHaveCount(1);
});

test("a lab passed in an earlier release counts and is exported, and clearing keeps its code", async ({ page }) => {
  const draft = { format: 1, source: "// mine", passed: "// mine", earlier: [] };
  await openWith(page, { "lab.echo": draft, "lab.playground": draft, "lab.crdt": { ...draft, passed: undefined } });
  const passed = page.getByRole("link", { name: /^passed Lab/ });
  await expect(passed).toHaveText(["Lab Echo"]);
  const [saved] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "Export to a file" }).click()]);
  expect(JSON.parse(await readFile(await saved.path(), "utf8"))).toEqual({ lamplight: "progress", format: 1, lessons: {}, labs: ["lab/echo"] });
  await page.getByRole("button", { name: "Clear my progress" }).click();
  await page.reload();
  await expect(passed).toHaveCount(0);
  expect(await page.evaluate(() => JSON.parse(localStorage.getItem("lamplight.lab.echo")))).toEqual(draft);
  await page.getByRole("button", { name: "Undo clearing" }).click();
  await expect(passed).toHaveText(["Lab Echo"]);
  await page.getByRole("button", { name: "Clear my progress" }).click();
  await page.locator(".kept input").setInputFiles(await saved.path());
  await expect(passed).toHaveText(["Lab Echo"]);
});

test("the search loads on demand in a lesson, and works by keyboard", async ({ page }) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url()));
  await openPage(page, "./learn/raft/1-an-election.html");
  await expect(page.getByRole("button", { name: /^Search/ })).toBeVisible();
  expect(asked.filter((url) => /search(-index|\.en)/.test(url))).toEqual([]);
  await page.keyboard.press("/");
  const dialog = page.getByRole("dialog");
  await page.keyboard.type("<xylophone (");
  await expect(dialog.getByRole("status")).toHaveText("No matches.");
  await dialog.getByRole("searchbox").fill("two-phase commit");
  for (const kind of ["term", "lesson", "lab", "scenario"]) await expect(dialog.locator(`.is-${kind}`).first()).toBeVisible();
  await expectNoAxeViolations(page, "dialog");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/learn\/glossary.html#two-phase-commit$/);
});

test("the Chinese search recovers from a failed download, and finds terms in both languages", async ({ page }) => {
  await page.route("**/search.zh.json", (route) => route.fulfill({ body: "<html>" }), { times: 1 });
  await openPage(page, "./learn/glossary.zh.html");
  await page.getByRole("main").getByRole("button", { name: /^搜索/ }).click();
  await expect(page.getByRole("status")).toContainText("加载失败");
  for (const [query, id] of [["线性一致性", "linearizability"], ["２ＰＣ", "two-phase-commit"], ["nextIndex", "next-index"], ["脑裂", "split-brain"]]) {
    await page.getByRole("searchbox").fill(query);
    await expect(page.getByRole("dialog").getByRole("link").first()).toHaveAttribute("href", new RegExp(`zh.html#${id}$`));
  }
  await page.keyboard.press("Enter");
  await expect(page.getByRole("dialog")).toBeHidden();
  await expect(page.locator("#split-brain")).toBeInViewport();
});
