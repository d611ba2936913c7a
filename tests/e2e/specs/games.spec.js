// "Be the node": one node's point of view, and the decisions in static/games/.

import { readFileSync, readdirSync } from "node:fs";
import { button } from "../support/figure.js";
import { openInFirefox } from "../support/firefox.js";
import { LOADER, openMarkup, placeOf } from "../support/host-pages.js";
import { chooseItem, expect, expectNoAxeViolations, openMenu, openPage, settled, test } from "../support/lamplight.js";
import { smallTargets } from "../support/targets.js";

const FOLDER = new URL("../../../static/games/", import.meta.url);
const FAMILIES = { raft: "@raft", paxos: "@paxos", "two-phase-commit": "@commit" };
const DECISIONS = readdirSync(FOLDER).map((file) => ({ name: file.replace(".lamp", ""), script: readFileSync(new URL(file, FOLDER), "utf8") }));

const tagOf = (name) => FAMILIES[name.replace(/-\d+$/, "")];
const runs = (page) => page.locator(".runs-shown lamplight-cluster");
const moods = (page) => runs(page).evaluateAll((all) => all.map(({ className }) => className));

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 } });

for (const { name, script } of DECISIONS.filter(({ script }) => /^control runs/m.test(script))) {
  test(`in fog, nothing differs between the runs of ${name}`, { tag: tagOf(name) }, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const seen = [];
    for (const run of [1, 2]) {
      await openMarkup(page, `${LOADER}<lamplight-cluster controls="faults"><script type="text/lamplight">${script.replace(/^control runs .*"/m, `$& = ${run}`)}</script></lamplight-cluster>`);
      const figure = page.locator("lamplight-cluster");
      await placeOf(figure);
      await expect(page.locator(".journal")).toBeVisible();
      await expect(page.locator(".choice").first()).toBeVisible();
      // The markup has every shape, tooltip and label.
      const markup = await page.locator("figure > *").filter({ visible: true }).evaluateAll((parts) => parts.map(({ outerHTML }) => outerHTML));
      seen.push({ markup, names: await figure.ariaSnapshot(), whole: await figure.evaluate((one) => one.link()) });
    }
    expect(seen[1].whole).not.toEqual(seen[0].whole);
    expect({ ...seen[1], whole: "" }).toEqual({ ...seen[0], whole: "" });
  });
}

test("a decision is made, undone and shared by keyboard", { tag: ["@journey", "@commit"] }, async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.emulateMedia({ colorScheme: "dark" });
  await openPage(page, "./learn/games/two-phase-commit-1.html");
  await expect(page.locator(".stage")).toContainText("You vote yes.");
  await expect(page.locator(".stage")).not.toContainText("crashed");
  await expectNoAxeViolations(page);
  await button(page, "Abort").press("Enter");
  await expect(page.locator(".runs-shown > p")).toBeFocused();
  await expect.poll(() => moods(page), { timeout: 60_000 }).toEqual(["good", "bad"]);
  await expect(runs(page).last()).toContainText("30 is gone");
  await expect(page.getByRole("link", { name: "Next decision" })).toBeInViewport({ ratio: 1 });
  await expectNoAxeViolations(page);
  await button(page, "Replay").press("Enter");
  await expect.poll(() => moods(page)).toEqual(["", ""]);
  await button(page, "Share").press("Enter");
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/\/learn\/games\/two-phase-commit-1\.html$/);
  await button(page, "Choose again").press("Enter");
  await expect(button(page, "Abort")).toBeFocused();
  await expect(runs(page)).toHaveCount(0);
  await button(page, "Keep waiting").press("Enter");
  await expect.poll(() => moods(page), { timeout: 60_000 }).toEqual(["good", "good"]);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 375, height: 667 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" });

  for (const [protocol, tag] of Object.entries(FAMILIES)) {
    test(`the Chinese game of ${protocol} leads through three decisions by touch`, { tag }, async ({ page }) => {
      await openPage(page, `./learn/games/${protocol}-1.zh.html`);
      for (const number of [1, 2, 3]) {
        await expect(page).toHaveURL(new RegExp(`${protocol}-${number}\\.zh\\.html$`));
        const choice = page.locator(".choice").last();
        await expect(choice).toBeInViewport({ ratio: 1 });
        await choice.tap();
        await expect(runs(page).filter({ visible: true })).toHaveCount(1);
        await expect(runs(page).filter({ visible: true }).locator(".outcome")).toBeVisible();
        for (const other of await page.locator('.switch[aria-pressed="false"]').all()) {
          const hidden = await runs(page).filter({ visible: false }).elementHandle();
          await other.tap();
          await hidden.waitForElementState("visible");
        }
        expect(await smallTargets(page.locator("main"))).toEqual([]);
        await page.locator('[rel="next"]').tap();
      }
      await expect(page).not.toHaveURL(/games/);
    });
  }
});

test("on a phone, the choices and the way on are in view, and a coordinator is shown to have forgotten its commit", { tag: "@commit" }, async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 553 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "./learn/games/two-phase-commit-2.html");
  await expect(button(page, "Tell them now")).toBeInViewport({ ratio: 1 });
  await button(page, "Tell them now").click();
  await expect(page.getByRole("link", { name: "Next decision" })).toBeInViewport({ ratio: 1 });
  await expect(page.locator("lamplight-cluster.bad [data-key=n1]").first()).toContainText("forgot", { timeout: 60_000 });
  await expect(button(page, "Replay")).toBeVisible();
});

test("a decision plays in Firefox", { tag: "@commit" }, async ({ firefox, site, problems }) => {
  const page = await openInFirefox(firefox, `${site.url}learn/games/two-phase-commit-1.html`, problems);
  const inFigure = (selector) => page.$(`lamplight-cluster >>> ${selector}`);
  await expect.poll(() => inFigure(".choice")).not.toBeNull();
  await (await inFigure(".choice")).click();
  await expect.poll(() => inFigure("lamplight-cluster.bad"), { timeout: 120_000 }).not.toBeNull();
  expect(await (await inFigure("lamplight-cluster.bad")).evaluate(({ shadowRoot }) => shadowRoot.querySelector(".outcome").textContent)).toContain("30 from nowhere");
});

for (const [protocol, node, tag] of [["raft", "n2", "@raft"], ["paxos", "n3", "@paxos"], ["two-phase-commit", "n3", "@commit"], ["consistent-hashing", "n2", "@hashing"]]) {
  test(`Watch shows ${protocol} as one node knows it`, { tag }, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openPage(page, `./?tour=${protocol}&stop=6`);
    await openMenu(page, node, "key");
    await chooseItem(page, "See it as this node", "key");
    const journal = page.locator(".stage .journal");
    await expect(journal).toContainText("All that you know");
    await expect(page.locator(".stage .party")).toHaveCount(1);
    await expect(page.locator(".caption, .tape, .tour-track")).toHaveCount(0);
    await expectNoAxeViolations(page);
    if (protocol !== "consistent-hashing") {
      const before = await page.locator(".stage").textContent();
      await button(page, "Back").click();
      await expect(page.locator(".stage")).not.toHaveText(before);
      await button(page, "Next").click();
      await expect(page.locator(".stage")).toHaveText(before);
    }
    await button(page, "Show all nodes").click();
    await settled(page);
    await expect(journal).toHaveCount(0);
  });
}
