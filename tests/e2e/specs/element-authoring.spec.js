// A figure from a file or from a code block. tests/hosts/ has the real site generators.

import { LOADER, openMarkup } from "../support/host-pages.js";
import { expect, test } from "../support/lamplight.js";

const story = (header = "") => `protocol raft\nformat 2\n${header}\nsay "First."\nwhen any node leads: say "Second."`;

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("a script in src sets defaults but no URL, and waits for the reader", async ({ page }) => {
  await page.route("**/a.lamp", (route) => route.fulfill({ body: story('figure loading=manual theme=dark caption="A #1" controls=none engine=other # note') }));
  await openMarkup(page, `${LOADER}<lamplight-cluster src="a.lamp" controls="transport"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await expect(figure.locator("figcaption")).toHaveText("A #1");
  await expect(figure).toHaveCSS("color-scheme", "dark");
  await figure.getByRole("button", { name: "Load the figure" }).press("Enter");
  await expect(figure.locator('[part~="next"]')).toBeFocused();
  expect(await figure.evaluate((element) => element.next().then(() => element.stop))).toEqual({ index: 1, count: 2 });
  expect(await figure.evaluate((element) => element.previous().then(() => element.stop.index))).toBe(0);
  await figure.evaluate((element) => element.replaceWith(element.cloneNode()));
  await figure.getByRole("button", { name: "Load the figure" }).click();
  await expect(figure.locator('[part~="next"]')).toBeVisible();
});

test("a failed src can be tried again, and the last one wins", async ({ page }) => {
  const bodies = ["<!doctype html>", story()];
  await page.route("**/a.lamp", (route) => route.fulfill({ body: bodies.shift() }));
  await page.route("**/stalled.lamp", () => {});
  await page.route("**/b.lamp", (route) => route.fulfill({ body: 'protocol raft\nsay "Another."' }));
  await openMarkup(page, `${LOADER}<lamplight-cluster src="a.lamp"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await expect(figure.getByRole("alert")).toContainText('src="a.lamp": not a script');
  await figure.getByRole("button", { name: "Try again" }).click();
  await expect(figure.locator(".sentence")).toHaveText("First.");
  for (const src of ["stalled.lamp", "b.lamp"]) await figure.evaluate((element, src) => void (element.src = src), src);
  await expect(figure.locator(".sentence")).toHaveText("Another.");
});

test("a figure follows its code block, and shows its whole picture on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 650 });
  await openMarkup(page, LOADER + ["lamplight", "lamp", "lamplight-x"].map((name) => `<pre><code class="language-${name}">${story("figure drawing=picture")}</code></pre>`).join(""));
  const [figure, code] = [page.locator("lamplight-cluster"), page.locator(".language-lamplight")];
  await expect(figure.locator(".sentence")).toHaveText("First.");
  await expect(figure.locator(".scrolls")).toHaveCount(0);
  // With large text, the picture outgrows the default stage.
  await figure.evaluate((element) => Object.assign(element.style, { fontSize: "30px", width: "600px" }));
  await expect.poll(() => figure.locator(".stage").evaluate((stage) => stage.offsetHeight)).toBeGreaterThan(440);
  await expect(figure.locator(".scrolls")).toHaveCount(0);
  await expect(page.locator("pre:visible")).toHaveCount(2);
  await code.evaluate((element) => (element.innerHTML = '<span>protocol raft</span><br><span>say "Edited."</span>'));
  await expect(figure.locator(".sentence")).toHaveText("Edited.");
  await code.evaluate((element) => element.parentElement.remove());
  await expect(figure).toHaveCount(0);
});
