// @ts-check
// Touch gestures that Playwright lacks. They go through Chromium's input pipeline, so `touch-action`, scrolling and
// `pointercancel` behave as on a phone. A test that uses them needs `hasTouch: true`.

/** @typedef {{ x: number, y: number }} Point A position in the viewport, in CSS pixels. */

const MOVES = 8;
const MOVE_S = 0.016;
/** How long the finger rests before it lifts. A finger that lifts in motion starts a fling, which swallows the next tap. */
const REST_S = 0.2;

/**
 * Drags one finger in a straight line. The page has received every event when the promise resolves.
 *
 * @param {import("@playwright/test").Page} page
 * @param {Point} from
 * @param {Point} to
 */
export async function touchDrag(page, from, to) {
  const session = await page.context().newCDPSession(page);
  // The events are backdated, so the gesture has the same speed on any machine and takes no real time.
  const end = Date.now() / 1000;
  const start = end - REST_S - MOVES * MOVE_S;
  await session.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: from.x, y: from.y }], timestamp: start });
  for (let move = 1; move <= MOVES; move += 1) {
    const point = { x: from.x + ((to.x - from.x) * move) / MOVES, y: from.y + ((to.y - from.y) * move) / MOVES };
    await session.send("Input.dispatchTouchEvent", { type: "touchMove", touchPoints: [point], timestamp: start + move * MOVE_S });
  }
  await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [], timestamp: end });
  await session.detach();
}
