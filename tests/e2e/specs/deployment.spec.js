// A figure of an author's own system, in the column of a docs page.

import { readFileSync } from "node:fs";
import { LOADER, openMarkup, placeOf } from "../support/host-pages.js";
import { addressWritten, expect, expectNoAxeViolations, openPage, test } from "../support/lamplight.js";

const field = (name) => readFileSync(new URL(`../../field/figures/${name}.lamp`, import.meta.url), "utf8");
const next = (page) => page.getByRole("button", { name: "Next", exact: true });

/** Material for MkDocs has a root font of 20 px, and prose of 16 px. */
async function open(page, script, { width = 688, attributes = "", prose = 16 } = {}) {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.setViewportSize({ width: width + 32, height: 900 });
  const style = `<style>html { font-size: 125% } body { margin: 16px; font-size: ${prose}px }</style>`;
  await openMarkup(page, `${LOADER}${style}<lamplight-cluster ${attributes}><script type="text/lamplight">${script}</script></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await placeOf(figure);
  return figure;
}

for (const [width, heightMax] of [[688, 480], [343, 560]]) {
  for (const name of ["etcd", "rabbit", "bank", "ballot", "hints", "partition"]) {
    test(`${name} is at most ${heightMax} px high at a width of ${width}, at every stop`, async ({ page }) => {
      const figure = await open(page, field(name), { width });
      const { height } = await figure.boundingBox();
      expect(height).toBeLessThanOrEqual(heightMax);
      const { count } = await figure.evaluate((it) => it.stop);
      for (let stop = 1; stop < count; stop++) {
        await figure.evaluate((it) => it.next());
        expect((await figure.boundingBox()).height).toBe(height);
        await expect(figure.locator(".scrolls")).toHaveCount(0);
      }
      await expect(next(page)).toBeDisabled();
    });
  }
}

test("a caption has code spans and emphasis, which stay text", async ({ page }) => {
  const figure = await open(page, field("etcd").replace("`etcd-0`", "`<b>etcd-0</b>`"));
  await expect(figure.locator(".captions code")).toHaveText("<b>etcd-0</b>");
  await expect(figure.locator(".captions strong")).toHaveText("three");
  await expectNoAxeViolations(page, "lamplight-cluster");
});

test("a reader takes a region down with a click, and restarts it by keyboard", async ({ page }) => {
  const figure = await open(page, field("etcd"), { attributes: "controls=faults" });
  await figure.getByRole("button", { name: "Take us-west1 down" }).click();
  const restart = figure.getByRole("button", { name: "Restart us-west1" });
  await expect(restart).toBeVisible();
  expect(await figure.evaluate(async (it) => (await it.ready()).cluster.holds("n3 is down and n4 is down and not n1 is down"))).toBe(true);
  await restart.press("Enter");
  await expect(figure.getByRole("button", { name: "Take us-west1 down" })).toBeVisible();
});

test("a region's button is a full touch target on a phone", async ({ page }) => {
  const figure = await open(page, field("etcd"), { width: 343, attributes: "controls=faults" });
  const { x, width, height } = await figure.getByRole("button", { name: "Take us-west1 down" }).boundingBox();
  expect(Math.round(Math.min(width, height))).toBeGreaterThanOrEqual(44);
  const labels = await figure.locator("text.round-trip").all();
  expect(labels).toHaveLength(3);
  for (const label of labels) {
    const box = await label.boundingBox();
    expect(box.x + box.width, "a tap on a round-trip time must not take a region down").toBeLessThan(x);
  }
});

test("text follows the prose, and an author can set the height", async ({ page }) => {
  const figure = await open(page, field("rabbit").replace("nodes 3", "$&\nfigure height=500"), { prose: 20 });
  expect((await figure.boundingBox()).height).toBe(500);
  expect(await figure.locator(".captions").evaluate((it) => parseFloat(getComputedStyle(it).fontSize))).toBeCloseTo(20, 0);
});

test("printing shows every stop", async ({ page }) => {
  const figure = await open(page, field("etcd"));
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  const stops = figure.locator(".stills li");
  await expect(stops).toHaveCount(4);
  await expect(stops.nth(2)).toContainText("The whole of us-east1 goes down.");
  await expect(stops.nth(2).getByText("down", { exact: true })).toBeVisible();
  await expect(figure.locator("[part=stage]")).toBeHidden();
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  await expect(figure.locator("[part=stage]")).toBeVisible();
});

test("printing a tour shows every stop", async ({ page }) => {
  const figure = await open(page, field("etcd").replace("fire election", 'chapter "Elect"\n$&'));
  await expect(async () => {
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    expect(await figure.locator(".stills li").count()).toBe(4);
  }).toPass();
});

for (const browser of ["", " in Firefox"]) {
  test(`a figure opens in the workbench at its stop, and a reader's fork survives a reload${browser}`, async ({ page }) => {
    const figure = await open(page, field("etcd"), { attributes: "site=./" });
    await figure.evaluate((it) => it.next());
    const link = figure.getByRole("link", { name: "Open in Lamplight" });
    await link.focus();
    // The engine computes the address once the link has the focus.
    const address = await figure.evaluate(async (it) => (await it.ready()).cluster.address());
    await expect.poll(() => link.getAttribute("href")).toContain(address);
    await openPage(page, await link.getAttribute("href"));
    await page.getByRole("button", { name: "Watch", exact: true }).click();
    const caption = page.locator(".caption");
    await expect(caption).toContainText("A write needs three of five members");
    await next(page).click();
    await expect(caption).toContainText("The whole of us-east1 goes down.");
    await page.getByRole("button", { name: "Take us-west1 down" }).click();
    const restart = page.getByRole("button", { name: "Restart us-west1" });
    await expect(restart).toBeVisible();
    await addressWritten(page);
    await page.reload();
    await expect(restart).toBeVisible();
    await page.getByRole("button", { name: "Back to the tour" }).click();
    await expect(caption).toContainText("The whole of us-east1 goes down.");
    await expect(page.getByRole("button", { name: "Take us-west1 down" })).toBeVisible();
  });
}
