// @ts-check
// A lesson's and a challenge's controls have their effect, and a small screen shows what the reader needs.

import { button, expectNamedNodesInView, expectScrubs, nodeOn, stepOf } from "../support/figure.js";
import { expect, expectNoAxeViolations, openPage, test } from "../support/lamplight.js";

test.use({ reducedMotion: "reduce", viewport: { width: 1366, height: 650 } });

const still = (page) => expect(page.locator("aside:not([data-moving]) .party").first()).toBeAttached();

/** Starts a challenge, and returns the figure. */
async function start(page, lesson, number) {
  await openPage(page, `./learn/${lesson}.html#challenge-${number}`);
  await button(page.locator(`#challenge-${number}`), "Start the challenge").click();
  await expect(page.locator("aside.solving:not([data-moving])")).toBeVisible();
  return page.locator(".main");
}

/** Presses Next milestone until it is disabled. Every press must move the run, or disable the button. */
async function toLastMilestone(figure) {
  const next = button(figure, "Next milestone");
  while (await next.isEnabled()) {
    const before = await stepOf(figure);
    await next.click();
    if ((await stepOf(figure)) === before) await expect(next).toBeDisabled();
  }
}

test("a fault in a lesson is told and undone, Explore has a scrubber, and Replay is offered where it plays", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, "./learn/raft/1-an-election.html#p7");
  await still(page);
  const figure = page.locator(".main");
  const step = await stepOf(figure);
  const before = [];
  for (const [name, told] of [["Crash n2", "n3 still leads: it reaches 4 of 5"], ["Restart n2", "n2 is back, and follows n3"]]) {
    before.unshift(await stepOf(figure));
    await nodeOn(figure, "n2").click();
    await figure.getByRole("menuitem", { name }).click();
    await expect(figure.getByText(told)).toBeVisible();
  }
  for (const expected of before) {
    await expect(page.getByText("You have changed the run.")).toBeVisible();
    await button(figure, "Undo").click();
    expect(await stepOf(figure)).toBe(expected);
  }
  await expect(page.getByText("You have changed the run.")).toBeHidden();
  await button(page, "Return to the lesson").click();
  await expect(figure.locator("[part=sentence]")).toBeHidden();
  await button(page, "Explore").click();
  await expectScrubs(figure, "mouse");
  await button(page, "Return to the lesson").click();
  await still(page);
  const replay = button(page, "Replay this step");
  await expect(replay).toBeHidden();
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await figure.evaluate((one) => one.addEventListener("step", ({ detail }) => (window.first ??= detail.step)));
  await replay.click();
  await expect.poll(() => page.evaluate(() => window.first)).toBeLessThan(step);
  // A paragraph may start at the step that it shows.
  await page.locator("#p3").evaluate((place) => (place.dataset.from = place.dataset.step));
  await page.evaluate(() => (location.hash = "p3"));
  await expect(replay).toBeDisabled();
});

test("Play leads a reader who follows the hint to a challenge's next goal", async ({ page }) => {
  const figure = await start(page, "raft/1-an-election", 2);
  await figure.evaluate((one) => one.seek("n1 leads"));
  for (const name of ["n1", "n2"]) {
    await nodeOn(figure, name).click();
    await figure.getByRole("menuitem", { name: `Crash ${name}` }).click();
    await expect(figure.locator(`[data-key=${name}]`)).toHaveClass(/is-down/);
  }
  await button(figure, "Play").click();
  await expect(figure.locator("[data-key=n3]")).toContainText("term 4");
});

const LATE_GOALS = [
  ["hashing/1-modulo-and-the-ring", 2, "n5 joins", [{ crash: { node: 0 } }, { crash: { node: 2 } }]],
  ["paxos/3-a-log-of-decisions", 2, 92, ["heal", { partition: { groups: [[0, 2], [1, 3, 4]] } }]],
];

for (const [lesson, number, place, interventions] of LATE_GOALS) {
  test(`Next milestone leads to the goal of ${lesson}`, async ({ page }) => {
    const figure = await start(page, lesson, number);
    await figure.evaluate((one, to) => one.seek(to), place);
    for (const intervention of interventions) await figure.evaluate((one, it) => one.intervene(it), intervention);
    await toLastMilestone(figure);
    await expect(page.locator(`#challenge-${number} .verdict`)).toContainText("Solved");
  });
}

test("playback pauses when a challenge is solved", async ({ page }) => {
  const figure = await start(page, "hashing/1-modulo-and-the-ring", 2);
  const [, , place, interventions] = LATE_GOALS[0];
  await figure.evaluate((one, to) => one.seek(to), place);
  for (const intervention of interventions) await figure.evaluate((one, it) => one.intervene(it), intervention);
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await button(figure, "Play").click();
  await expect(page.locator("#challenge-2 .verdict")).toContainText("Solved", { timeout: 60_000 });
  await expect(button(figure, "Play")).toBeVisible();
});

test.describe("by touch", () => {
  test.use({ hasTouch: true, viewport: { width: 375, height: 667 } });

  test("a phone shows a challenge's goal, its figure and the success message together", async ({ page }) => {
    const figure = await start(page, "commit/2-in-doubt", 1);
    const aside = page.locator("aside");
    const goal = aside.getByText("the coordinator is down and both participants are in doubt");
    await expect(goal).toBeInViewport({ ratio: 1 });
    await expectScrubs(figure, "touch");
    await toLastMilestone(figure);
    await expect(figure.locator("[part=sentence]")).toContainText("This run has no more milestones.");
    await button(page, "Check").tap();
    await expect(page.locator("#challenge-1 .verdict")).toContainText("Not yet");
    await button(page, "Hints").tap();
    await expect(page.locator("#challenge-1").getByText("Hint").last()).toBeInViewport({ ratio: 1 });
    await page.locator("#challenge-1").getByText("Hint").first().tap();
    await expect(page.getByText("The coordinator must crash after")).toBeVisible();
    await button(page, "Hints").tap();
    const solved = page.getByText(/^Solved/).filter({ visible: true });

    await button(figure, "Reset").tap();
    await figure.evaluate((one) => one.seek("n2 is in doubt and n3 is in doubt"));
    await nodeOn(figure, "n1").tap();
    await figure.getByRole("menuitem", { name: "Crash coordinator" }).tap();
    await toLastMilestone(figure);
    for (const [width, height] of [[667, 375], [375, 667]]) {
      await page.setViewportSize({ width, height });
      for (const part of [goal, solved.last(), ...["n1", "n2", "n3"].map((name) => nodeOn(figure, name))]) await expect(part).toBeInViewport({ ratio: 0.99 });
    }
    await button(figure, "Undo").tap();
    await expect(solved).toHaveCount(0);
    await expectNoAxeViolations(page, "aside");
    const link = page.locator("#challenge-1 .hand input");
    const solution = await link.inputValue();
    await page.reload();
    await expect(link).toBeVisible();
    await expect(link).toHaveValue(solution);
  });

  test("a low window shows the text, the nodes that it names, and the controls together", async ({ page }) => {
    const figure = page.locator(".main");
    await openPage(page, "./learn/raft/1-an-election.html");
    for (const [width, height] of [[667, 375], [683, 325]]) {
      await page.setViewportSize({ width, height });
      await page.evaluate(() => (location.hash = "p3"));
      await expect(page.locator(".place.current")).toHaveId("p3");
      await page.evaluate(() => (location.hash = "p4"));
      await expect(page.locator(".place.current")).toHaveId("p4");
      await still(page);
      for (const part of [page.locator("#p4 p"), button(page, "Next"), nodeOn(figure, "n2"), nodeOn(figure, "n3")]) await expect(part).toBeInViewport({ ratio: 0.9 });
      await button(page, "Explore").tap();
      await button(figure, "Step").tap();
      await expectNamedNodesInView(figure);
      await expect(button(figure, "Partition…")).toBeInViewport({ ratio: 0.99 });
      await button(page, "Return to the lesson").tap();
    }
  });
});
