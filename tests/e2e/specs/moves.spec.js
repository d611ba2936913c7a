// A reader's moves: their verdicts, the repairs, their own run, Why? and the goals.

import { LOADER, openMarkup, placeOf } from "../support/host-pages.js";
import { addressWritten, chooseItem, expect, expectNoAxeViolations, openPage, settled, test } from "../support/lamplight.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });

const button = (page, name) => page.getByRole("button", { name, exact: true });
const caption = (page) => page.locator(".caption-text");
const party = (page, key) => page.locator(`.stage [data-key=${key}]`).first();

async function choose(page, key, item) {
  await party(page, key).click();
  await chooseItem(page, item);
  await settled(page);
}

async function stopTheCluster(page) {
  for (const key of ["n1", "n2", "n4"]) await choose(page, key, "Crash");
  await expect(caption(page)).toContainText("2 of 5");
}

test("a stuck run offers repairs, and the reader's run survives scrubbing, the tour and a reload", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, "./?tour=raft&stop=10");
  await stopTheCluster(page);
  await expect(page.locator(".offers .repair")).toHaveText(["Restart n1", "Restart n2", "Restart n4"]);
  await expectNoAxeViolations(page);
  await button(page, "Restart n2").press("Enter");
  await expect(page.locator(".offers .repair")).toHaveCount(0);
  await expect(party(page, "n2")).not.toHaveClass(/is-down/);
  const verdict = await caption(page).textContent();

  const track = page.locator(".tour-track");
  const { x, y, width, height } = await track.boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x, y + height / 2, { steps: 8 });
  await page.mouse.up();
  await expect(party(page, "n1")).not.toHaveClass(/is-down/);
  await choose(page, "n5", "Crash");
  await addressWritten(page);
  await page.reload();
  await button(page, "Bring back the run that ended with “restart n2”").click();
  await expect(caption(page)).toHaveText(verdict);

  await button(page, "Back to the tour").click();
  await expect(page.locator(".tour-place")).toContainText("10 of 26");
  await addressWritten(page);
  await page.reload();
  await button(page, "Your run").click();
  await expect(caption(page)).toHaveText(verdict);
  await button(page, "Undo").click();
  await expect(party(page, "n2")).toHaveClass(/is-down/);
});

test("outside a tour, a reload keeps the verdict, and the messages can be stepped through", async ({ page }) => {
  await openPage(page, "./#raft/calm?step=200");
  await page.locator(".command-box input").fill("put x hello");
  await page.locator(".command-box input").press("Enter");
  await expect(caption(page)).toContainText("Your write is committed");
  await addressWritten(page);
  await page.reload();
  await expect(caption(page)).toContainText("Your write is committed");
  await button(page, "Step through the messages").click();
  await expect(caption(page)).toContainText("c1 is given a command");
  await expect(async () => {
    await button(page, "Next event").click();
    await settled(page);
    await expect(caption(page)).toContainText("Your write is committed", { timeout: 100 });
  }).toPass({ intervals: [0] });
});

test("Why? explains the sentence, and shows the run without the rule", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, "./?tour=raft&stop=14");
  const [sentence, box] = [await caption(page).textContent(), await party(page, "n5").boundingBox()];
  await button(page, "Why?").click();
  const why = page.getByRole("region", { name: "Why?" });
  await expect(why.getByRole("heading").first()).toContainText("refuse");
  expect(await party(page, "n5").boundingBox()).toEqual(box);
  await expectNoAxeViolations(page);
  await button(page, "Show it without this rule").click();
  await expect(caption(page)).toContainText("is lost");
  await button(page, "Restore the rule").click();
  await expect(caption(page)).toHaveText(sentence);
});

test("a counterexample has a way back to the reader's run", async ({ page }) => {
  await openPage(page, "./?tour=two-phase-commit");
  await choose(page, "n3", "Crash");
  await addressWritten(page);
  const verdict = await caption(page).textContent();
  await button(page, "Break a rule").click();
  const dialog = page.getByRole("dialog", { name: "Break a rule" });
  await dialog.getByRole("checkbox").first().check();
  await dialog.getByRole("button", { name: "Find a counterexample" }).click();
  await button(page, "Read the story").click({ timeout: 120_000 });
  await page.getByRole("link", { name: "Your run" }).click();
  await expect(caption(page)).toHaveText(verdict);
});

test("the engine checks a goal at the end of the tour", async ({ page }) => {
  await openPage(page, "./?tour=raft&stop=26");
  const goals = page.locator(".goals.is-wide li");
  await expect(goals).toHaveCount(3);
  await stopTheCluster(page);
  await expect(page.locator(".goals.is-wide .is-reached")).toHaveCount(0);
  await button(page, "Restart n1").click();
  await expect(page.locator(".goals.is-wide .is-reached")).toContainText(["Stop the cluster"]);
});

test("a figure has the same repairs and explanation, and its parts keep their sizes", { tag: "@journey" }, async ({ page }) => {
  await openMarkup(page, `${LOADER}<lamplight-cluster src="tours/raft.lamp" controls="faults"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await placeOf(figure);
  for (let stop = 1; stop < 10; stop += 1) await figure.evaluate((it) => it.next());
  const places = () => figure.evaluate((it) => ["stage", "sentence", "bar"].map((part) => it.shadowRoot.querySelector(`[part=${part}]`).offsetHeight));
  const before = await places();
  for (const name of ["n1", "n2", "n4"]) {
    await figure.getByRole("button", { name: new RegExp(`^${name},`) }).click();
    await figure.getByRole("menuitem", { name: `Crash ${name}` }).click();
    await expect(figure.locator(`[data-key=${name}]`).first()).toHaveClass(/is-down/);
  }
  await expect(figure.locator(".offers .repair")).toHaveCount(3);
  await button(page, "Why?").press("Enter");
  await expect(figure.locator("[part=answer]")).toContainText("majority");
  expect(await places()).toEqual(before);
  await expectNoAxeViolations(page, "lamplight-cluster");
  await page.keyboard.press("Escape");
  await figure.locator(".offers .repair").first().click();
  await expect(figure.locator("[data-key=n1]").first()).not.toHaveClass(/is-down/);
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 375, height: 667 }, hasTouch: true, isMobile: true, locale: "zh-CN" });

  test("sending closes the keyboard, and the tour takes the value", async ({ page }) => {
    await openPage(page, "./?tour=raft&stop=5");
    const box = page.locator(".command-box input");
    await box.tap();
    await box.fill("put 猫 汤姆");
    await box.press("Enter");
    await expect(page.locator(".tour-place")).toHaveText("6 / 26");
    await expect(box).not.toBeFocused();
    await expect(page.locator(".stage")).toContainText("猫=汤姆");
  });
});

for (const width of [375, 800]) {
  test(`three repairs leave room for the link to the messages at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 650 });
    await openPage(page, "./?tour=raft&stop=10");
    await stopTheCluster(page);
    await expect(page.locator(".offers .repair")).toHaveCount(3);
    await expect(button(page, "Step through the messages")).toBeInViewport({ ratio: 1 });
  });
}

test("the fault buttons do not cover a long headline", async ({ page }) => {
  await page.setViewportSize({ width: 1100, height: 650 });
  await openPage(page, "./?tour=raft/figure-8&stop=3");
  const headline = page.locator(".watch .headline");
  await expect(headline).toContainText("It must wait for a term 4 entry");
  const right = await headline.evaluate((it) => {
    const range = document.createRange();
    range.selectNodeContents(it);
    return range.getBoundingClientRect().right;
  });
  expect(right).toBeLessThanOrEqual((await page.locator(".fault-buttons").boundingBox()).x);
  expect(await headline.evaluate((it) => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight + 1)).toBe(true);
});
