// axe finds nothing in either theme, at three widths, for every protocol, in the panels, menus and dialogs; in the dark one it
// looks at colours only. And nothing overflows, at 320 pixels either. The two languages alternate, so that each is seen
// with each theme and width. All of that takes long: `make test` looks at each theme once, with one protocol of each
// family, and `make soak` at everything.

import { isProtocolInTier } from "../../tier.mjs";
import { chooseMore, chooseScenario, drawn, expect, expectContrast, expectNoAxeViolations, goOn, isSoak, openMenu, openPage, sampleProtocols, settled, stepBy, test } from "../support/lamplight.js";

const themes = ["light", "dark"];
const widths = [1280, 768, 375, 320];
const usual = ["1280 light", "375 dark", "320 light"];

/** Goes on to where there is something to see; some runs come to rest before that. */
async function someWay(page) {
  await page.evaluate(() => document.activeElement?.blur());
  for (let milestones = 0; milestones < 3; milestones += 1) await page.keyboard.press("Shift+ArrowRight");
  await drawn(page);
  await page.evaluate(() => document.querySelector(".toast .quiet")?.click());
  await settled(page);
}

/** Opens a run in which the leader crashes, a step before its end, so that acting leaves a branch. */
async function openSomeWayIn(page) {
  test.setTimeout(300_000);
  await openPage(page, "./#raft/leader-crash");
  await goOn(page, 5);
  await stepBy(page, "ArrowLeft");
}

async function expectNothingOverflows(page, what) {
  const [wide, room] = await page.evaluate(() => [document.documentElement.scrollWidth, window.innerWidth]);
  expect(wide, what).toBeLessThanOrEqual(room);
}

for (const [at, width] of widths.entries()) {
  for (const [which, colorScheme] of themes.entries()) {
    const locale = (at + which) % 2 === 0 ? "en-GB" : "zh-CN";
    test.describe(`${width} pixels, ${colorScheme}, ${locale}`, () => {
      test.skip(!isSoak && !usual.includes(`${width} ${colorScheme}`), "in `make soak`");
      test.use({ locale, colorScheme, viewport: { width, height: 812 }, contextOptions: { reducedMotion: "reduce" } });

      // What another theme changes is colours.
      const rules = colorScheme === "dark" ? ["color-contrast", "link-in-text-block"] : undefined;
      const expectAccessible = (page, within) => expectNoAxeViolations(page, within, rules);

      test("every protocol, some way into its run", { tag: "@each" }, async ({ page }) => {
        test.setTimeout(300_000);
        await openPage(page, "./");
        for (const protocol of sampleProtocols(usual.indexOf(`${width} ${colorScheme}`)).filter(isProtocolInTier)) {
          await chooseScenario(page, protocol);
          await someWay(page);
          await expect(page.locator(".narration p")).not.toBeEmpty();
          await expectNothingOverflows(page, protocol);
          if (width > 320) await expectAccessible(page);
          if (width === 1280 || width === 375) await expectContrast(page);
        }
      });

      test("every menu, panel and dialog", async ({ page }) => {
        await test.step("every menu and panel", async () => {
          await openSomeWayIn(page);
          await openMenu(page, "n3");
          await expectNothingOverflows(page, "the menu of a node");
          if (width > 320) await expectAccessible(page);
          // The first line of the menu crashes the node, which leaves a branch, a deed and a remark.
          await page.keyboard.press("Enter");
          await expect(page.locator("[data-key=n3]")).toHaveClass(/is-down/);
          if (width > 320) await expectAccessible(page);
          // By id, because Compare takes the place of the tables and their tabs.
          const ids = await page.getByRole("tab").evaluateAll((all) => all.map(({ id }) => id));
          const selected = await page.getByRole("tab", { selected: true }).evaluateAll((all) => all.map(({ id }) => id));
          const tabs = ids.map((id) => page.locator(`#${id}`));
          expect(tabs.length).toBeGreaterThan(5);
          for (const tab of tabs) {
            await tab.click();
            await expect(tab).toHaveAttribute("aria-selected", "true");
            await expectNothingOverflows(page, await tab.innerText());
            // The whole page was scanned above, and a tab changes only its own section.
            const section = `section:has(> * > #${await tab.getAttribute("id")})`;
            if (width > 320) await expectAccessible(page, isSoak ? "main" : section);
          }
          // The side panel comes last in the page and is restored first, because Compare hides the other tabs.
          for (const id of selected.reverse()) await page.locator(`#${id}`).click();
          await drawn(page);
        });

        await test.step("every dialog", async () => {
          const seen = new Set();
          const buttons = await page.locator("[aria-haspopup=dialog]:enabled:visible:not(.top-bar *)").all();
          const items = [/^(Analyze|分析)/, /^(Break|破坏)/, /^(Cluster|集群)/, /^(Share|分享)/, /^(Settings|设置)/, /^(Help|帮助)/];
          for (const opener of [...buttons, ...items]) {
            await (opener instanceof RegExp ? chooseMore(page, opener) : opener.click());
            const dialog = page.getByRole("dialog");
            const name = await dialog.getAttribute("aria-label");
            seen.add(name);
            // What is folded away is looked at, too.
            for (const box of await dialog.locator("#chaos").all()) await box.click();
            for (const summary of await dialog.locator("summary").all()) await summary.click();
            await expectNothingOverflows(page, name);
            const [inner, outer] = await dialog.evaluate((element) => [element.scrollWidth, element.clientWidth]);
            expect(inner, name).toBeLessThanOrEqual(outer);
            if (width > 320) await expectAccessible(page, "dialog");
            if (width === 1280) await expectContrast(page);
            await page.keyboard.press("Escape");
            await expect(dialog).toHaveCount(0);
          }
          expect(seen.size, [...seen].join(", ")).toBe(12);
        });
      });
    });
  }
}
