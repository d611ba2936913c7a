// The element in another author's page: its keys, its size and its colours.

import { LOADER, openHostPage, openMarkup, placeOf } from "../support/host-pages.js";
import { expect, frames, test } from "../support/lamplight.js";

const fillsOf = (figure) => figure.locator(".party > .body").evaluateAll((all) => all.map((circle) => getComputedStyle(circle).fill));

/** Expects that the stage and every control lie inside `box`. */
async function expectInside(figure, box) {
  for (const part of await figure.locator("[part=stage], [part~=button], [part=sentence]").all()) {
    const { x, y, width, height } = await part.boundingBox();
    expect(Math.min(x - box.x, y - box.y, box.x + box.width - x - width, box.y + box.height - y - height)).toBeGreaterThanOrEqual(0);
  }
}

test("keys that operate the figure do not reach the document, and others do", async ({ page }) => {
  await openMarkup(page, `${LOADER}<lamplight-cluster controls="faults"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  const { step } = await placeOf(figure);
  await page.evaluate(() => {
    window.keys = [];
    for (const type of ["keydown", "keyup"]) document.addEventListener(type, ({ key }) => window.keys.push(key));
  });
  const press = async (control, key, moved) => {
    await control?.focus();
    await page.keyboard.press(key);
    await expect.poll(async () => (await placeOf(figure)).step - step).toBe(moved);
  };
  await press(figure.getByRole("slider"), "ArrowRight", 1);
  await press(figure.locator("[part~=step]"), "Space", 2);
  await figure.evaluate((element) => Object.assign(element, { caption: "The focus survives a change." }).ready().then(() => {}));
  await press(undefined, "ArrowRight", 3);
  await press(figure.getByRole("button", { name: /^n2,/ }), "ArrowLeft", 2);
  await press(undefined, "Space", 2);
  await expect(figure.getByRole("menuitem", { name: "Crash n2" })).toBeFocused();
  await press(undefined, "ArrowDown", 2);
  await figure.locator("figcaption").click();
  await expect(figure.getByRole("menu")).toHaveCount(0);
  await press(figure.getByRole("button", { name: "Crash n2" }), "Escape", 2);
  expect(await page.evaluate(() => window.keys)).toEqual(["Escape", "Escape"]);
});

test("in reveal.js it fits the slide, keeps its keys, and plays only on the current slide", async ({ page }) => {
  const slideBox = { x: 0, y: 0, width: 1280, height: 720 };
  await page.setViewportSize(slideBox);
  await openHostPage(page, "reveal.html");
  const slide = () => page.evaluate(() => window.Reveal.getIndices().h);
  await page.waitForFunction(() => window.Reveal.isReady());
  await page.evaluate(() => window.Reveal.configure({ transition: "none" }));
  await page.keyboard.press("ArrowRight");
  const [figure, next] = await page.locator("lamplight-cluster").all();
  const [{ step }, waiting] = [await placeOf(figure), await placeOf(next)];
  await expectInside(figure, slideBox);
  await figure.evaluate((element) => Object.assign(element, { controls: "faults", caption: "A caption." }).ready().then(() => window.Reveal.layout()));
  expect(await page.locator("section.present").evaluate((section) => section.scrollHeight)).toBeLessThanOrEqual(700);

  await figure.locator("[part~=step]").click();
  for (const key of ["Space", "ArrowRight", "ArrowRight", "ArrowLeft"]) await page.keyboard.press(key);
  await expect.poll(async () => (await placeOf(figure)).step).toBe(step + 3);
  expect(await slide()).toBe(1);
  await frames(page, 10);
  expect((await placeOf(next)).step).toBe(waiting.step);
  // A presenter's remote control still turns the slide.
  await page.keyboard.press("PageDown");
  await expect.poll(slide).toBe(2);
  await expect.poll(async () => (await placeOf(next)).step).toBeGreaterThan(waiting.step);
});

test("it has its full width in parents that centre it or shrink to fit, and never widens a narrow page", async ({ page }) => {
  await openHostPage(page, "flex.html");
  await page.evaluate(() => {
    for (const style of ["display: inline-block", "display: flex; flex-direction: column; align-items: center", "display: grid; grid-template-columns: 1fr", "float: left"]) {
      document.body.insertAdjacentHTML("beforeend", `<div style="${style}"><lamplight-cluster loading="manual"></lamplight-cluster></div>`);
    }
  });
  const widths = () => page.locator("lamplight-cluster figure").evaluateAll((all) => all.map((figure) => figure.offsetWidth));
  expect(await widths()).toEqual(Array(6).fill(736));
  await page.setViewportSize({ width: 280, height: 600 });
  expect(await widths()).toEqual(Array(6).fill(264));
});

test("it takes its height from the page, and its colours and font from :root", async ({ page }) => {
  await openHostPage(page, "root-property-and-height.html");
  const figure = page.locator("lamplight-cluster");
  await placeOf(figure);
  await expect(figure.locator("figure")).toHaveCSS("background-color", "rgb(0, 0, 255)");
  await page.addStyleTag({ content: ":root { --lamplight-font: cursive; --lamplight-ink: rgb(1, 2, 3); }" });
  await expect(figure.locator(".sentence")).toHaveCSS("color", "rgb(1, 2, 3)");
  for (const part of [".sentence", "svg.palette"]) await expect(figure.locator(part)).toHaveCSS("font-family", "cursive");
  for (const [style, height] of [["height: 300px", 300], ["height: 900px", 900], ["max-height: 400px", 400], ["height: 400px; width: 320px", 400]]) {
    await figure.evaluate((element, text) => (element.style.cssText = text), style);
    const box = await figure.locator("figure").boundingBox();
    expect(box.height, style).toBe(height);
    await expectInside(figure, box);
  }
});

test("figures in a grid show their own runs and views, and a ring shows each node in its own colour", async ({ page }) => {
  await openHostPage(page, "views.html");
  const [violated, table, inline] = await page.locator("lamplight-cluster").all();
  expect(await placeOf(violated)).toMatchObject({ scenario: "raft/figure-8-broken" });
  expect(await placeOf(table)).toMatchObject({ scenario: "raft/minority", step: 260 });
  expect(await placeOf(inline)).toMatchObject({ seed: "7", nodes: 3 });
  await expect(table.getByRole("table").first()).toBeVisible();
  await expect(table.locator(".sentence")).toBeHidden();
  for (const figure of [violated, inline]) await expectInside(figure, await figure.boundingBox());

  await openHostPage(page, "ring-colours.html");
  const ring = page.locator("lamplight-cluster");
  await placeOf(ring);
  // The fifth node is joining, and its ranges already have its colour.
  const strokes = await ring.locator('path[stroke^="var(--owner"]').evaluateAll((all) => all.map((path) => getComputedStyle(path).stroke));
  expect([...new Set(strokes)].sort()).toEqual(["rgb(109, 132, 198)", "rgb(149, 60, 47)", "rgb(190, 124, 161)", "rgb(45, 163, 110)", "rgb(83, 54, 138)"]);
});

test.describe("without light-dark()", () => {
  const PAPER = { light: "rgb(250, 248, 243)", dark: "rgb(21, 22, 26)" };

  // Renaming the function makes this browser treat it as Safari 16.4 does, in feature tests too.
  test.beforeEach(({ context }) =>
    context.route(/\.(css|svg)$|\/embed\/[^/]*\.js$/, async (route) => {
      const response = await route.fetch();
      await route.fulfill({ response, body: (await response.text()).replaceAll("light-dark", "lite-dark") });
    }),
  );

  test("the widget follows its theme and the page's colour scheme, and prints light", async ({ page }) => {
    await openMarkup(page, `${LOADER}<lamplight-cluster></lamplight-cluster>`);
    const figure = page.locator("lamplight-cluster");
    const expectPaper = (scheme) => expect(figure.locator("figure")).toHaveCSS("background-color", PAPER[scheme]);
    await placeOf(figure);
    await expect(figure.locator(".scheme"), "the fallback is in use").toBeAttached();
    await expectPaper("light");
    expect(await fillsOf(figure)).toContain("rgb(231, 239, 247)");
    await page.evaluate(() => (document.documentElement.style.colorScheme = "dark"));
    await expectPaper("dark");
    expect(await fillsOf(figure)).toContain("rgb(34, 50, 67)");
    await page.evaluate(() => (document.documentElement.style.colorScheme = "light dark"));
    await expectPaper("light");
    await page.emulateMedia({ colorScheme: "dark" });
    await expectPaper("dark");
    await figure.evaluate((element) => (element.theme = "light"));
    await expectPaper("light");
    await figure.evaluate((element) => (element.theme = "dark"));
    await expectPaper("dark");
    await page.emulateMedia({ media: "print" });
    await expectPaper("light");
  });

  test("the site follows the system and data-theme, and a poster follows the system", async ({ page }) => {
    await page.goto("./learn/");
    const paper = () => page.evaluate(() => getComputedStyle(document.documentElement).getPropertyValue("--paper"));
    for (const [colorScheme, theme, expected] of [["light", "", "#faf8f3"], ["dark", "", "#15161a"], ["dark", "light", "#faf8f3"], ["light", "dark", "#15161a"]]) {
      await page.emulateMedia({ colorScheme });
      await page.evaluate((name) => (document.documentElement.dataset.theme = name), theme);
      expect(await paper()).toBe(expected);
    }
    await page.goto("./embed/posters/raft/calm.en.svg");
    const fills = () => page.locator("circle, rect").evaluateAll((all) => all.map((shape) => getComputedStyle(shape).fill));
    await expect.poll(fills).toContain("rgb(231, 239, 247)");
    await page.emulateMedia({ colorScheme: "dark" });
    await expect.poll(fills).toContain("rgb(34, 50, 67)");
  });
});
