// A link, a reload and Back open what the reader saw. `src/tools/testkit/place.rs` checks many more places without a browser.

import { addressWritten, chooseItem, expect, openPage, settled, test } from "../support/lamplight.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });

const button = (page, name) => page.getByRole("button", { name, exact: true });

async function press(page, ...names) {
  for (const name of names) {
    await button(page, name).click();
    await settled(page);
  }
}

/** The words of the picture, and those around it. */
const seen = (page) => page.locator(".stage text, .headline, .caption, .tour-place, .aside, [aria-pressed=true]").allTextContents();

/** Opens the link from Share in a new tab, which it returns. */
async function expectLinkShowsTheSame(page) {
  await addressWritten(page);
  const sent = await seen(page);
  await button(page, "Share run").click();
  const link = await page.locator("#share-link").inputValue();
  await page.keyboard.press("Escape");
  const receiver = await page.context().newPage();
  await receiver.goto(link);
  await expect(receiver.locator(".stage .party").first()).toBeVisible();
  await expect.poll(() => seen(receiver)).toEqual(sent);
  return receiver;
}

async function chooseFor(page, node, item) {
  await page.locator(`.stage .party[data-key=${node}]`).click();
  await chooseItem(page, item);
  await settled(page);
}

test("a link from Show it without this rule shows the harm, and leads back to the tour", { tag: "@raft" }, async ({ page }) => {
  await openPage(page, "./?tour=raft&stop=14");
  await press(page, "Why?", "Show it without this rule");
  const receiver = await expectLinkShowsTheSame(page);
  await press(receiver, "Restore the rule");
  await expect(receiver.locator(".tour-place")).toHaveText("14 of 26");
});

test("a link keeps the second outcome of a what-if, with its answer to Why?", { tag: "@commit" }, async ({ page }) => {
  await openPage(page, "./?tour=two-phase-commit&rev=2&stop=9&whatif=8");
  await press(page, "Why?");
  await expect(page.getByRole("region", { name: "Why?" })).toContainText("Why must the banks wait?");
  await page.locator(".play").click();
  await expect(page.locator(".caption")).toContainText("so nobody can have committed", { timeout: 30_000 });
  await expectLinkShowsTheSame(page);
});

test("a link keeps the beat of a move that is stepped through", { tag: "@raft" }, async ({ page }) => {
  await openPage(page, "./?tour=raft&stop=6");
  await chooseFor(page, "n3", "Lose its messages and crash");
  await press(page, "Step through the messages");
  await page.locator(".tour-next").click();
  await expect(page).toHaveURL(/beat=/);
  await expectLinkShowsTheSame(page);
});

for (const address of ["./?tour=raft&stop=6", "./#raft/calm?step=60"]) {
  test(`a link from Inspect opens Inspect at its step, from ${address}`, { tag: "@raft" }, async ({ page }) => {
    await openPage(page, address);
    await press(page, "Inspect");
    for (let step = 0; step < 3; step += 1) await page.keyboard.press("ArrowRight");
    await settled(page);
    await expect(page.locator("html")).toHaveAttribute("data-activity", "idle");
    const sent = await seen(page);
    await press(page, "Share run");
    const link = await page.locator("#share-link").inputValue();
    await page.evaluate(() => localStorage.removeItem("lamplight.view"));
    await page.goto("about:blank");
    await page.goto(link);
    await expect(button(page, "Inspect")).toHaveAttribute("aria-pressed", "true");
    await expect.poll(() => seen(page)).toEqual(sent);
  });
}

test("Back returns to a verdict outside a tour", { tag: "@raft" }, async ({ page }) => {
  await openPage(page, "./#raft/calm?step=60");
  await chooseFor(page, "n2", "Crash");
  await addressWritten(page);
  const before = await seen(page);
  await page.locator(".protocol-picker select").selectOption("paxos");
  await expect(page).not.toHaveURL(/moves=/);
  await settled(page);
  await page.goBack();
  await expect.poll(() => seen(page)).toEqual(before);
});
