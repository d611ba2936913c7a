// What release a3181632 added to the element and the frame. compat-f286690f.spec.js opens what it saved in a browser.

import { readFileSync } from "node:fs";
import { LOADER, openMarkup, placeOf } from "../support/host-pages.js";
import { expect, test } from "../support/lamplight.js";

// Without motion, a figure jumps to the next stop, so nothing here depends on the pace of playback.
test.use({ reducedMotion: "reduce" });

const SCRIPT = readFileSync(new URL("../../compat/stored/a3181632/inputs/guided.lamp", import.meta.url), "utf8");
/** The step and the author's caption of each stop. */
const STOPS = [[3, "No node leads yet."], [17, "east wins the election."], [17, "Two stops can share a step."], [44, "东 2 or n3 takes over."]];

const part = (page, name) => page.locator(`[part~=${name}]`);

test("a guided figure from `src` has its stops, names, attributes, event and parts", async ({ page }) => {
  await page.route("**/story.lamp", (route) => route.fulfill({ body: SCRIPT }));
  await openMarkup(page, `${LOADER}<lamplight-cluster src="story.lamp"></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  await figure.evaluate((element) => element.ready().then(() => element.addEventListener("stop", ({ detail }) => (window.detail = detail))));
  await expect(part(page, "caption")).toHaveText("A failover");
  await expect(part(page, "faults")).toBeAttached();
  await expect(part(page, "stage")).toContainText("east");

  for (const [index, [step, caption]] of STOPS.entries()) {
    const stop = { index, count: STOPS.length };
    if (index) {
      expect(await figure.evaluate((element) => element.next())).toBe(step);
      await expect.poll(() => page.evaluate(() => window.detail)).toMatchObject({ ...stop, protocol: "raft", step });
    }
    expect([await figure.evaluate((element) => element.stop), (await placeOf(figure)).step]).toEqual([stop, step]);
    await expect(part(page, "sentence")).toContainText(caption);
  }
  expect(await figure.evaluate((element) => element.previous())).toBe(STOPS[2][0]);
  for (const name of ["previous", "next"]) await expect(part(page, name)).toBeAttached();
  await figure.evaluate((element) => element.intervene({ pause: { node: 1 } }));
  await expect(part(page, "return")).toBeAttached();
});

test("a code block in the language `lamplight` becomes a figure, and one in `lamp` does not", async ({ page }) => {
  await openMarkup(page, LOADER + ["lamplight", "lamp"].map((name) => `<pre><code class="language-${name}">${SCRIPT}</code></pre>`).join(""));
  await expect(part(page, "sentence")).toContainText(STOPS[0][1]);
  await expect(page.locator("lamplight-cluster")).toHaveCount(1);
});

test("a frame takes `next` and `previous`, and posts `stop`", async ({ page, site }) => {
  const listen = '<script>window.heard = []; addEventListener("message", ({ data }) => heard.push(data));</script>';
  await openMarkup(page, `${listen}<iframe src="embed.html#origin=${site.origin}" width="640" height="560"></iframe>`);
  const heard = (event) => page.evaluate((name) => window.heard.filter((data) => data.event === name).map(({ detail }) => detail), event);
  await expect.poll(() => heard("ready")).toHaveLength(1);
  for (const [number, message] of [{ do: "load", with: SCRIPT }, { do: "next" }, { do: "previous" }].entries()) {
    await page.evaluate((data) => window.frames[0].postMessage(data, "*"), { lamplight: 1, number, ...message });
    await expect.poll(() => heard("answer")).toHaveLength(number + 1);
  }
  expect((await heard("answer")).slice(1)).toEqual([{ number: 1, value: STOPS[1][0] }, { number: 2, value: STOPS[0][0] }]);
  expect(await heard("stop")).toContainEqual(expect.objectContaining({ index: 1, count: STOPS.length, step: STOPS[1][0] }));
});

test("the element has the `history` view and the parts `history`, `filters` and `source`", async ({ page }) => {
  await openMarkup(page, `${LOADER}<lamplight-cluster scenario="raft/calm" start="n1 leads" views="stage sentence diagram history"></lamplight-cluster>`);
  for (const name of ["history", "filters", "source"]) await expect(part(page, name)).toBeAttached();
});
