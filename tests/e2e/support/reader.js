// What a reader does and sees, said with what Playwright's pages and Puppeteer's have in common, so that the same story
// can be read in any browser.

/** In the page, before its scripts: somebody who has been here before, and is not asked what they have come for. */
export function beenHere() {
  try {
    if (localStorage.getItem("lamplight.protocol") === null) localStorage.setItem("lamplight.protocol", "raft");
  } catch {
    // Where nothing is remembered nobody is asked.
  }
}

/** In the page, before its scripts: a reader who has chosen Inspect, unless the test has made another choice since. */
export function prefersInspect() {
  try {
    if (localStorage.getItem("lamplight.view") === null) localStorage.setItem("lamplight.view", "inspect");
  } catch {
    // Without storage the workbench starts in Watch.
  }
}

/** Waits until something holds, and says what it was otherwise. */
export async function waitFor(what, look, milliseconds = 60_000) {
  const end = Date.now() + milliseconds;
  for (;;) {
    const found = await look();
    if (found) return found;
    if (Date.now() > end) throw new Error(`waited in vain: ${what}`);
    await new Promise((done) => setTimeout(done, 50));
  }
}

/** Waits for so many animation frames: whatever moves by itself has moved by then. */
export const frames = (page, count) =>
  page.evaluate(async (left) => {
    for (; left > 0; left -= 1) await new Promise(requestAnimationFrame);
  }, count);

/** Waits until the workbench has handled all input and drawn the result (src/web/ui/app/activity.rs). A run that plays never settles. */
export const settled = (page) =>
  waitFor("the workbench settles", () => page.evaluate(() => ["saving", "idle"].includes(document.documentElement.dataset.activity)));

/** The page has taken over the body and shows nodes. */
export const started = (page) =>
  waitFor("the page starts", () => page.evaluate(() => document.querySelectorAll(".stage .party").length > 0));

/** Opens another scenario by its address, without loading the page again. */
export async function openScenario(page, id) {
  await page.evaluate((to) => void (location.hash = to), id);
  await waitFor(`${id} is open`, () =>
    page.evaluate((to) => document.querySelector(".scenario select").value === to, id),
  );
  await settled(page);
}

/** Presses Shift and an arrow, which goes to the next milestone, and waits until stage and panels show it. */
export async function nextMilestone(page) {
  const step = () => page.evaluate(() => document.querySelector(".transport-figures strong").textContent);
  await page.evaluate(() => document.activeElement?.blur());
  const before = await step();
  await page.keyboard.down("Shift");
  await page.keyboard.press("ArrowRight");
  await page.keyboard.up("Shift");
  await waitFor("another step", async () => (await step()) !== before);
  await settled(page);
}

/** What is told and shown at this step, in words. */
export const told = (page) =>
  page.evaluate(() => {
    const text = (selector) => document.querySelector(selector)?.textContent.trim() ?? "";
    const texts = (selector) => [...document.querySelectorAll(selector)].map((found) => found.textContent.trim());
    return {
      step: text(".transport-figures strong"),
      headline: text(".headline"),
      sentence: text(".narration p"),
      parties: [...document.querySelectorAll(".stage .party")].map(
        (party) => `${party.dataset.key} ${party.getAttribute("class")} ${party.textContent}`,
      ),
      messages: texts(".stage .message text").length,
      rows: texts(".table-frame tbody tr"),
    };
  });

/** A digest of what the canvases of a kind show, and how many of their points are painted. */
export const picture = (page, selector) =>
  page.evaluate((which) => {
    let [painted, digest] = [0, 7];
    for (const canvas of document.querySelectorAll(which)) {
      // One that another stands in for shows nothing any more.
      if (getComputedStyle(canvas).visibility !== "visible" || !canvas.clientWidth) continue;
      const copy = document.createElement("canvas");
      [copy.width, copy.height] = [canvas.clientWidth, canvas.clientHeight];
      const to = copy.getContext("2d");
      to.drawImage(canvas, 0, 0, copy.width, copy.height);
      const bytes = to.getImageData(0, 0, copy.width, copy.height).data;
      for (let at = 0; at < bytes.length; at += 4) {
        if (bytes[at + 3] > 0) painted += 1;
        digest = (Math.imul(digest, 31) + bytes[at] + 3 * bytes[at + 1] + 7 * bytes[at + 3]) | 0;
      }
    }
    return { painted, digest: String(digest) };
  }, selector);

/** Waits until a canvas has shown five different pictures. */
export async function expectAnimated(page, selector) {
  const seen = new Set();
  await waitFor(`${selector} is animated`, async () => seen.add((await picture(page, selector)).digest).size >= 5);
}
