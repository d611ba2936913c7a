// Watch under a real mouse and finger: the timeline, the transport, walls, links and small windows.
// `tests/browser/watch.rs` has the tests of Watch that need no trusted event.

import { openInFirefox } from "../support/firefox.js";
import { addressWritten, chooseItem, chooseMore, expect, expectNoAxeViolations, openPage, settled, stepNow, test } from "../support/lamplight.js";
import { openScenario } from "../support/reader.js";
import { touchDrag } from "../support/touch.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 }, reducedMotion: "reduce", hasTouch: true });

const CORE = ["raft/calm", "paxos/calm", "two-phase-commit/commit", "consistent-hashing/ring"];

const button = (page, name) => page.getByRole("button", { name, exact: true });
const node = (page, name) => page.locator(`.stage [data-key=${name}]`);
const sentence = (page) => page.locator(".caption p").innerText();
const overflow = (page) => page.evaluate(() => document.documentElement.scrollHeight - innerHeight);
const go = (page, run) => page.evaluate((to) => void (location.hash = to), run);

async function click(page, name) {
  await button(page, name).click();
  await settled(page);
}

/** The point at a fraction of the timeline. It works in Playwright and Puppeteer. */
const onTape = (page, part) =>
  page.evaluate((part) => {
    const { x, y, width, height } = document.querySelector(".tape").getBoundingClientRect();
    return { x: x + part * width, y: y + height / 2 };
  }, part);

/** Waits until the needle is under a point, and returns the step. */
async function expectNeedleAt(page, { x }) {
  const gap = () => page.evaluate((x) => Math.abs(document.querySelector(".needle").getBoundingClientRect().x - x), x);
  await expect.poll(gap).toBeLessThan(3);
  await settled(page);
  return page.evaluate(() => Number(document.querySelector(".tape").ariaValueNow));
}

async function scrubByMouse(page) {
  const [start, middle, end] = await Promise.all([0.1, 0.4, 0.7].map((part) => onTape(page, part)));
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  const first = await expectNeedleAt(page, start);
  await page.mouse.move(middle.x, middle.y, { steps: 3 });
  expect(await expectNeedleAt(page, middle)).toBeGreaterThan(first);
  // The drag goes on above the track, and ends there.
  await page.mouse.move(end.x, end.y - 120, { steps: 3 });
  await page.mouse.up();
  const last = await expectNeedleAt(page, end);
  await page.mouse.move(start.x, start.y, { steps: 3 });
  await settled(page);
  expect(await expectNeedleAt(page, end), "hovering does not seek").toBe(last);
  expect(await page.evaluate(() => getSelection().toString()), "a drag selects no label").toBe("");
}

test("the timeline follows a mouse and a finger, in Watch and Inspect", async ({ page }) => {
  await openPage(page, "./#raft/calm?step=400");
  for (const view of ["Watch", "Inspect"]) {
    await click(page, view);
    await scrubByMouse(page);
    const [from, to] = [await onTape(page, 0.7), await onTape(page, 0.3)];
    await touchDrag(page, from, to);
    await expectNeedleAt(page, to);
  }

  // At the end of the track, the run grows once, and not with every move.
  const end = await onTape(page, 0.999);
  await page.mouse.move(end.x, end.y);
  await page.mouse.down();
  await settled(page);
  const step = await stepNow(page);
  for (const by of [1, 2, 3]) {
    await page.mouse.move(end.x + by, end.y);
    await settled(page);
  }
  await page.mouse.up();
  expect(await stepNow(page)).toBe(step);
});

test("in Firefox, the timeline follows a mouse, and an intervention does not make the page scroll", async ({ site, firefox }) => {
  const problems = [];
  const page = await openInFirefox(firefox, `${site.url}?view=watch#raft/calm?step=400`, problems, { width: 1366, height: 650 });
  await page.waitForSelector(".stage .party");
  await settled(page);
  await scrubByMouse(page);
  await page.click(".stage [data-key=n1] .body");
  await (await page.waitForSelector("[role=menuitem]")).click();
  await page.waitForSelector(".counts button");
  expect(await overflow(page), "the page does not scroll").toBe(0);
  expect(problems).toEqual([]);
});

test("Next, Back, Undo and a reload each show the expected sentence", async ({ page }) => {
  await openPage(page, "./#raft/calm?step=66");
  const seen = async () => [await stepNow(page), await sentence(page)];
  const first = await seen();
  await click(page, "Next event");
  const second = await seen();
  expect(second[1]).toContain("n1 commits entry 2");
  await click(page, "Previous event");
  expect(await seen()).toEqual(first);
  await click(page, "Next event");

  await addressWritten(page);
  await page.reload();
  await expect.poll(seen).toEqual(second);

  await node(page, "n1").click();
  await chooseItem(page, "Crash");
  await expect(page.locator(".caption p")).toHaveText(/^n1 crashes\. n\d now leads/);
  expect(await overflow(page), "the page does not scroll").toBe(0);
  await expectNoAxeViolations(page, ".stage-frame");
  await node(page, "n1").click();
  await expect(page.getByRole("menuitem").first()).toHaveText("Restart");
  await page.keyboard.press("Escape");
  await click(page, "Undo");
  await expect(page.locator(".party.is-down")).toHaveCount(0);
  await expect(button(page, "Undo")).toHaveCount(0);
  expect(await seen()).toEqual(second);
});

test("a link from the middle of a beat shows what its sender saw", async ({ page, context }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await openPage(page, "./#paxos/calm");
  await button(page, "Play").click();
  await expect(page.locator(".caption p")).toContainText("asks for promises");
  await click(page, "Share run");
  const link = await page.locator("#share-link").inputValue();
  const receiver = await context.newPage();
  await openPage(receiver, link);
  expect([await stepNow(receiver), await sentence(receiver)]).toEqual([await stepNow(page), await sentence(page)]);
});

test("a partition is one wall or marked sides on a laptop and a phone, and a smaller cluster runs", async ({ page }) => {
  await openPage(page, "./#paxos/calm");
  for (const run of CORE) {
    await page.setViewportSize({ width: 1366, height: 650 });
    await openScenario(page, run);
    await click(page, "Partition");
    await click(page, "Apply partition");
    // On the shorter phone, the verdict's repairs and the proposer's card take the room that a wall needs.
    for (const [width, height, fitsWall] of [[375, 667, false], [1366, 650, true], [375, 812, true]]) {
      await page.setViewportSize({ width, height });
      await expect(page.locator(".stage")).toHaveAttribute("width", new RegExp(`^${String(width)[0]}`));
      // One reading, because a redraw between two could replace the bands with a wall.
      await settled(page);
      const [walls, bands] = await page.evaluate(() => [".is-cut .wall", ".side-band"].map((it) => document.querySelectorAll(it).length));
      expect(walls === 1 || (walls === 0 && bands > 0), `${run} at ${width} px: ${walls} walls, ${bands} bands`).toBe(true);
      if (run === "paxos/calm" && fitsWall) expect(walls).toBe(1);
    }
  }
  await chooseMore(page, "Cluster setup …");
  await page.locator("#setting-nodes").fill("4");
  await click(page, "Start the run");
  await expect(page.locator(".party:not(.is-client)")).toHaveCount(4);
});

test("on a phone on its side and at 200% zoom, the nodes that the sentence names are in view", async ({ page }) => {
  await openPage(page, "./#paxos/calm");
  for (const [width, height] of [[667, 375], [683, 325]]) {
    await page.setViewportSize({ width, height });
    for (const run of CORE) {
      await go(page, `${run}?step=12`);
      await expect(page.locator(".tape")).toHaveAttribute("aria-valuenow", "12");
      for (let presses = 0; presses < 4; presses += 1) {
        await click(page, "Next event");
        const text = await sentence(page);
        const all = /\d nodes/.test(text) ? ["n2", "n3", "n4"] : [];
        const banks = /bank/i.test(text) ? ["n2", "n3"] : [];
        for (const name of [...(text.match(/\bn\d\b/g) ?? []), ...all, ...banks]) {
          await expect(node(page, name), `${run} at ${width} px: ${text}`).toBeInViewport({ ratio: 0.5 });
        }
      }
      await expect(page.locator(".caption p")).toBeInViewport({ ratio: 1 });
    }
  }
});
