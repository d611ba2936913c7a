// The workbench's DOM back end, with the browser's own fonts and hit testing.

import { chooseItem, expect, goOn, openMenu, openPage, openRunAgain, openWallMenu, settled, stepBy, test } from "../support/lamplight.js";

test.use({ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" });

test("the stage names messages, marks violations and opens menus", async ({ page }) => {
  await test.step("a cut link has a context menu", async () => {
    await openPage(page, "./#raft/calm");
    await openMenu(page, "n2");
    await chooseItem(page, "Links …");
    await page.getByRole("button", { name: "Only n2 reaches n5" }).click();
    await page.keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await expect(page.locator(".link.is-cut")).toHaveCount(1);
    await openWallMenu(page);
    await chooseItem(page, "Restore the link");
    await expect(page.locator(".link.is-cut")).toHaveCount(0);
  });

  await test.step("the tooltip names a message", async () => {
    await openRunAgain(page, "raft/figure-8");
    const message = page.getByRole("option", { name: /^AppendEntries/ }).last();
    while ((await message.count()) === 0) await stepBy(page, "ArrowRight");
    await message.locator(".token").hover({ force: true });
    await expect(page.locator(".stage-frame")).toHaveAttribute("title", /^AppendEntries/);
  });

  await test.step("a violation is marked until the run is rewound", async () => {
    await openRunAgain(page, "raft/figure-8-broken");
    const banner = page.locator(".headline.is-violated");
    while ((await banner.count()) === 0) await stepBy(page, "Shift+ArrowRight");
    await expect(banner).toContainText("Leader Completeness");
    await stepBy(page, "Home");
    await expect(banner).toHaveCount(0);
  });
});

test("on a phone, the text on the stage is legible and inside its box", async ({ page }) => {
  await page.setViewportSize({ width: 364, height: 740 });
  for (const [at, scenario] of ["multi-paxos/leader-crash", "two-phase-commit/deadlock", "consistent-hashing/join"].entries()) {
    await (at === 0 ? openPage(page, `./#${scenario}`) : openRunAgain(page, scenario));
    await goOn(page, 3);
    await settled(page);
    const texts = page.locator(".stage text:not(:empty)");
    expect(await texts.count(), scenario).toBeGreaterThan(8);
    const defects = await texts.evaluateAll((all) =>
      all
        .filter((text) => {
          const shape = !text.matches(".caption") && text.parentNode.querySelector(":scope > .body, :scope > .box");
          const [inner, outer] = [text, shape || text.ownerSVGElement].map((element) => element.getBoundingClientRect());
          const pixels = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
          return pixels < 10.99 || inner.left < outer.left || inner.right > outer.right;
        })
        .map((text) => text.textContent),
    );
    expect(defects, scenario).toEqual([]);
  }
});
