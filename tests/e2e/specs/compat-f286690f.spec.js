// What release f286690f added to the element, and what it and later releases saved in a browser. tests/compat/ covers what needs no browser.

import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { LOADER, openMarkup } from "../support/host-pages.js";
import { expect, openPage, stepNow, test } from "../support/lamplight.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 } });

const stored = (path, release = "f286690f") => fileURLToPath(new URL(`../../compat/stored/${release}/${path}`, import.meta.url));
const read = (path, release) => readFileSync(stored(path, release), "utf8");
const STORAGE = JSON.parse(read("labs/local-storage.json"));

const button = (page, name) => page.getByRole("button", { name, exact: true });
const part = (page, name) => page.locator(`[part~=${name}]`);

async function download(page, trigger) {
  const [file] = await Promise.all([page.waitForEvent("download"), trigger.click()]);
  return readFileSync(await file.path(), "utf8");
}

async function restoreStorage(page, storage = STORAGE) {
  await openMarkup(page, "");
  await page.evaluate((entries) => void Object.assign(localStorage, entries), storage);
}

async function exportedCode(page) {
  // The panel selects a tab of its own until it has loaded its program.
  await expect(page.locator("lamplight-lab")).toHaveAttribute("data-program", /\S/);
  await page.getByRole("tab", { name: "Files", exact: true }).click();
  return download(page, button(page, "Export the code"));
}

async function expectRun(page, { step }) {
  await expect.poll(() => stepNow(page)).toBe(step);
  await expect(page.locator(".notices")).toHaveCount(0);
}

async function expectProgress(page, { lessons, labs }) {
  // The map shows the outages only once their course is opened.
  const onMap = Object.keys(lessons).filter((id) => lessons[id].read && !id.startsWith("outages/"));
  for (const id of onMap) await expect(page.locator(`[data-lesson="${id}"] .done`)).toBeVisible();
  for (const id of labs ?? []) await expect(page.locator(`[data-lab="${id}"] .done`).first()).toBeVisible();
  const exported = JSON.parse(await download(page, page.locator('[data-act="save"]')));
  expect(exported.lessons).toEqual(lessons);
  if (labs) expect(exported.labs).toEqual(labs);
}

const drop = (page, path) =>
  page.evaluate(([name, text]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, [path.split("/").pop(), read(path)]);

test("the element has `drawing`, the story views and the parts `story` and `nodes`", { tag: "@raft" }, async ({ page }) => {
  await openMarkup(page, `${LOADER}<lamplight-cluster scenario="raft/figure-8-broken" controls="faults" views="stage story" drawing="picture"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await expect(part(page, "nodes")).toBeAttached();
  await expect(part(page, "story")).toContainText("Leader Completeness");
  await figure.evaluate((element) => element.setAttribute("views", "stage story:12"));
  await expect(part(page, "story")).toHaveText(/^(?![^]*Leader Completeness)[^]*n\d/);

  const picture = await part(page, "stage").textContent();
  await figure.evaluate((element) => (element.drawing = "network"));
  await expect(part(page, "stage")).not.toHaveText(picture);
  await figure.evaluate((element) => (element.drawing = "auto"));
  await expect(part(page, "stage")).toHaveText(picture);
});

test("the element runs an inline program, and `editable` adds the part `editor`", { tag: "@lab" }, async ({ page }) => {
  const program = '<script type="text/plain">console.log("one of", node.ids.length);</script>';
  await openMarkup(page, `${LOADER}<lamplight-cluster editable nodes="4" start="1">${program}</lamplight-cluster>`);
  await expect(part(page, "sentence")).toContainText("one of 4");
  await expect(part(page, "editor")).toContainText("node.ids.length");
});

test("the last run, the drafts and a lab's pass are restored", { tag: "@lab" }, async ({ page }) => {
  const broadcast = JSON.parse(STORAGE["lamplight.lab.broadcast"]);
  await restoreStorage(page);
  await openPage(page);
  await expect(page.locator("lamplight-lab")).toHaveAttribute("data-program", "// first draft\n");
  expect(await stepNow(page)).toBe(3);
  await expect(page.locator(".notices")).toHaveCount(0);

  await openPage(page, "./?second#lab/broadcast");
  expect(await exportedCode(page)).toBe(broadcast.source);
  await button(page, "Earlier draft 1").click();
  await expect(page.locator(".cm-content")).toHaveText(broadcast.earlier[0].replaceAll("\n", ""));

  await openPage(page, "./?third#lab/echo");
  await expect(page.locator(".lab-summary")).toContainText("has passed");
  expect(await exportedCode(page)).toBe(read("labs/echo.js"));
});

for (const release of ["f286690f", "a3181632"]) {
  test(`the lesson progress of ${release} is restored from storage and from its export`, { tag: ["@lab", "@raft"] }, async ({ page }) => {
    const progress = JSON.parse(read("labs/progress-export.json", release));
    await restoreStorage(page, JSON.parse(read("labs/local-storage.json", release)));
    await openPage(page, "./learn/index.html");
    await expectProgress(page, progress);
    await page.evaluate(() => localStorage.clear());
    await page.reload();
    await expect(page.locator(".done:visible")).toHaveCount(0);
    await page.locator(".kept input").setInputFiles(stored("labs/progress-export.json", release));
    await expectProgress(page, progress);
  });
}

test("the workbench opens the lab links and an exported draft", { tag: "@lab" }, async ({ page }) => {
  for (const link of JSON.parse(read("labs/links.expected.json"))) {
    await openPage(page, `./${read(`labs/${link.file}`).trim()}`);
    await expectRun(page, link);
  }
  await page.locator("lamplight-lab input[type=file]").setInputFiles(stored("labs/echo.js"));
  await expect(page.locator(".cm-content")).toHaveText(read("labs/echo.js").replaceAll("\n", ""));
});

test("the workbench opens the tapes and the history", { tag: ["@lab", "@raft"] }, async ({ page }) => {
  await openPage(page, "./#raft/calm");
  for (const tape of JSON.parse(read("tapes/expected.json"))) {
    await drop(page, `tapes/${tape.file}`);
    await expectRun(page, tape);
    await expect(page.locator(".lab-tape .is-passed").first()).toBeAttached();
    await expect(page.locator(".lab-tape .is-failed b")).toHaveText(tape.violated ? [tape.violated] : []);
  }
  await drop(page, "tapes/stale-read.ndjson");
  await expect(page.locator(".history-verdict")).toContainText("door");
  await expect(page.locator(".history-detail")).toContainText("12–13");
});
