// @ts-check
// Touch gestures that Playwright lacks. They go through Chromium's input pipeline, so `touch-action`, scrolling and
// `pointercancel` behave as on a phone. A test that uses them needs `hasTouch: true`.

/** @typedef {{ x: number, y: number }} Point A position in the viewport, in CSS pixels. */

const MOVES = 8;

/**
 * Drags one finger in a straight line. The page has received every event when the promise resolves.
 *
 * @param {import("@playwright/test").Page} page
 * @param {Point} from
 * @param {Point} to
 */
export async function touchDrag(page, from, to) {
  const session = await page.context().newCDPSession(page);
  await session.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: from.x, y: from.y }] });
  for (let move = 1; move <= MOVES; move += 1) {
    const point = { x: from.x + ((to.x - from.x) * move) / MOVES, y: from.y + ((to.y - from.y) * move) / MOVES };
    await session.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [point] });
  }
  await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await session.detach();
}
