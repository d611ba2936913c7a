// What release e7be67d1 saved in a browser opens as it did. tests/compat/browser-data.test.mjs covers what needs no browser.

import { storedJson, storedPath, storedText } from "../../compat/browser-data.mjs";
import { LOADER, openMarkup, placeOf } from "../support/host-pages.js";
import { expect, openPage, sample, test } from "../support/lamplight.js";
import { download, shownInFigure, shownInWorkbench } from "../support/shown.js";

// Without motion, nothing here depends on the pace of playback.
test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });

const button = (page, name) => page.getByRole("button", { name, exact: true });

/** Leaves the current page, so that the next URL loads afresh, and makes these the only entries of the site's storage. */
async function restoreStorage(page, entries = {}) {
  await openMarkup(page, "");
  await page.evaluate((entries) => {
    for (const name of ["localStorage", "sessionStorage"]) {
      window[name].clear();
      Object.assign(window[name], entries[name]);
    }
  }, { localStorage: entries.localStorage, sessionStorage: entries.sessionStorage });
}

async function expectUrlOpens(page, entry) {
  await restoreStorage(page, entry);
  await page.goto(`./${entry.url}`);
  // A link to a tour's preview page leads on to the workbench.
  await expect(page.locator(".stage .party").first()).toBeVisible();
  await expect.poll(() => shownInWorkbench(page)).toEqual(entry.shown);
  await expect(page.locator(".failure, .notices")).toHaveCount(0);
  for (const value of entry.slotValues ?? []) await expect(page.getByRole("main")).toContainText(value);
  if (!entry.then) return;
  await page.getByRole("button", { name: entry.then.press }).click();
  await expect.poll(() => shownInWorkbench(page)).toEqual(entry.then.shown);
}

const URLS = storedJson("workbench.json");
for (const family of new Set(URLS.map((entry) => entry.family))) {
  test(`the tour and workbench URLs of ${family} open at their stops, with their runs, names and slots`, { tag: `@${family}` }, async ({ page }) => {
    test.slow();
    for (const entry of URLS.filter((entry) => entry.family === family)) await test.step(entry.name, () => expectUrlOpens(page, entry));
  });
}

const EDITOR = storedJson("editor.json");

async function openEditor(page, url) {
  await page.goto(`./${url}`);
  await expect(page.locator("#summary")).not.toBeEmpty();
}

async function editorText(page) {
  await page.locator("[popovertarget=export]").click();
  const text = await download(page.locator("[data-export=text][value=lamp]"));
  await page.keyboard.press("Escape");
  return text;
}

for (const { name, family, url, text, shown } of EDITOR.links) {
  test(`an editor link with ${name} has its whole text, its stops and its names`, { tag: `@${family}` }, async ({ page }) => {
    await openEditor(page, url);
    expect(await editorText(page)).toBe(name === "no format line" ? `format 1\n${text}` : text);
    await page.locator("#reader").check();
    expect(await shownInFigure(page.locator("#figure"))).toEqual(shown);
  });
}

test("the editor opens its latest draft, and lists every draft before and after an edit", { tag: ["@raft", "@paxos"] }, async ({ page }) => {
  const listed = async () => {
    await page.locator("#open").focus();
    return page.locator("#open option").evaluateAll((options) => options.map(({ value }) => value));
  };
  const { opens, listed: drafts } = EDITOR.drafts;
  await restoreStorage(page, EDITOR.drafts);
  await openEditor(page, "editor.html");
  expect(await editorText(page)).toBe(opens);
  expect(await listed()).toEqual(expect.arrayContaining(drafts));

  await page.locator(".cm-content").press("ControlOrMeta+End");
  await page.keyboard.insertText("# Edited.");
  await expect(page).toHaveURL(/#script/);
  await restoreStorage(page, { localStorage: await page.evaluate(() => ({ ...localStorage })) });
  await openEditor(page, "editor.html");
  expect(await listed()).toEqual(expect.arrayContaining(drafts.map((text) => (text === opens ? `${text}# Edited.` : text))));
});

test("a lab's link has its program and its run, and leaves the learner's drafts whole", { tag: "@lab" }, async ({ page }) => {
  const { link, drafts } = storedJson("labs.json");
  const panel = page.locator("lamplight-lab");
  const openFiles = () => page.getByRole("tab", { name: "Files", exact: true }).click();
  await restoreStorage(page, drafts);
  await openPage(page, `./${link.url}`);
  await expect(panel).toHaveAttribute("data-program", link.program);
  expect(await shownInWorkbench(page)).toEqual(link.shown);

  for (const [lab, { text, earlier, hasPassed }] of Object.entries(drafts.labs)) {
    await openPage(page, `./?${lab}#lab/${lab}`);
    // The panel selects a tab of its own until it has loaded its program.
    await expect(panel).toHaveAttribute("data-program", /\S/);
    await expect(page.locator(".lab-summary", { hasText: "has passed" })).toHaveCount(Number(hasPassed));
    await openFiles();
    expect(await download(button(page, "Export the code"))).toBe(text);
    for (const [index, text] of earlier.entries()) {
      await openFiles();
      await button(page, `Earlier draft ${index + 1}`).click();
      await expect(page.locator(".cm-content")).toHaveText(text.replaceAll("\n", ""));
    }
  }
});

// A game's URL holds no state, so one game is enough outside the soak.
for (const { family, url, outcomes, steps } of sample(storedJson("games.json"), (game) => game.family === "commit")) {
  test(`the game at ${url} has the same outcomes for its first choice`, { tag: `@${family}` }, async ({ page }) => {
    await openPage(page, `./${url}`);
    await page.locator(".choice").first().click();
    const runs = page.locator(".runs-shown lamplight-cluster");
    await expect(runs).toHaveClass(outcomes);
    expect(await runs.evaluateAll((figures) => figures.map((figure) => figure.state().place.step))).toEqual(steps);
  });
}

test("lesson progress is restored from storage and from its export", { tag: "@whole" }, async ({ page }) => {
  const progress = storedJson("progress.json");
  const { lessons, labs } = storedJson("progress-export.json");
  async function expectProgress() {
    for (const id of progress.done) await expect(page.locator(`:is([data-lesson="${id}"], [data-lab="${id}"]) .done`).first()).toBeVisible();
    expect(JSON.parse(await download(page.locator('[data-act="save"]')))).toEqual(expect.objectContaining({ lessons, labs }));
  }
  await restoreStorage(page, progress);
  await openPage(page, "./learn/index.html");
  await expectProgress();
  await expect(page.locator(".to-review output")).toHaveText(String(progress.toReview));

  await restoreStorage(page);
  await openPage(page, "./learn/index.html");
  await expect(page.locator(".done:visible")).toHaveCount(0);
  await page.locator(".kept input").setInputFiles(storedPath("progress-export.json"));
  await expectProgress();
});

for (const { family, challenge, url, seed, workbenchUrl } of storedJson("challenges.json").assignments) {
  test(`a student's link to ${challenge} opens their variant, and their run still solves it`, { tag: `@${family}` }, async ({ page }) => {
    await openPage(page, `./${url}`);
    await page.locator(new URL(page.url()).hash).getByRole("button", { name: "Start the challenge" }).click();
    await expect.poll(async () => (await placeOf(page.locator("lamplight-cluster.main"))).seed).toBe(seed);
    await openPage(page, `./${workbenchUrl}`);
    await button(page, "Check my run").click();
    await expect(page.locator("lamplight-goal [role=status]")).toContainText("Solved");
  });
}

test("a plugin's markup has the same stops and names, with and without the release's recordings", { tag: "@raft" }, async ({ page }) => {
  const { steps, names, captions, recordings } = storedJson("figures/expected.json");
  const requested = [];
  await page.route("**/figures/*.bin", (route) => {
    requested.push(/figures\/\w+\.bin$/.exec(route.request().url())[0]);
    return route.fulfill({ path: storedPath(`figures/out/${requested.at(-1)}`) });
  });
  // The site's loader has no table of recordings, so the element names them, as it does in the site's own pages.
  for (const [lang, files] of [["en", undefined], ["en", recordings.en], ["zh", recordings.zh]]) {
    const attributes = `lang="${lang}" ${files ? `data-recordings='${JSON.stringify(files)}'` : ""}`;
    await openMarkup(page, LOADER + storedText("figures/page.html").replace("<lamplight-cluster", `$& ${attributes}`));
    const figure = page.locator("lamplight-cluster");
    for (const [index, caption] of captions[lang].entries()) {
      if (index) await figure.locator("[part~=next]").click();
      await expect(figure.locator(".sentence")).toHaveText(caption);
    }
    await figure.evaluate((element) => element.reset());
    expect(await shownInFigure(figure)).toEqual({ steps, names });
  }
  expect(requested).toEqual([recordings.en[0].path, recordings.zh[0].path]);
});
