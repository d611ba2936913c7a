// The workbench's DOM back end, with the browser's own fonts and hit testing.

import { chooseItem, expect, goOn, openPage, openRunAgain, settled, stepBy, test } from "../support/lamplight.js";

test.use({ viewport: { width: 1280, height: 800 }, reducedMotion: "reduce" });

test("the stage names messages, marks violations and opens menus", async ({ page }) => {
  await test.step("a link has a context menu", async () => {
    await openPage(page, "./#raft/calm");
    const [a, b] = await Promise.all(["n2", "n5"].map((key) => page.locator(`[data-key=${key}] > .body`).boundingBox()));
    await page.mouse.click((a.x + b.x + a.width) / 2, a.y + a.height / 2, { button: "right" });
    await chooseItem(page, "Cut from n2 to n5");
    await expect(page.locator(".link.is-cut")).toHaveCount(1);
  });

  await test.step("the legend and the tooltip name a message", async () => {
    await openRunAgain(page, "raft/figure-8");
    const message = page.locator(".message.is-flying .body").last();
    const legend = page.locator(".stage .legend");
    while (!(await legend.textContent()).includes("AppendEntries")) await stepBy(page, "ArrowRight");
    await message.hover({ force: true });
    await expect(page.locator(".stage-frame")).toHaveAttribute("title", /^AppendEntries/);
    await expect(page.locator("[data-key=n5].is-down .log-cell")).toHaveText(["1", "3"]);
  });

  await test.step("a violation is marked until the run is rewound", async () => {
    await openRunAgain(page, "raft/figure-8-broken");
    const banner = page.locator(".stage .violation");
    while ((await banner.count()) === 0) await stepBy(page, "Shift+ArrowRight");
    await expect(banner).toHaveText("Violated: Leader Completeness");
    await expect(page.locator(".headline")).toHaveClass(/is-violated/);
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
