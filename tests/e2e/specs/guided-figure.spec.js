// A script with `say` stops, played by the element.

import { dragSlider } from "../support/figure.js";
import { CAPTIONS, SCRIPT, takeClock } from "../support/guided.js";
import { LOADER, hostFile, openMarkup, placeOf } from "../support/host-pages.js";
import { expect, expectNoAxeViolations, test } from "../support/lamplight.js";

test.use({ hasTouch: true });

const markup = (attributes = "", script = SCRIPT) => `<lamplight-cluster ${attributes}><script type="text/lamplight">${script}</script></lamplight-cluster>`;
const button = (page, name) => page.getByRole("button", { name, exact: true });
const expectAt = (page, index) => expect(page.locator(".captions > :last-child:not(.is-ahead)")).toHaveText(CAPTIONS[index]);
/** On the way to a stop, the previous caption stays. */
const expectAhead = (page, index) => expect(page.locator(".captions .is-ahead")).toHaveText(CAPTIONS[index - 1]);

async function open(page, attributes, script) {
  await openMarkup(page, LOADER + markup(attributes, script));
  const figure = page.locator("lamplight-cluster");
  await placeOf(figure);
  return figure;
}

test("buttons, keys and the scrubber go by stops, in a layout that stays still", { tag: "@journey" }, async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 900 });
  const figure = await open(page);
  const box = await figure.boundingBox();
  await expectAt(page, 0);
  await expectNoAxeViolations(page, "lamplight-cluster");
  await page.evaluate(takeClock);
  await button(page, "Next").click();
  await expectAhead(page, 1);
  const sentence = figure.locator("[part=sentence]");
  await expect(sentence).toHaveAttribute("aria-live", "polite");
  await button(page, "Next").click();
  await expectAt(page, 1);
  await expect(figure.locator(".count")).toHaveText("2 / 4");
  await page.keyboard.press("ArrowRight");
  await expectAt(page, 2);
  await expect(figure.locator(".is-pointed")).toHaveCount(2);
  expect(await figure.boundingBox()).toEqual(box);
  expect(await sentence.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
  await page.keyboard.press("ArrowLeft");
  await expectAt(page, 1);

  const step = await figure.evaluate((it) => it.step(0));
  expect(await figure.evaluate((it) => it.step())).toBe(step + 1);
  await expectAhead(page, 3);
  await button(page, "Previous").click();
  await expectAt(page, 2);
  await figure.evaluate((it) => it.seek(Infinity));
  await expectAt(page, 3);
  await expect(button(page, "Next")).toBeDisabled();
  await figure.getByRole("slider").press("Home");
  await expectAt(page, 0);
  for (const [by, index] of [["mouse", 3], ["touch", 1]]) {
    await dragSlider(figure.getByRole("slider"), index / 3, by);
    await expectAt(page, index);
  }
});

test("autoplay visits every stop once, and ends at the last", async ({ page }) => {
  const figure = await open(page, 'speed="8"');
  const visited = await figure.evaluate((it) => new Promise((resolve) => {
    const stops = [];
    it.addEventListener("stop", ({ detail }) => stops.push(detail.index));
    it.addEventListener("pause", () => resolve(stops));
    it.autoplay = true;
  }));
  expect(visited).toEqual([1, 2, 3]);
  await page.evaluate(takeClock);
  await button(page, "Play").click();
  await expectAt(page, 0);
  await expect(button(page, "Next")).toBeEnabled();
});

test("with reduced motion, a loop shows only the stops, each for its reading time", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const figure = await open(page, 'loop speed="4"');
  await page.evaluate(takeClock);
  const { frames, steps } = await figure.evaluate(async (it) => {
    const seen = { frames: [0], steps: 0 };
    it.addEventListener("stop", () => seen.frames.push(0));
    it.addEventListener("step", () => (seen.steps += 1));
    await it.play();
    for (await window.frame(0); seen.frames.length < 5; await window.frame(100)) seen.frames[seen.frames.length - 1] += 1;
    return seen;
  });
  // The long caption has 53 words, and the last stop stays longer.
  for (const [index, ms] of [2_000, 2_000, 53 * 300, 4_000].entries()) expect(Math.abs(frames[index] * 400 - ms)).toBeLessThanOrEqual(400);
  expect(steps).toBe(3);
  await expectAt(page, 0);
});

test("a reader's fault leaves the story, and the way back leads to the same stop", { tag: "@journey" }, async ({ page }) => {
  const figure = await open(page, 'controls="faults"');
  const link = () => figure.evaluate((it) => it.step(0).then(() => it.link()));
  await figure.getByRole("slider").fill("3");
  const before = await link();
  await figure.getByRole("button", { name: /^east\b/ }).click();
  await figure.getByRole("menuitem", { name: "Crash east" }).click();
  await expect(figure.locator(".captions > :last-child")).toContainText("because");
  await expect(figure.getByRole("slider", { name: "Position in the run" })).toHaveAttribute("aria-valuetext", /crash east/);
  await figure.getByRole("button", { name: /^east\b/ }).click();
  await figure.getByRole("menuitem", { name: "Restart east" }).click();
  await button(page, "Back to the story").press("Enter");
  await expectAt(page, 2);
  await expect(button(page, "Next")).toBeFocused();
  await expect(button(page, "Your run")).toBeVisible();
  expect(await link()).toBe(before);
  // So do Undo, after a single fault, and a click.
  await figure.evaluate((it) => it.intervene({ crash: { node: 1 } }));
  await button(page, "Undo").click();
  await expectAt(page, 2);
  await figure.evaluate((it) => it.intervene({ crash: { node: 1 } }));
  await button(page, "Back to the story").click();
  await expectAt(page, 2);
  expect(await link()).toBe(before);
});

test("a script without stops also offers the way back, and a scenario needs none", async ({ page }) => {
  const figure = await open(page, 'lang="zh"', "protocol raft\nnodes 3\nfire election timer of n1\nwhen n1 leads: crash n1");
  const intervene = () => figure.evaluate((it) => it.seek(8).then(() => it.intervene({ pause: { node: 1 } })));
  await intervene();
  await button(page, "回到讲解").click();
  expect(await figure.evaluate((it) => it.comesTrue("n1 is down and n2.term = 1"))).toBeGreaterThan(8);
  expect((await placeOf(figure)).step).toBe(8);
  await figure.evaluate((it) => it.load("raft/calm"));
  await intervene();
  await expect(figure.getByRole("alert")).toHaveCount(0);
});

test("the offered command continues the story, and another one leaves it with a notice", async ({ page }) => {
  const script = 'protocol raft\nnodes 3\nwait until n1.commit_index = 1\nsay "Write."\nc1 put x hi\nwait until c1 was answered\nsay "Stored."';
  await open(page, 'controls="faults" drawing="picture"', script);
  const box = page.getByRole("textbox", { name: "Your command" });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await expect(box).toHaveValue("put x hi");
  await box.press("Enter");
  await expect(page.locator(".captions > :last-child")).toHaveText("Stored.");
  await expect(button(page, "Back to the story")).toBeHidden();
  await button(page, "Previous").click();
  await expect(box).toHaveValue("put x hi");
  await box.fill("put y 2");
  await box.press("Enter");
  await expect(button(page, "Back to the story")).toBeVisible();

  const notices = await page.evaluate(async (file) => {
    const { Cluster } = await import(new URL("embed/cluster.js", document.baseURI));
    const cluster = await Cluster.open({ file });
    const before = await cluster.notices();
    await cluster.intervene({ crash: { node: 1 } });
    return { before, after: await cluster.notices() };
  }, script);
  expect(notices).toEqual({ before: [], after: ["An intervention has left the script. The rest of it will not run."] });
});

test("a figure plays a whole tour: its chapters, its later runs and its strip", { tag: "@journey" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openMarkup(page, `${LOADER}<lamplight-cluster src="tours/two-phase-commit.lamp" controls="faults"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await placeOf(figure);
  const { height } = await figure.boundingBox();
  const caption = page.locator(".captions > :last-child");
  await expect(caption.locator("strong")).toContainText("Press Pay");
  const track = figure.getByRole("slider", { name: "Position in the run" });
  await expect(track).toHaveAttribute("aria-valuetext", /^Pay 1 of/);
  await dragSlider(track, 0.4, "mouse");
  await expect(figure.locator("[part=stage]")).not.toContainText("No transaction has started");

  const strip = figure.getByRole("slider", { name: "What if the coordinator crashes here?" });
  await strip.press("ArrowRight");
  await expect(strip).toHaveAttribute("aria-valuetext", /^Step 1 of \d+: aborts/);
  await dragSlider(strip, 0.55, "touch");
  await expect(strip).toHaveAttribute("aria-valuetext", /blocked until it returns/);
  await expect(caption).toContainText("keep its lock");
  expect((await figure.boundingBox()).height).toBe(height);
  await expectNoAxeViolations(page, "lamplight-cluster");

  // Undo returns to the strip's fork, and the way back to the tour.
  await figure.evaluate((it) => it.intervene({ crash: { node: 1 } }));
  await button(page, "Undo").click();
  await expect(strip).toHaveAttribute("aria-valuetext", /blocked until it returns/);
  await button(page, "Back to the tour").press("Enter");
  await expect(strip).toHaveAttribute("aria-valuetext", "No fault yet");
  await expect(button(page, "Next")).toBeFocused();
  await track.press("Home");
  await expect(caption).toContainText("Press Pay");
  await expect(figure.locator("[part=stage]")).toContainText("No transaction has started");
});

test("a command ends a figure's workload, unless it is invalid, and its response stays", async ({ page }) => {
  await page.setViewportSize({ width: 1100, height: 900 });
  await openMarkup(page, `${LOADER}<lamplight-cluster scenario="raft/calm" start="200" controls="faults" speed="20"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  const [box, stage] = [page.getByRole("textbox", { name: "Your command" }), figure.locator("[part=stage]")];
  await box.click();
  await page.keyboard.type("put");
  await box.press("Enter");
  await expect(figure.locator("[part=sentence]")).toContainText("Enter one of");
  await expect(box).toHaveValue("put");
  await expect(stage).toContainText("Send stops");
  await box.fill("put x <b>");
  await box.press("Enter");
  await expect(stage).toContainText("→ done", { timeout: 20_000 });
  await expect(box).toHaveValue("get x");
  await box.press("Enter");
  await expect(stage).toContainText("→ <b>", { timeout: 20_000 });
});

test("reveal.js goes through the stops in the order of the slide's fragments, and then moves on", async ({ page }) => {
  await page.route("**/reveal.{mjs,css}", (route) => route.fulfill({ path: hostFile(`node_modules/reveal.js/dist/${route.request().url().split("/").at(-1)}`) }));
  await openMarkup(page, `${LOADER}<link rel="stylesheet" href="reveal.css"><div class="reveal"><div class="slides">
    <section id="a">One</section><section id="b">${markup()}<p class="fragment">Moral</p></section><section id="c">Three</section></div></div>
    <script type="module">import Reveal from "./reveal.mjs"; Reveal.initialize({ transition: "none" });</script>`);
  const expectSlide = (id) => expect(page.locator("section.present")).toHaveId(id);
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await expect(page.locator(".reveal.ready")).toBeVisible();
  await press("ArrowRight");
  await expectAt(page, 0);
  await page.evaluate(takeClock);
  await press("Space");
  await expectAhead(page, 1);
  await press("PageDown");
  await expectAt(page, 1);
  await page.locator(".navigate-right").click();
  await expectAt(page, 2);
  await press("ArrowRight", "ArrowRight");
  await expectAt(page, 3);
  await expect(page.locator("p.fragment")).toBeHidden();
  await press("ArrowRight", "ArrowRight");
  await expectSlide("c");
  await press("ArrowLeft", "ArrowLeft", "ArrowLeft");
  await expectAt(page, 2);

  // After a fault, the deck's next key leads back to the story.
  await page.locator("lamplight-cluster").evaluate((it) => it.intervene({ crash: { node: 1 } }));
  await press("ArrowRight");
  await expectAt(page, 2);
  // The deck follows the figure's own controls, and gets the key that they have no use for.
  await button(page, "Previous").click();
  await press("ArrowLeft");
  await expectAt(page, 0);
  await expectSlide("b");
  await press("ArrowLeft");
  await expectSlide("a");
});
