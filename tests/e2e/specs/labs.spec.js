// The lab panel and the editable figure. `tests/labs/` tests the engine and the labs' checks.

import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { unzipped } from "../support/downloads.js";
import { openInFirefox } from "../support/firefox.js";
import { LOADER, openMarkup } from "../support/host-pages.js";
import { expect, expectNoAxeViolations, folder, stepBy, test } from "../support/lamplight.js";
import { saved, test as offlineTest } from "../support/offline.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 } });

const read = (path) => readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8");
const SOLUTION = read("src/tools/lab/labs/echo/reference.js").split("\n").slice(3).join("\n");
/** A pass takes a whole search, which shares the processors with other tests. */
const SEARCHED = { timeout: 100_000 };

const button = (page, name) => page.getByRole("button", { name, exact: true });
const tab = (page, name) => page.getByRole("tab", { name, exact: true });
const editor = (page) => page.locator(".cm-content");
const summary = (page) => page.locator(".lab-summary");
const draft = (page) => page.evaluate(() => JSON.parse(localStorage.getItem("lamplight.lab.echo")));

async function openLab(page, address = "./#lab/echo") {
  await page.goto(address);
  await expect(page.locator("lamplight-lab")).toHaveAttribute("data-program", /\S/);
}

async function write(page, program) {
  await editor(page).press("ControlOrMeta+a");
  await page.keyboard.insertText(program);
}

test("a learner reads a failure's story, steps to their line, and fixes it", { tag: "@lab" }, async ({ page }) => {
  await openLab(page);
  await expect(page.getByRole("tabpanel")).toContainText("exactly once");
  await button(page, "Run checks").press("Enter");
  await expect(summary(page)).toHaveText("1 of 5 checks pass.");
  await expect(page.locator(".passage.is-failure")).toContainText("n2 did not respond");
  await expectNoAxeViolations(page);

  await button(page, "Watch").click();
  await page.keyboard.press("Home");
  await expect(page.locator(".transport-figures strong")).toHaveText("step 0");
  while (!(await page.locator(".caption").textContent()).includes("line 5")) await stepBy(page, ".");
  await expect(page.locator(".cm-line.ran")).toHaveText([/node\.rpc/]);
  await button(page, "Why?").click();
  await expect(page.locator(".source .is-marked").first()).toContainText("node.rpc");

  await write(page, "node.sy");
  await editor(page).press("Control+Space");
  await expect(page.getByRole("option", { name: /^sync/ })).toBeVisible();
  await write(page, SOLUTION.replace("${request.src}/", ""));
  await editor(page).press("ControlOrMeta+Enter");
  await expect(summary(page)).toContainText("The run that failed before now passes.");
  await write(page, SOLUTION);
  await editor(page).press("ControlOrMeta+Enter");
  await expect(summary(page)).toHaveText("All checks pass.", SEARCHED);
  expect(await page.evaluate(() => Object.values(JSON.parse(localStorage.getItem("lamplight.lessons"))))).toEqual([{ passed: true }]);
  await openLab(page, "./?again#lab/echo");
  await expect(summary(page)).toHaveText("This program has passed all checks.");
  await page.getByRole("link", { name: "Next lab" }).click();
  await expect(page.locator(".lab-head h2")).toContainText("Lab 2");
});

test("a failure marks its step in the story and its line in the editor, until an edit", { tag: "@lab" }, async ({ page }) => {
  await openLab(page);
  await button(page, "Run checks").click();
  await expect(page.locator(".story-cause")).toContainText(/^Step \d+, line \d+: n2.*its last step/);
  await expect(page.locator(".passage.is-rule").last()).toContainText("No timer, RPC or sync");
  await expect(page.locator(".cm-line.failed")).toHaveAttribute("data-note", /^step \d+/);
  await write(page, "// edited");
  await expect(page.locator(".cm-line[data-note]")).toHaveCount(0);
});

test("a pass says what was tried, and the search goes on until it is stopped", { tag: "@lab" }, async ({ page }) => {
  await openLab(page);
  await tab(page, "Code").click();
  await write(page, SOLUTION);
  await expect(button(page, "Keep searching")).toBeHidden();
  await button(page, "Run checks").click();
  await expect(summary(page)).toHaveText("All checks pass.", SEARCHED);
  const tried = page.locator(".lab-reason");
  await expect(tried).toContainText("Tried:");
  await expect(tried).toBeInViewport();
  const before = await tried.textContent();
  await button(page, "Keep searching").click();
  await expect(summary(page)).toHaveText("Searching for a failure…");
  await expect(tried).not.toHaveText(before);
  await button(page, "Stop searching").click();
  await expect(summary(page)).toHaveText("All checks pass.");
  await expectNoAxeViolations(page);
  await write(page, "// edited");
  await expect(button(page, "Keep searching")).toBeHidden();
});

test.describe("for a reader who prefers Inspect", () => {
  test.use({ startsInInspect: true });

  test("a lab opens with its task, which can have the code beside it", { tag: "@lab" }, async ({ page }) => {
    await openLab(page);
    await page.getByLabel("Show the code beside it").check();
    for (const part of [page.locator("#lab-task"), editor(page)]) await expect(part).toBeInViewport();
    await button(page, "Inspect").click();
    await expect(editor(page)).toBeHidden();
    await button(page, "Code").click();
    await expect(editor(page)).toBeVisible();
  });
});

test("an endless loop names its line, and no link, file or other tab loses the draft", { tag: "@lab" }, async ({ page, context }) => {
  await openLab(page);
  await tab(page, "Code").click();
  await write(page, "// shared\nfor (;;) {}");
  await button(page, "Run checks").click();
  await expect(page.locator(".passage.is-failure")).toContainText("n1 halts at line 2");
  await expect(page.locator(".cm-line.failed")).toHaveText("for (;;) {}");
  const link = page.url();

  await write(page, "// mine");
  await button(page, "Run").click();
  await expect(page.locator("lamplight-lab")).toHaveAttribute("data-program", "// mine");
  const other = await context.newPage();
  await openLab(other, link);
  await expect(editor(other)).toContainText("shared");
  await editor(other).press("x");
  await other.locator("lamplight-lab input[type=file]").setInputFiles({ name: "a.js", mimeType: "text/javascript", buffer: Buffer.from("// imported") });
  await expect(editor(other)).toHaveText("// imported");
  expect((await draft(other)).source).toBe("// mine");
  await button(other, "Edit a copy").click();
  await expect.poll(() => draft(page)).toMatchObject({ source: "// imported", earlier: ["// mine"] });

  await write(page, "// newer");
  await page.reload();
  await expect(editor(page)).toHaveText("// newer");
  await tab(page, "Files").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Export the code").click()]);
  expect(readFileSync(await download.path(), "utf8")).toBe("// newer");
  // This tab has gone on with "// mine", so only the other tab's text is an earlier draft.
  await button(page, "Earlier draft 1").click();
  await expect(editor(page)).toHaveText("// imported");

  await test.step("neither the oldest draft nor another tab's pass makes room", async () => {
    const earlier = Array.from({ length: 30 }, (_, at) => `// number ${at}`);
    const stored = { format: 1, source: "// theirs", passed: "// passed", earlier };
    await other.evaluate((text) => localStorage.setItem("lamplight.lab.echo", text), JSON.stringify(stored));
    await expect.poll(() => draft(page)).toEqual(stored);
    await button(page, "Edit a copy").click();
    expect(await draft(page)).toMatchObject({ source: "// imported", passed: "// passed", earlier: ["// theirs", ...earlier] });
    await tab(page, "Files").click();
    const [archive] = await Promise.all([page.waitForEvent("download"), button(page, "Download all drafts").click()]);
    expect(Object.values(await unzipped(archive)).sort()).toEqual(["// imported", "// passed", "// theirs", ...earlier].sort());
  });

  await test.step("a draft is deleted without a prompt, and Undo puts it back", async () => {
    const before = await draft(page);
    await button(page, "Delete: Earlier draft 1").click();
    await button(page, "Delete my draft").click();
    expect(await draft(page)).toMatchObject({ source: "// theirs", passed: "// passed", earlier: before.earlier.slice(1, -1) });
    await expect(editor(page)).toHaveText("// theirs");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Enter");
    expect(await draft(page)).toMatchObject({ source: before.source, earlier: before.earlier });
    await expect(editor(page)).toHaveText("// imported");
    await expect(button(page, "Undo")).toHaveCount(0);
  });
});

test.describe("on a phone, in Chinese", () => {
  test.use({ viewport: { width: 375, height: 667 }, locale: "zh-CN", colorScheme: "dark" });

  test("the playground takes a workload, and the stage is a tab", { tag: "@lab" }, async ({ page }) => {
    await openLab(page, "./#lab/playground");
    await page.getByLabel("工作负载").selectOption("echo");
    await expect(page.getByRole("tabpanel")).toContainText("恰好计数一次");
    await button(page, "运行检查").click();
    await expect(page.locator(".passage.is-failure")).toContainText("没有“echo”的处理函数");
    await tab(page, "集群图").press("Home");
    await expect(page.locator(".story-view")).toBeHidden();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  });
});

offlineTest("after one lab was opened, the others work offline", { tag: ["@whole", "@lab"] }, async ({ page, goOffline }) => {
  await openLab(page, "./?view=watch#lab/echo");
  await saved(page);
  await goOffline();
  await page.goto("about:blank");
  await openLab(page, "./?view=watch#lab/broadcast");
  await button(page, "Run checks").click();
  await expect(page.locator(".passage.is-failure")).toContainText("No duplicates");
});

test("an editable figure runs its program under a script, and then the reader's", { tag: "@lab" }, async ({ page }) => {
  const program = (text) => `// Two lines.\nnode.on("hi", ({ body }) => console.log("${text} #" + body.n));`;
  const script = '<script type="text/lamplight">scenario lab/playground\nc2 hi n=7\nwait 50ms</script>';
  await openMarkup(page, `${LOADER}<lamplight-cluster editable start="6" end="6"><script type="text/plain">${program("<i>甲</i>")}</script>${script}</lamplight-cluster>`);
  await expect(page.locator("[part=sentence]")).toContainText("<i>甲</i> #7");
  const [code, stage] = await Promise.all(["editor", "stage"].map((part) => page.locator(`[part=${part}]`).boundingBox()));
  expect(code.y + code.height).toBeLessThanOrEqual(stage.y + 1);
  await expect(page.getByRole("button", { name: /my edits/ })).toBeHidden();
  await write(page, program("edited"));
  await button(page, "Run the code").press("Enter");
  await expect(page.locator("[part=sentence]")).toContainText("edited #7");
  await page.reload();
  await expect(editor(page)).toContainText("edited");
  await button(page, "Discard my edits").click();
  await expect(editor(page)).toContainText("<i>甲</i>");
  await page.keyboard.press("Enter");
  await expect(editor(page)).toContainText("edited");
  await expect(page.locator("[part=sentence]")).toContainText("edited #7");
  await page.locator('script[type="text/lamplight"]').evaluate((script) => script.remove());
  await expect.poll(() => page.locator("lamplight-cluster").evaluate((figure) => figure.state().place.step)).toBe(3);
});

test("an editable figure shows an error's text and line, and warnings, until they are fixed", { tag: "@lab" }, async ({ page }) => {
  await openMarkup(page, `${LOADER}<lamplight-cluster editable start="3"><script type="text/plain">let a;\nmissing();</script></lamplight-cluster>`);
  const problems = page.locator("[part=editor] [role=alert]");
  await expect(problems).toContainText(/line 2: uncaught ReferenceError.*missing/);
  for (const [program, text] of [['\n\nsetTimeout(() => { throw new Error("<b>late"); }, 1);', /line 3: uncaught Error: <b>late/], ["let a;", ""], ["node.append(new Set());", /^Line 1: A Set/]]) {
    await write(page, program);
    await button(page, "Run the code").click();
    await expect(problems).toHaveText(text);
  }
});

test("Share run first runs the editor's program, so its link has that program", { tag: "@lab" }, async ({ page, browser }) => {
  const program = 'node.on("echo", () => node.append(new Map()));';
  await openLab(page);
  await tab(page, "Code").click();
  await write(page, program);
  await button(page, "Share run").click();
  const link = await page.locator("#share-link").inputValue();
  await expect(page.locator("lamplight-lab")).toContainText("Line 1: A Map becomes {}");
  const teacher = await browser.newPage();
  await openLab(teacher, link);
  await expect(teacher.locator("lamplight-lab")).toHaveAttribute("data-program", program);
  await teacher.close();
});

test("a saved lab run has the same digest in Node, Chromium and Firefox", { tag: "@lab" }, async ({ page, firefox, site }) => {
  const { link, digest } = JSON.parse(read("tests/labs/saved-run.json"));
  const digestOf = async ([module, link]) => (await (await import(module)).Cluster.open({ link })).digest();
  expect(await digestOf([pathToFileURL(`${folder}/embed/cluster.js`).href, link])).toBe(digest);
  await page.goto("./learn/glossary.html");
  for (const browserPage of [page, await openInFirefox(firefox, page.url())]) {
    expect(await browserPage.evaluate(digestOf, [`${site.url}embed/cluster.js`, link])).toBe(digest);
  }
});
