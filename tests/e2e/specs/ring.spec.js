// The hash ring in Watch and in a figure: its key box, its buttons, its slider and its list.

import { dragSlider } from "../support/figure.js";
import { openInFirefox } from "../support/firefox.js";
import { LOADER, openMarkup, placeOf } from "../support/host-pages.js";
import { addressWritten, expect, expectNoAxeViolations, openPage, settled, test } from "../support/lamplight.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 }, reducedMotion: "reduce", hasTouch: true });

const button = (page, name) => page.getByRole("button", { name, exact: true });
const keyBox = (page) => page.getByRole("textbox", { name: "A key, or a list of keys or server names" });
const slider = (page) => page.getByRole("slider", { name: "Virtual nodes per server" });
const headline = (page) => page.locator(".headline");
const stage = (page) => page.locator(".stage");

test("a reader finds a key, adds a server and compares algorithms, all on the tour", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, "./?tour=consistent-hashing&rev=2&stop=8");
  await keyBox(page).click();
  await page.keyboard.type("user:42");
  await expect(headline(page)).toHaveText(/^“user:42” belongs to n\d\.$/);
  await expect(stage(page)).toContainText("next clockwise");
  await button(page, "Add n4").click();
  await expect(headline(page)).toHaveText("n4 joins, so 3 of 12 keys move.");
  await expect(keyBox(page)).toHaveValue("melon");
  await button(page, "Next").click();
  await expect(headline(page)).toHaveText("The ring moved 3 of 12 keys. Mod N would move 9.");
  await page.getByRole("combobox", { name: "Algorithm to compare with" }).selectOption({ label: "Rendezvous" });
  await expect(headline(page)).toContainText("Rendezvous would move");
  await expect(button(page, "Back to the tour")).toBeHidden();
  await expectNoAxeViolations(page);
});

for (const [by, viewport] of [["mouse", { width: 1366, height: 650 }], ["touch", { width: 375, height: 667 }]]) {
  test(`by ${by}, the slider evens the load out in a new run, which the address keeps`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await openPage(page, "./?tour=consistent-hashing&rev=2&stop=15");
    await expect(headline(page)).toContainText("1.86 times the mean");
    await dragSlider(slider(page), 1, by);
    await expect(button(page, "Back to the tour")).toBeVisible();
    await expect(slider(page)).toHaveAttribute("aria-valuetext", "200");
    await expect(headline(page)).toContainText(/1\.0\d times the mean/);
    await expect(page.locator(".caption")).toContainText("With 200 virtual nodes per server, the fullest has");
    await addressWritten(page);
    await page.reload();
    await expect(slider(page)).toHaveAttribute("aria-valuetext", "200");
    await button(page, "Back to the tour").click();
    await expect(headline(page)).toContainText("1.86 times the mean");
  });
}

for (const [host, open] of [
  ["Watch", (page) => openPage(page, "./?tour=consistent-hashing&rev=2&stop=6")],
  ["a figure", (page) => openMarkup(page, `${LOADER}<lamplight-cluster scenario="consistent-hashing/groceries" start="step >= 16" controls="faults"></lamplight-cluster>`)],
]) {
  test(`in ${host} on a phone, one button writes a key and the other reads it`, async ({ page }) => {
    await page.setViewportSize({ width: 375, height: 667 });
    await open(page);
    await keyBox(page).fill("mango");
    await button(page, "Write").tap();
    await expect(page.getByText("Your write is stored").first()).toBeVisible();
    await button(page, "Read").tap();
    await expect(page.getByText("Your read returns “2”").first()).toBeVisible();
  });
}

test("the keyboard changes the setup, and a pasted list stays text or is refused", async ({ page }) => {
  await openPage(page, "./#consistent-hashing/fruit");
  await slider(page).focus();
  for (const count of ["2", "3"]) {
    await page.keyboard.press("ArrowRight");
    await expect(slider(page)).toHaveAttribute("aria-valuetext", count);
  }
  await page.keyboard.press("End");
  await expect(headline(page)).toContainText("24 keys are too few to even out");
  await button(page, "replicas: 3").press("Enter");
  await expect(button(page, "replicas: 3")).toHaveAttribute("aria-pressed", "true");
  await expect(button(page, "replicas: 3")).toBeFocused();
  await expect(button(page, "Remove a server")).toHaveCount(0);

  const paste = async (text) => {
    await keyBox(page).fill(text);
    await expect(button(page, "Use as keys")).toBeVisible();
    await keyBox(page).press("Enter");
    await settled(page);
  };
  await paste("<b>x</b>, cart:7");
  await expect(stage(page).locator(".ring-key")).toHaveCount(2);
  await expect(stage(page)).toContainText("<b>x</b>");
  await expect(keyBox(page)).toHaveValue("user:42");
  await paste(Array.from({ length: 201 }, (_, number) => `k${number}`).join(" "));
  await expect(page.locator(".toast")).toContainText("the limit is 200");
  await expect(stage(page).locator(".ring-key")).toHaveCount(2);
});

test("pasted names become the servers, which the address keeps", async ({ page }) => {
  await openPage(page, "./#consistent-hashing/fruit");
  await keyBox(page).fill("cache-a.prod, cache-b.prod, <i>c</i>");
  await expect(page.locator(".caption")).toContainText("names of the servers");
  await button(page, "Use as servers").click();
  await expect(button(page, "Remove <i>c</i>")).toBeVisible();
  await expect(keyBox(page)).toHaveValue("melon");
  await addressWritten(page);
  await page.reload();
  await button(page, "Remove cache-a.prod").click();
  await expect(headline(page)).toContainText("The ring moved 7 of 24 keys.");
  await expect(page.locator(".caption")).toContainText("cache-a.prod");
});

test("a typed key's walk grows along the ring, unless motion is reduced", async ({ page }) => {
  await openPage(page, "./#consistent-hashing/fruit");
  await keyBox(page).fill("melon");
  const walk = stage(page).locator(".ring-walk");
  await expect(walk).toHaveCSS("animation-name", "none");
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await expect(walk).toHaveCSS("animation-name", "ring-walk");
});

test("in a lesson on a phone, the slider stays in view after a drag", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await page.goto("learn/hashing/2-many-points.html#p2");
  await dragSlider(slider(page), 0.6, "touch");
  await expect(page.locator("aside")).toHaveClass(/adjusted/);
  await expect(slider(page)).toBeInViewport({ ratio: 0.99 });
});

test("a figure has the same controls, and Undo takes a new run back", async ({ page }) => {
  await page.setViewportSize({ width: 760, height: 900 });
  await openMarkup(page, `${LOADER}<lamplight-cluster scenario="consistent-hashing/fruit" start="step >= 10" controls="faults"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  const picture = figure.locator("[part=stage]");
  await placeOf(figure);
  await keyBox(page).fill("melon");
  await expect(picture).toContainText("“melon” belongs to n3.");
  await button(page, "keys: 1000").click();
  await expect(picture).toContainText("1.86×");
  await dragSlider(slider(page), 1, "mouse");
  await expect(figure.locator("[part=sentence]")).toContainText("With 200 virtual nodes per server, the fullest has");
  await expect(picture).not.toContainText("1.86×");
  await expectNoAxeViolations(page, "lamplight-cluster");
  await button(page, "Undo").click();
  await expect(picture).toContainText("1.86×");
  await button(page, "Add n5").click();
  await expect(picture).toContainText("The ring moved 315 of 1000 keys.");
});

test("the key box, a server's button and the slider work in Firefox", async ({ firefox, site }) => {
  const problems = [];
  const page = await openInFirefox(firefox, new URL("?tour=consistent-hashing&rev=2&stop=15", site.url).href, problems, { width: 1366, height: 650 });
  const text = () => page.evaluate(() => document.querySelector(".headline")?.textContent ?? "");
  await expect.poll(text).toContain("1.86 times the mean");
  await page.focus('input[aria-label="Virtual nodes per server"]');
  await page.keyboard.press("End");
  await expect.poll(text).toMatch(/1\.0\d times the mean/);
  await page.click('button[aria-label^="Remove n"]');
  await expect.poll(text).toMatch(/leaves|moved/);
  await page.click('input[aria-label^="A key"]');
  await page.keyboard.type("user:42");
  await expect.poll(text).toContain("“user:42” belongs to");
  expect(problems).toEqual([]);
});
