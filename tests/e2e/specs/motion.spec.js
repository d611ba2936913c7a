// What moves: elements that can be reached and pressed while the run rests, strokes on a canvas while it plays. They are
// painted by a worker, or by the page where a browser lets no worker paint.

import { chooseItem, expect, goOn, openMenu, openPage, openRunAgain, painted, settled, shown, stepBy, test } from "../support/lamplight.js";

const elements = (page) => page.locator(".stage .messages > *");
const moving = ".stage-frame canvas.moving";

/** Steps on to where at least one message is under way. */
async function untilMessages(page) {
  do await stepBy(page, "ArrowRight");
  while ((await elements(page).count()) === 0);
  await settled(page);
}

async function openRun(page) {
  await openPage(page, "./#raft/calm");
  await goOn(page, 2);
  await untilMessages(page);
}

test.use({ viewport: { width: 1280, height: 800 } });

test("messages are painted during playback, and can be pressed", async ({ page }) => {
  await test.step("while a run plays its messages are painted, and at rest they are elements again", async () => {
    await openRun(page);
    await expect(page.locator(moving)).toBeHidden();
    await page.keyboard.press("Space");
    await expect(elements(page)).toHaveCount(0);
    await expect(page.locator(moving)).toBeVisible();
    const before = await shown(page, moving);
    await expect.poll(() => shown(page, moving)).not.toBe(before);
    await page.keyboard.press("Space");
    await expect(page.locator(moving)).toBeHidden();
    await untilMessages(page);
  });

  await test.step("a message that is painted is pressed like one that is an element", async () => {
    await openRunAgain(page);
    await goOn(page, 2);
    await untilMessages(page);
    // One that is held stays where it is while the run plays.
    // Of two that lie over each other only the upper one can be pressed.
    const key = await elements(page).evaluateAll((messages) => {
      const isOnTop = (message) => {
        const box = message.querySelector(".token").getBoundingClientRect();
        const top = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
        return top?.closest("[data-key]") === message;
      };
      return messages.find(isOnTop).dataset.key;
    });
    await openMenu(page, key);
    await chooseItem(page, "Hold");
    const held = page.locator(`.stage [data-key="${key}"].is-held`);
    await expect(held).toHaveCount(1);
    const disc = await held.locator(".token").boundingBox();
    const [x, y] = [disc.x + disc.width / 2, disc.y + disc.height / 2];
    await page.evaluate(() => document.activeElement?.blur());
    await page.keyboard.press("Space");
    await expect(elements(page)).toHaveCount(0);
    // Another one may pass by at that very moment and be nearer: then one presses again.
    await expect(async () => {
      await page.keyboard.press("Escape");
      await page.mouse.click(x, y, { button: "right" });
      await expect(page.getByRole("menuitem", { name: "Release", exact: true })).toBeVisible({ timeout: 2_000 });
    }).toPass({ timeout: 60_000 });
  });
});

test("without a worker that may paint, the page paints itself", async ({ page }) => {
  await page.addInitScript(() => delete HTMLCanvasElement.prototype.transferControlToOffscreen);
  await openPage(page, "./#raft/leader-crash");
  const diagram = ".diagram-frame canvas:not(.diagram-heads)";
  const before = await painted(page, diagram);
  await goOn(page, 4);
  await expect.poll(() => painted(page, diagram)).not.toBe(before);
});

test("the panels follow the stage", async ({ page }) => {
  test.slow();
  await test.step("the inspector changes as a whole, not its links before its fields", async () => {
    await openPage(page, "./#raft/calm");
    await goOn(page, 3);
    // Right after a step it shows what it showed before, whoever acts now: a client's fields lead nowhere.
    const { seen, changed } = await page.evaluate(async () => {
      const inspector = () => document.querySelector(".fields").innerHTML;
      const step = () => document.querySelector(".tape").getAttribute("aria-valuenow");
      const [seen, changed] = [[], []];
      for (let run = 0; run < 40 && step() !== "0"; run += 1) {
        while (document.documentElement.dataset.activity !== "idle") await new Promise(requestAnimationFrame);
        const [before, from] = [inspector(), step()];
        // At the very moment when the page shows the other step.
        const moved = new Promise((resolve) => {
          new MutationObserver(resolve).observe(document.querySelector(".tape"), { attributeFilter: ["aria-valuenow"] });
        });
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "ArrowLeft", bubbles: true }));
        await moved;
        if (step() !== from) seen.push(step());
        if (inspector() !== before) changed.push(step());
      }
      return { seen, changed };
    });
    expect(seen.length).toBeGreaterThan(20);
    expect(changed).toEqual([]);
  });

  await test.step("while the needle is dragged the panels follow now and then, and show the last moment once it rests", async () => {
    await openRunAgain(page, "raft/calm");
    await goOn(page, 3);
    // A moment in every frame, for longer than the panels wait; the last one is none of those before.
    const changes = await page.evaluate(async () => {
      const changes = { tables: 0, side: 0 };
      const watches = Object.keys(changes).map((panel) => {
        const watch = new MutationObserver(() => (changes[panel] += 1));
        watch.observe(document.querySelector(`.tabs-${panel}`), { subtree: true, childList: true, characterData: true });
        return watch;
      });
      for (let frame = 0; frame < 180; frame += 1) {
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key: String(1 + (frame % 8)), bubbles: true }));
        await new Promise(requestAnimationFrame);
      }
      for (const watch of watches) watch.disconnect();
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "9", bubbles: true }));
      return changes;
    });
    // Logs and fields change less often than the stage, but they are not kept waiting for the end.
    expect(changes.tables).toBeGreaterThan(0);
    expect(changes.side).toBeGreaterThan(0);
    await expect(async () => {
      const [step, why] = await page.evaluate(() =>
        [".narration-step", ".why li.is-current .why-when"].map((selector) => document.querySelector(selector).textContent),
      );
      expect(why).toContain(`step ${step} `);
    }).toPass();
  });
});
