// How a lesson guides its reader: one set of controls, parts that appear in turn, and marked predictions.

import { expect, expectNoAxeViolations, openPage, test } from "../support/lamplight.js";

const LESSON = "./learn/raft/1-an-election.html";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const settled = (page) => expect(page.locator("aside:not([data-moving]) .party").first()).toBeAttached();

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("the figure's controls and the lesson's replace each other, and keep the focus", async ({ page }) => {
  await openPage(page, `${LESSON}#p3`);
  await settled(page);
  await expect(button(page, "Play")).toBeHidden();
  await button(page, "Explore").press("Enter");
  await expect(button(page, "Play")).toBeVisible();
  await expect(button(page, "Next")).toBeHidden();
  await expect(button(page, "Return to the lesson")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(button(page, "Next")).toBeFocused();
  await expect(button(page, "Play")).toBeHidden();
});

test("on a phone, Next shows every paragraph, starts the challenge, and leads to the next lesson", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await openPage(page, LESSON);
  await expect(page.getByRole("heading", { level: 1 })).toBeInViewport();
  await settled(page);
  const next = page.locator('[data-walk="next"]');
  const paragraphs = page.locator(".place > p, .predict li, article > ul > li");
  while (await next.isVisible()) {
    await next.click();
    await settled(page);
    await paragraphs.evaluateAll((all) => {
      const pane = document.querySelector("article").getBoundingClientRect();
      for (const one of all) {
        const { bottom } = one.getBoundingClientRect();
        if (pane.top < bottom && bottom <= pane.bottom + 8) one.dataset.seen = "";
      }
    });
  }
  await expect(paragraphs.and(page.locator(":not([data-seen])"))).toHaveText([]);
  await expect(page.locator("aside")).toHaveClass(/solving/);
  await button(page, "Return to the lesson").click();
  await expect(page.locator("aside")).not.toHaveClass(/solving/);
  await settled(page);
  await button(page, "Next lesson").click();
  await expect(page).not.toHaveURL(/1-an-election/);
});

test("on a phone, a challenge can be skipped, and the browser's Back returns to it, while the lesson stays unread", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await openPage(page, "./learn/commit/2-in-doubt.html#challenge-1");
  await button(page, "Skip").click();
  await expect(page.locator("#challenge-2")).toBeVisible();
  await button(page, "Next lesson").click();
  await expect(page).toHaveURL(/5-write-first/);
  await page.goBack();
  await expect(page.locator("#challenge-2")).toBeVisible();
  await page.goto("./learn/index.html");
  await expect(page.locator(".kept")).toBeVisible();
  await expect(page.locator('[data-lesson="commit/2-in-doubt"]')).not.toHaveClass(/is-done/);
});

test("a part appears when it is introduced, and the nodes stay in place", async ({ page }) => {
  const stage = page.locator(".main .stage");
  const places = () => stage.locator(".party text", { hasText: /^n\d$/ }).evaluateAll((all) => all.map((name) => Math.round(name.getBoundingClientRect().x)));
  await openPage(page, `${LESSON}#p1`);
  await settled(page);
  await expect(stage.locator("text", { hasText: /majority|^log$/ })).toHaveCount(0);
  const before = await places();
  expect(before).toHaveLength(5);
  await page.locator("#p4 .show").click();
  await settled(page);
  await expect(stage.locator("text", { hasText: "majority" })).toBeVisible();
  await expect(stage.locator("text", { hasText: /^log$/ })).toHaveCount(0);
  expect(await places()).toEqual(before);
});

test("a wrong prediction is marked and announced, and is asked again until it is right", { tag: "@journey" }, async ({ page }) => {
  const answer = (isRight) => page.locator(`details[data-right="${isRight}"] summary:visible`).first().click();
  const announced = page.locator(".predict:visible [aria-live]").first();
  await openPage(page, `${LESSON}#predict-1`);
  await answer(false);
  await expect(announced).toHaveText(/^Wrong\. ./);
  const right = await page.locator('details[data-right="true"] summary:visible').first().textContent();
  await expect(page.locator(".correction:visible")).toHaveText(`The right answer: ${right}`);
  await answer(true);
  await expect(announced).toHaveText(/^Right\. ./);
  await page.goto("./learn/raft/18-across-the-world.html");
  await button(page, "Show the whole lesson").first().click();
  await page.getByRole("link", { name: "Try your missed predictions again" }).click();
  await expect(page.locator(".predict:visible")).toHaveCount(1);
  await answer(true);
  await expect(announced).toHaveText(/^Right\./);
  await expectNoAxeViolations(page, "section:not([hidden])");
  await page.reload();
  await expect(page.getByText("You have no missed predictions.")).toBeVisible();
});

test("Next says when it would skip a prediction", async ({ page }) => {
  await openPage(page, `${LESSON}#predict-1`);
  const next = page.locator('[data-walk="next"]');
  await expect(next).toHaveText("Skip");
  await page.locator("#predict-1 summary").first().click();
  await expect(next).toHaveText("Next");
});

test("a lesson shows no notice about its script after the reader's own command", { tag: "@hashing" }, async ({ page }) => {
  await openPage(page, "./learn/hashing/1-modulo-and-the-ring.html#p7");
  await settled(page);
  const figure = page.locator("lamplight-cluster").first();
  await figure.getByRole("textbox").fill("mine");
  await figure.getByRole("textbox").press("Enter");
  await expect(page.locator("aside")).toHaveClass(/adjusted/);
  await button(page, "Back").click();
  await settled(page);
  await expect(figure.locator("[part~=notices]")).toHaveCount(0);
});

test("on a phone, Next shows both runs of a comparison before it goes on", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await openPage(page, "./learn/raft/19-check-quorum-and-pre-vote.html");
  const id = await page.locator(".place[data-beside]").first().evaluate((place) => (location.hash = place.id));
  await expect(page.locator("aside.comparing:not([data-moving])")).toBeVisible();
  const shown = () => page.locator("lamplight-cluster:visible").last().getAttribute("class");
  const first = await shown();
  while ((await shown()) === first) {
    await button(page, "Next").click();
    await expect(page.locator(".place.current")).toHaveId(id);
  }
  await page.locator(".run-labels label:not(:has(:checked))").click();
  expect(await shown()).toBe(first);
});
