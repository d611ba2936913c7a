// The four main protocols' core lessons on a phone, where Next turns one page at a time.

import { readFileSync } from "node:fs";
import { overflows, settle, taps } from "../../../src/tools/site/lessons/lesson-shots.mjs";
import { expect, expectNoAxeViolations, openPage, sample, test } from "../support/lamplight.js";
import { smallTargets } from "../support/targets.js";

const { units } = JSON.parse(readFileSync(new URL("../../../static/lessons/map.json", import.meta.url), "utf8"));
const LESSONS = units.flatMap(({ core }) => core.map(({ id }) => id)).filter((id) => /^(raft|paxos|commit|hashing)\//.test(id));

test.use({ viewport: { width: 375, height: 667 }, hasTouch: true, isMobile: true, reducedMotion: "reduce" });

for (const [at, id] of LESSONS.entries()) {
  for (const suffix of sample(["", ".zh"], (suffix) => Boolean(suffix) === (at % 2 === 1))) {
    test(`every page of ${id}${suffix} fits the screen, and its controls are accessible`, { tag: `@${id.split("/")[0]}` }, async ({ page }) => {
      await openPage(page, `./learn/${id}${suffix}.html`);
      await settle(page);
      let controlled = 0;
      for (const pages = taps(page); !(await pages.next()).done; ) {
        await settle(page);
        expect(await page.evaluate(overflows), await page.locator(".progress").textContent()).toEqual([]);
        if (!(await page.locator("aside:is(.trying, .solving) .stage, aside.trying .chart").filter({ visible: true }).count())) continue;
        controlled += 1;
        expect(await smallTargets(page.locator("aside"))).toEqual([]);
        await expectNoAxeViolations(page);
      }
      // A control and the challenge, at least.
      expect(controlled).toBeGreaterThan(1);
    });
  }
}

test("a picture's own slider keeps the step's text and Next", { tag: "@hashing" }, async ({ page }) => {
  await openPage(page, "./learn/hashing/2-many-points.html#p2");
  await settle(page);
  const headline = page.locator(".stage text", { hasText: "times the mean" });
  const before = await headline.textContent();
  await page.getByRole("slider", { name: "Virtual nodes per server" }).press("End");
  await expect(headline).not.toHaveText(before);
  await expect(page.getByText("Drag the slider until")).toBeVisible();
  await page.locator('[data-walk="next"]').tap();
  await page.locator('[data-walk="back"]').tap();
  await expect(headline).toHaveText(before);
});
