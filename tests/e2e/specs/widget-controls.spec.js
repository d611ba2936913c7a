// @ts-check
// Every control of the widget has its effect when a mouse or a finger operates it.

import { button, expectNamedNodesInView, expectScrubs, nodeOn, stateOf, stepOf } from "../support/figure.js";
import { LOADER, openMarkup } from "../support/host-pages.js";
import { expect, test } from "../support/lamplight.js";
import { touchDrag } from "../support/touch.js";

// With reduced motion, a fault leads straight to its verdict.
test.use({ reducedMotion: "reduce" });

async function open(page, attributes) {
  await openMarkup(page, `${LOADER}<lamplight-cluster ${attributes}></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await stateOf(figure);
  return figure;
}

/** Clicks a button, and returns the step that this leads to. */
async function click(figure, name) {
  await button(figure, name).click();
  return stepOf(figure);
}

test("the playback controls move the run, or are disabled, or say why they cannot", { tag: "@journey" }, async ({ page }) => {
  const figure = await open(page, 'scenario="raft/first-election"');
  const [start, sentence] = [await stepOf(figure), figure.locator("[part=sentence]")];
  await expect(button(figure, "Reset")).toBeDisabled();
  expect(await click(figure, "Step")).toBe(start + 1);
  expect(await click(figure, "Step back")).toBe(start);
  // A page may change an attribute during a drag, which would end if the scrubber were replaced.
  const scrubber = await figure.locator("[part=scrubber]").elementHandle();
  await figure.evaluate((one) => one.setAttribute("controls", "faults"));
  await stateOf(figure);
  await expect(figure.locator(".cuttable")).toBeVisible();
  expect(await scrubber.evaluate((input) => input.isConnected)).toBe(true);
  await expectScrubs(figure, "mouse");
  expect(await click(figure, "Reset")).toBe(start);

  for (let before = start; await button(figure, "Next milestone").isEnabled(); ) {
    const step = await click(figure, "Next milestone");
    if (step === before) await expect(sentence).toContainText("This run has no more milestones.");
    before = step;
  }
  const last = await stepOf(figure);
  expect(last).toBeGreaterThan(start + 1);
  // After the last milestone come the goal and the end.
  await figure.evaluate((one, step) => Object.assign(one, { challenge: `step = ${step + 1}`, end: step + 2 }).ready().then(() => {}), last);
  expect(await click(figure, "Next milestone")).toBe(last + 1);
  await expect(figure.locator("[part=challenge]")).toContainText("Reached");
  expect(await click(figure, "Next milestone")).toBe(last + 2);
  for (const name of ["Step", "Next milestone"]) await expect(button(figure, name)).toBeDisabled();

  // This run comes to rest.
  await figure.evaluate((one) => Object.assign(one, { challenge: undefined, end: undefined, scenario: "paxos/calm", start: 1000 }).ready().then(() => {}));
  await click(figure, "Step");
  await expect(sentence).toContainText("Nothing more happens");
  await expect(button(figure, "Step")).toBeDisabled();
});

test("a figure pauses and says so when its run only repeats itself", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const figure = await open(page, 'scenario="two-phase-commit/commit" start="17" speed="8" controls="faults"');
  await nodeOn(figure, "n1").click();
  await figure.getByRole("menuitem", { name: /^Crash/ }).click();
  await expect(figure.locator("[part=sentence]")).toContainText("are blocked, because");
  await button(figure, "Play").click();
  await expect(figure.locator("[part=sentence]")).toContainText("only repeats itself");
  await expect(button(figure, "Play")).toBeVisible();
  const step = await stepOf(figure);
  await button(figure, "Play").click();
  await expect.poll(() => stepOf(figure)).toBeGreaterThan(step + 10);
});

test("the caption is never blank while the run plays, Pause stops it, and a step loses no click", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const figure = await open(page, 'scenario="raft/calm" speed="8" controls="faults"');
  await figure.locator("[part=sentence]").evaluate((sentence) => {
    window.captions = [];
    new MutationObserver(() => window.captions.push(sentence.textContent.trim())).observe(sentence, { childList: true });
  });
  await button(figure, "Play").click();
  await expect.poll(() => stepOf(figure)).toBeGreaterThan(30);
  const step = await click(figure, "Pause");
  await expect(button(figure, "Play")).toBeVisible();
  expect(await page.evaluate(() => window.captions)).not.toContain("");
  expect(await stepOf(figure)).toBe(step);

  await button(figure, "Partition…").hover();
  await page.mouse.down();
  await figure.evaluate((one) => one.step(3));
  await page.mouse.up();
  await button(figure, "Cancel").click();
  await figure.evaluate((one) => one.seek("sends AppendEntries").then(() => Object.assign(one, { speed: 0.1 }).play()));
  await figure.getByLabel("Messages in flight").click();
  await expect(button(figure, "Play")).toBeVisible();
});

test("every fault is told, and Undo takes them back one by one", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 900 });
  const figure = await open(page, 'scenario="raft/calm" nodes="3" start="sends RequestVote" controls="faults"');
  const picture = async () => JSON.stringify((await stateOf(figure)).stage);
  const pictures = [];
  const act = async (control, told) => {
    pictures.push(await picture());
    await control.click();
    await expect(figure.locator("[part=sentence]")).toHaveText(told);
  };
  const item = (name) => figure.getByRole("menuitem", { name, exact: true });

  await figure.locator(".stage .message[role=button] .token").first().click();
  await act(item("Hold"), /held|hold/i);
  const held = figure.locator(".stage .message.is-held .token");
  await held.click();
  await act(item("Release"), /release/i);
  await button(figure, "Undo").click();
  expect(await picture()).toBe(pictures.pop());
  await held.click();
  await act(item("Drop"), /RequestVote from n1 to n2 is dropped/);
  for (const [name, told] of [["Pause n2", /n2.*pause/], ["Resume n2", /n2.*resume/], ["Crash n2", /n2 crashes/], ["Wipe n2’s disk", /n2.*disk|disk.*n2/], ["Restart n2", /n2 restarts/], ["Isolate n2", /partition|split/i]]) {
    await nodeOn(figure, "n2").click();
    await act(item(name), told);
  }
  await expect(button(figure, "Isolate n2")).toHaveCount(0);
  await act(button(figure, "Heal the network"), /heal|restored/i);
  await button(figure, "Partition…").click();
  await button(figure, "Cancel").click();
  await button(figure, "Partition…").click();
  await nodeOn(figure, "n1").click();
  await button(figure, "n2").click();
  await act(button(figure, "Cut off from the rest"), /partition|split/i);
  expect((await stateOf(figure)).stage.cuts.map(({ from, to }) => [from.node, to.node].sort().join())).toEqual(["0,2", "1,2"]);

  // A fault in the past discards the later ones, and undoing it restores them.
  const [end, step] = [await picture(), await stepOf(figure)];
  for (let steps = 0; steps < 3; steps += 1) await click(figure, "Step back");
  await nodeOn(figure, "n3").click();
  await item("Crash n3").click();
  expect(await click(figure, "Undo")).toBe(step - 3);
  for (let steps = 0; steps < 3; steps += 1) await click(figure, "Step");
  expect(await picture()).toBe(end);
  for (const before of pictures.reverse()) {
    await button(figure, "Undo").click();
    expect(await picture()).toBe(before);
  }
  await expect(button(figure, "Undo")).toHaveCount(0);
  await expect(figure.locator("[part=faults] :focus")).toHaveCount(1);
});

test("a story's buttons show all messages and play the run", async ({ page }) => {
  const figure = await open(page, 'scenario="raft/calm" views="stage story:40"');
  const marks = figure.locator(".passage svg *");
  const few = await marks.count();
  await click(figure, "Show all");
  expect(await marks.count()).toBeGreaterThan(few);
  await click(figure, "Watch this run");
  await expect(button(figure, "Pause")).toBeVisible();
});

test.describe("on a phone", () => {
  test.use({ hasTouch: true, viewport: { width: 375, height: 800 } });

  test("a finger opens a crashed node's menu with one tap, draws a partition, and scrubs on from there", { tag: "@journey" }, async ({ page }) => {
    const figure = await open(page, 'scenario="raft/calm" nodes="3" controls="faults"');
    for (const name of ["Crash n2", "Restart n2"]) {
      await nodeOn(figure, "n2").tap();
      await figure.getByRole("menuitem", { name }).tap();
      await expect(button(figure, name)).toHaveCount(0);
    }
    // A tap on a node whose menu is open closes the menu.
    for (const menus of [1, 0]) {
      await nodeOn(figure, "n2").tap();
      await expect(figure.getByRole("menu")).toHaveCount(menus);
      await expect(button(figure, "Crash n2")).toHaveCount(menus);
    }
    const top = await figure.locator('.party[data-key="n1"] > .body').boundingBox();
    await touchDrag(page, { x: 340, y: top.y + top.height + 4 }, { x: 30, y: top.y + top.height + 4 });
    await expect.poll(async () => (await stateOf(figure)).stage.cuts.length).toBe(2);
    const step = await stepOf(figure);
    await expectScrubs(figure, "touch");
    expect(await stepOf(figure)).toBeGreaterThan(step);
  });

  test("on its side, and in a zoomed window, the sentence is in view with the nodes that it names", async ({ page }) => {
    const figure = await open(page, 'scenario="paxos/calm" start="14"');
    for (const [width, height] of [[667, 375], [683, 325]]) {
      await page.setViewportSize({ width, height });
      await figure.locator("[part=bar]").evaluate((bar) => bar.scrollIntoView({ block: "end" }));
      await expectNamedNodesInView(figure);
    }
  });
});
