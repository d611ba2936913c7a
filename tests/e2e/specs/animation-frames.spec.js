// The animated SVG against the live figure, by pixels. The helpers work with Playwright's pages and with Puppeteer's.

import { writeFileSync } from "node:fs";
import { serveDocs } from "../support/docs.js";
import { openInFirefox, startFirefox } from "../support/firefox.js";
import { SCRIPT, takeClock } from "../support/guided.js";
import { expect, test as base } from "../support/lamplight.js";

const SIZE = { width: 600, height: 440 };

const test = base.extend({
  /** The address of an empty page that loads the element. */
  host: async ({ site }, use) => {
    const docs = await serveDocs({ body: "", script: `${site.url}embed/lamplight.js` });
    await use(docs.url);
    await docs.close();
  },
});

/** Runs in the page: puts a figure's stage and an image of the same size side by side. Returns the times of the stills. */
async function mount({ script, width, height }) {
  await customElements.whenDefined("lamplight-cluster");
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`html { background: light-dark(#faf8f3, #15161a); }
    body > * { position: fixed; top: 0; left: 0; margin: 0; width: ${width}px; } img { left: ${width}px; }
    ::part(figure) { border: 0; } ::part(stage) { flex: none; height: ${height}px; }`);
  document.adoptedStyleSheets = [sheet];
  const element = Object.assign(document.createElement("lamplight-cluster"), { scenarioFile: script });
  document.body.replaceChildren(element, new Image());
  const { cluster } = await element.ready();
  const { svg: upright, stills_ms: stills } = JSON.parse(await cluster.draw({ picture: "animation", width, height }));
  // Browsers snap level text to whole pixels, which turns a rounding error into a pixel. Tilting both pictures prevents that.
  const tilt = "svg>g{rotate:0.1deg}";
  element.shadowRoot.append(Object.assign(document.createElement("style"), { textContent: tilt }));
  const svg = upright.replace("<style>", `<style>${tilt}`);
  window.showImage = async (ms) => {
    // In Firefox, an image that is given another source may still show the old one after `decode()`.
    const image = new Image();
    image.src = `data:image/svg+xml,${encodeURIComponent(ms === undefined ? svg : svg.replace("<svg", `<svg style="--time:${ms}ms;--play:paused"`))}`;
    await image.decode();
    document.querySelector("img").replaceWith(image);
  };
  return stills;
}

/** Runs in the page: `moments` plays the figure on the test's clock, and yields the image's time at each stop and while messages move. */
async function planMoments(stills) {
  const figure = await document.querySelector("lamplight-cluster").ready();
  const key = Symbol.for("lamplight.advance");
  const advance = figure.cluster[key].bind(figure.cluster);
  let shot;
  figure.cluster[key] = async (request) => {
    const reply = await advance(request);
    shot = reply.shot;
    return reply;
  };
  const { shadowRoot } = document.querySelector("lamplight-cluster");
  const places = () => [...shadowRoot.querySelectorAll("[transform]")].map((it) => it.getCTM());
  window.moments = (async function* () {
    for (const [index, { start, end }] of stills.entries()) {
      yield { name: `stop ${index + 1}`, ms: (start + end) / 2 };
      const arrived = figure.next();
      // The engine replies to Next during the first frame, and the second one starts the figure's clock.
      await window.frame(0);
      await window.frame(0);
      const originUs = shot?.from.screen_us;
      while (shot) {
        const [from, to] = [shot.from, shot.to].map((it) => (it.screen_us - originUs) / 1_000);
        // The image has fewer frames of a fast-forward. Of any other shot, one moment is enough.
        let isWanted = !shot.is_fast_forward;
        let now = from;
        while (now + 110 < to) {
          const before = places();
          await window.frame(100);
          now += 100;
          if (!isWanted || now - from < 200 || !places().some(({ e, f }, at) => Math.hypot(e - before[at].e, f - before[at].f) > 4)) continue;
          isWanted = false;
          yield { name: `flight to stop ${index + 2}`, ms: end + now };
        }
        // A frame counts for at most 100 ms, and one that overshot the shot would delay all later beats.
        const rest = to - now + 0.001;
        if (rest > 100) await window.frame(rest / 2);
        await window.frame(rest > 100 ? rest / 2 : rest);
      }
      await arrived;
    }
  })();
}

/** Runs in the page: counts the squares in which the halves of a screenshot differ. Small ones find misplaced shapes, and large ones faint colours. */
async function countDifferences(base64) {
  const bitmap = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), (it) => it.charCodeAt(0))]));
  const [width, height] = [bitmap.width / 2, bitmap.height];
  const context = new OffscreenCanvas(2 * width, height).getContext("2d");
  context.drawImage(bitmap, 0, 0);
  const [live, image] = [0, width].map((x) => context.getImageData(x, 0, width, height).data);
  let count = 0;
  for (const side of [3, 15]) {
    // Keyframes may stray by 0.4 px. An edge that moves so far carries at most this much colour into a square.
    const limit = 0.4 * side * 255;
    const square = Array.from({ length: side * side }, (_, at) => 4 * (Math.floor(at / side) * width + (at % side)));
    const center = square[square.length >> 1];
    for (let at = 0; at < live.length; at += 1) {
      if (live[at] === image[at]) continue;
      const sum = square.reduce((sum, offset) => sum + (live[at + offset - center] - image[at + offset - center] || 0), 0);
      if (Math.abs(sum) > limit) count += 1;
    }
  }
  return count;
}

const capture = async (page) => Buffer.from(await page.screenshot({ clip: { x: 0, y: 0, width: 2 * SIZE.width, height: SIZE.height } })).toString("base64");

async function expectSame(page, name) {
  const png = await capture(page);
  const count = await page.evaluate(countDifferences, png);
  if (count) writeFileSync(test.info().outputPath(`${name}.png`), png, "base64");
  expect.soft(count, name).toBe(0);
}

async function checkFrames(page) {
  const stills = await page.evaluate(mount, { script: SCRIPT, ...SIZE });
  await page.evaluate(takeClock);
  await page.evaluate(planMoments, stills);
  let moments = 0;
  for (let moment; (moment = await page.evaluate(async () => (await window.moments.next()).value)); moments += 1) {
    await page.evaluate((ms) => window.showImage(ms), moment.ms);
    const schemes = ["light", "dark"];
    for (const scheme of moment.name.startsWith("stop") ? schemes : [schemes[moments % 2]]) {
      await page.evaluate((it) => (document.documentElement.style.colorScheme = it), scheme);
      await expectSame(page, `${moment.name} at ${Math.round(moment.ms)} ms, ${scheme}`);
    }
    if (moments !== 1) continue;
    await page.evaluate((ms) => window.showImage(ms), moment.ms + 40);
    expect(await page.evaluate(countDifferences, await capture(page)), "a frame that is 40 ms late is noticed").toBeGreaterThan(0);
  }
  expect(moments - stills.length, "moments in flight").toBeGreaterThanOrEqual(4);

  await page.evaluate(() => window.showImage());
  const frames = new Set();
  await expect.poll(async () => frames.add(await capture(page)).size, { message: "it moves in an <img>", intervals: [250] }).toBeGreaterThan(3);
}

/** An image that played would start at the first stop. */
async function checkStill(page) {
  await page.evaluate(mount, { script: SCRIPT, ...SIZE });
  await page.evaluate(() => document.querySelector("lamplight-cluster").seek(Infinity).then(() => window.showImage()));
  await expectSame(page, "the last stop");
}

test("an animation's frames match the live figure", async ({ page, host }) => {
  await page.goto(host);
  await checkFrames(page);
});

test("an animation's frames match the live figure in Firefox", async ({ firefox, host, problems }) => {
  await checkFrames(await openInFirefox(firefox, host, problems));
});

test("with reduced motion, an animation is a still", async ({ playwright, launchOptions, host }) => {
  // An emulated preference does not reach an image's document.
  const browser = await playwright.chromium.launch({ ...launchOptions, args: [...launchOptions.args, "--force-prefers-reduced-motion"] });
  try {
    const page = await browser.newPage({ reducedMotion: null });
    await page.goto(host);
    await checkStill(page);
  } finally {
    await browser.close();
  }
});

test("with reduced motion, an animation is a still in Firefox", async ({ host, problems }) => {
  const browser = await startFirefox({ "ui.prefersReducedMotion": 1 });
  try {
    await checkStill(await openInFirefox(browser, host, problems));
  } finally {
    await browser.close();
  }
});
