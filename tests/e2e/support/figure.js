// @ts-check
// What a reader does to a `<lamplight-cluster>` with a mouse or a finger, in a lesson or on another page.

import { expect } from "./lamplight.js";
import { touchDrag } from "./touch.js";

/** @import { Locator, Page } from "@playwright/test" */
/** @typedef {{ x: number, y: number }} Point */

/** @type {(within: Page | Locator, name: string) => Locator} */
export const button = (within, name) => within.getByRole("button", { name, exact: true });

/**
 * The figure's state once it has done all that it was asked to.
 * @param {Locator} figure
 */
export const stateOf = (figure) => figure.evaluate(async (one) => (await one.ready()).borrow((cluster) => cluster.state()));

/** @param {Locator} figure */
export const stepOf = async (figure) => (await stateOf(figure)).place.step;

/**
 * A node's name on the stage. Its center may be covered by a message.
 * @type {(figure: Locator, address: string) => Locator}
 */
export const nodeOn = (figure, address) => figure.locator(`.party[data-key="${address}"] text`).first();

/** @type {(page: Page, from: Point, to: Point) => Promise<void>} */
export async function mouseDrag({ mouse }, from, to) {
  await mouse.move(from.x, from.y);
  await mouse.down();
  await mouse.move(to.x, to.y, { steps: 4 });
  await mouse.up();
}

/**
 * Drags a slider's thumb to a fraction of its track.
 * @param {Locator} slider
 * @param {number} fraction
 * @param {"mouse" | "touch"} by
 */
export async function dragSlider(slider, fraction, by) {
  await slider.scrollIntoViewIfNeeded();
  const [from, to] = await slider.evaluate((input, wanted) => {
    const { x, y, width, height } = input.getBoundingClientRect();
    const now = (input.value - input.min) / (input.max - input.min);
    // The thumb is 16 px wide.
    return [now, wanted].map((part) => ({ x: x + 8 + part * (width - 16), y: y + height / 2 }));
  }, fraction);
  await (by === "touch" ? touchDrag : mouseDrag)(slider.page(), from, to);
}

/**
 * Drags the scrubber forward and back, and checks that the run follows and that a passing mouse does not move it.
 * @param {Locator} figure
 * @param {"mouse" | "touch"} by
 */
export async function expectScrubs(figure, by) {
  const scrubber = figure.locator("[part=scrubber]");
  for (const fraction of [0.8, 0.3]) {
    await dragSlider(scrubber, fraction, by);
    await expect.poll(async () => (await stepOf(figure)) / Number(await scrubber.getAttribute("max"))).toBeCloseTo(fraction, 1);
  }
  const step = await stepOf(figure);
  for (const x of [4, 40]) await scrubber.hover({ position: { x, y: 14 } });
  expect(await stepOf(figure)).toBe(step);
}

/**
 * Checks that the sentence is in the window together with each node that it names.
 * @param {Locator} figure
 */
export async function expectNamedNodesInView(figure) {
  const sentence = figure.locator("[part=sentence]");
  await expect(sentence).toBeInViewport({ ratio: 0.9 });
  const names = (await sentence.textContent())?.match(/\bn\d\b/g) ?? [];
  expect(names).not.toEqual([]);
  for (const name of names) await expect(nodeOn(figure, name)).toBeInViewport({ ratio: 0.9 });
}
