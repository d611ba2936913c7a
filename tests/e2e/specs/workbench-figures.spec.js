// The animated images that the share dialog saves.

import { readFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";
import { deflateRawSync } from "node:zlib";
import { addressWritten, chooseItem, chooseMore, expect, folder, openMenu, openPage, test } from "../support/lamplight.js";

const SCRIPT = `protocol raft\nnodes 3\nname n1 "east"\nsay "It starts."\nfire election timer of n1\nwait 10ms\ncrash n1\nsay n1 "It is down."`;

async function saveAnimation(page) {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the animation" }).click();
  return readFile(await (await download).path());
}

/** Runs in the page. Decodes a GIF, and counts the pixels in which its first and last frames differ from the end of an SVG. */
async function compareGif([base64, svg]) {
  const decoder = new ImageDecoder({ type: "image/gif", data: Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)) });
  await decoder.tracks.ready;
  const frames = [];
  while (frames.length < decoder.tracks.selectedTrack.frameCount) frames.push((await decoder.decode({ frameIndex: frames.length })).image);
  const durationsMs = frames.map(({ duration }) => duration / 1000);
  const timeMs = durationsMs.reduce((sum, duration) => sum + duration) - 500;
  const still = new Image();
  still.src = `data:image/svg+xml,${encodeURIComponent(svg.replace("<svg ", `<svg style="--time:${timeMs}ms;--play:paused" `))}`;
  await still.decode();
  const context = new OffscreenCanvas(still.width, still.height).getContext("2d", { willReadFrequently: true });
  const [first, last, expected] = [frames[0], frames.at(-1), still].map((image) => (context.drawImage(image, 0, 0), context.getImageData(0, 0, still.width, still.height).data));
  const differing = (pixels) => pixels.filter((value, at) => at % 4 === 1 && Math.abs(value - expected[at]) > 32).length;
  return { width: frames[0].displayWidth, durationsMs, first: differing(first), last: differing(last) };
}

test("the share dialog saves a script's stops as SVG and GIF, until the run leaves the script", async ({ page }) => {
  await page.goto(`./editor.html#script2=${deflateRawSync(SCRIPT).toString("base64url")}`);
  const toWorkbench = page.getByRole("link", { name: "Open in Lamplight" });
  await expect(toWorkbench).toHaveAttribute("href", /script1/);
  await openPage(page, await toWorkbench.getAttribute("href"));
  await page.getByRole("button", { name: "Share run" }).click();
  await page.getByLabel("Width in pixels").fill("400");
  const svg = String(await saveAnimation(page));
  expect(svg).toContain("It is down.");

  const format = page.getByRole("combobox", { name: "Format" });
  await format.selectOption("gif");
  const gif = await saveAnimation(page);
  const { width, durationsMs, first, last } = await page.evaluate(compareGif, [gif.toString("base64"), svg]);
  expect(width).toBe(400);
  expect(durationsMs.filter((duration) => duration > 1000), "one frame for each stop").toHaveLength(2);
  expect(gif.length / durationsMs.length, "bytes per frame").toBeLessThan(4000);
  expect(first).toBeGreaterThan(1000);
  expect(last).toBeLessThan(20);

  await page.keyboard.press("Escape");
  await openMenu(page, "n2");
  await chooseItem(page, /^Pause/);
  await page.getByRole("button", { name: "Share run" }).click();
  await format.selectOption("svg");
  expect(String(await saveAnimation(page))).not.toContain("It is down.");
});

test("another seed and another setup run a script again, and the link keeps both", async ({ page }) => {
  await page.goto(`./editor.html#script2=${deflateRawSync(SCRIPT).toString("base64url")}`);
  const toWorkbench = page.getByRole("link", { name: "Open in Lamplight" });
  await expect(toWorkbench).toHaveAttribute("href", /script1/);
  await openPage(page, await toWorkbench.getAttribute("href"));
  const dialog = page.getByRole("dialog");
  async function change(item, label, value) {
    await chooseMore(page, item);
    await dialog.getByLabel(label, { exact: true }).fill(value);
    await page.keyboard.press("Enter");
    await expect(dialog).toBeHidden();
  }
  await change("Seed …", "Seed", "99");
  await page.getByRole("button", { name: "Share run" }).click();
  expect(String(await saveAnimation(page))).toContain("It is down.");
  await page.keyboard.press("Escape");
  await change("Cluster setup …", "Nodes", "4");
  await addressWritten(page);
  await page.reload();
  await page.getByRole("button", { name: "Share run" }).click();
  const { Cluster } = await import(pathToFileURL(`${folder}/embed/cluster.js`).href);
  const linked = await Cluster.open({ link: await page.locator("#share-link").inputValue() });
  const given = await Cluster.open({ file: SCRIPT, seed: 99, settings: { nodes: 4 } });
  expect(await linked.notices()).toEqual([]);
  for (const cluster of [linked, given]) {
    await cluster.until("n1 is down");
    expect(cluster.state().place).toMatchObject({ seed: "99", nodes: 4 });
    expect(await cluster.holds("n1 is down")).toBe(true);
  }
  expect(await linked.digest()).toBe(await given.digest());
});

test("a run at its start is animated, a wrong width is refused, and a GIF is canceled", async ({ page }) => {
  const saved = [];
  page.on("download", (download) => saved.push(download.suggestedFilename()));
  await openPage(page, "./#raft/first-election");
  await page.getByRole("button", { name: "Share run" }).click();
  const dialog = page.getByRole("dialog");
  const width = dialog.getByLabel("Width in pixels");
  await width.fill("9000");
  await width.press("Enter");
  await expect(dialog.getByRole("alert")).toContainText("from 320 to 1600");

  await dialog.getByRole("combobox", { name: "Format" }).selectOption("gif");
  await width.fill("1600");
  await width.press("Enter");
  await expect(dialog).toContainText(/Making the GIF: \d+%/);
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await expect(dialog).toContainText("Canceled.");

  await dialog.getByRole("combobox", { name: "Format" }).selectOption("svg");
  expect(String(await saveAnimation(page))).toMatch(/<title>[^<]*n\d[^<]*lead/);
  expect(saved).toEqual(["raft-first-election-animation.svg"]);
});
