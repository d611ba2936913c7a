// The space-time diagram: zoom, scroll, follow, choose, find; by pointer and by keyboard, in both languages. It is a
// canvas, so what changes is seen in what is painted; the range in its head says the same in words.

import { expect, goOn, openMenu, chooseItem, openPage, openRunAgain, painted, stepNow, test } from "../support/lamplight.js";

const words = {
  "en-GB": { wider: "Zoom out", closer: "Zoom in", follow: "Follow the cursor", next: "Next match",
    previous: "Previous match", find: "Find a step", crash: "Crash", looked: "crashes", cutOff: "Isolate from other nodes",
    share: "Share run", stretch: /Only the range shown in the space-time diagram/, element: "Element", preview: "Preview",
    hide: "Hide heartbeats", trace: "Trace a request", earlier: "Earlier request", answered: "response after" },
  "zh-CN": { wider: "缩小", closer: "放大", follow: "跟随当前步骤", next: "下一个匹配的步骤",
    previous: "上一个匹配的步骤", find: "查找步骤", crash: "崩溃", looked: "崩溃", cutOff: "与其他节点隔离",
    share: "分享", stretch: /只取时空图中显示的部分/, element: "元素", preview: "预览",
    hide: "隐藏心跳", trace: "追踪请求", earlier: "上一个请求", answered: "后收到响应" },
};

const canvas = ".diagram-frame canvas:not(.diagram-heads)";
const range = (page) => page.locator(".diagram .panel-note");

/** From when to when the window reaches, in µs. */
async function span(page) {
  const [from, to] = (await range(page).innerText()).split("–").map((part) => part.trim());
  const unit = to.split(" ")[1];
  const scale = { "µs": 1, ms: 1e3, s: 1e6 };
  const us = (text) => parseFloat(text) * scale[text.split(" ")[1] ?? unit];
  return [us(from), us(to)];
}
// Idle time is folded, so a window of twice the size need not hold twice the time.
const length = async (page) => {
  const [from, to] = await span(page);
  return to - from;
};

for (const [locale, say] of Object.entries(words)) {
  test.describe(locale, () => {
    test.use({ locale, viewport: { width: 1280, height: 800 } });

    test("the diagram zooms and scrolls", async ({ page }) => {
      await test.step("by pointer: buttons and wheel zoom, dragging scrolls, and the button follows again", async () => {
        await openPage(page, "./#raft/leader-crash");
        await goOn(page, 6);
        const before = await length(page);
        await page.getByRole("button", { name: say.wider }).click();
        await expect.poll(() => length(page)).toBeGreaterThan(before);
        await page.getByRole("button", { name: say.closer }).click();
        await expect.poll(() => length(page)).toBe(before);
        await page.getByRole("button", { name: say.closer }).click();
        await expect.poll(() => length(page)).toBeLessThan(before);

        const box = await page.locator(canvas).boundingBox();
        const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
        await page.mouse.move(x, y);
        const [from] = await span(page);
        await page.mouse.wheel(0, -300);
        await expect.poll(async () => (await span(page))[0]).toBeLessThan(from);
        await page.keyboard.down("Shift");
        const close = await length(page);
        await page.mouse.wheel(0, 240);
        await page.keyboard.up("Shift");
        await expect.poll(() => length(page)).toBeGreaterThan(close);

        const [dragged] = await span(page);
        await page.mouse.down();
        await page.mouse.move(x, y + 120, { steps: 5 });
        await page.mouse.up();
        await expect.poll(async () => (await span(page))[0]).toBeLessThan(dragged);
        await page.getByRole("button", { name: say.follow }).click();
        await expect.poll(async () => (await span(page))[0]).toBeGreaterThan(dragged - 1);
      });

      await test.step("by keyboard: plus, minus and arrow keys on the diagram", async () => {
        await openRunAgain(page, "raft/leader-crash");
        await goOn(page, 6);
        await page.locator(".diagram-frame").focus();
        const step = await stepNow(page);
        const before = await length(page);
        await page.keyboard.press("-");
        await expect.poll(() => length(page)).toBeGreaterThan(before);
        await page.keyboard.press("+");
        await expect.poll(() => length(page)).toBe(before);
        await page.keyboard.press("+");
        await expect.poll(() => length(page)).toBeLessThan(before);
        const [from] = await span(page);
        await page.keyboard.press("PageUp");
        await expect.poll(async () => (await span(page))[0]).toBeLessThan(from);
        const [up] = await span(page);
        await page.keyboard.press("ArrowDown");
        await expect.poll(async () => (await span(page))[0]).toBeGreaterThan(up);
        expect(await stepNow(page), "the cursor stays").toBe(step);
      });
    });

    test("a press on an event goes there, and what led to it is painted", { tag: "@journey" }, async ({ page }) => {
      await openPage(page, "./#raft/leader-crash");
      await goOn(page, 5);
      const step = await stepNow(page);
      const box = await page.locator(canvas).boundingBox();
      // Somewhere above the cursor there are messages: look for one as a reader would.
      let there = step;
      for (let y = box.height * 0.6; y > 40 && there === step; y -= 14) {
        for (let x = 40; x < box.width - 50 && there === step; x += 24) {
          await page.mouse.click(box.x + x, box.y + y);
          there = await stepNow(page);
        }
      }
      expect(there).toBeLessThan(step);
      await expect(page.locator(".stage [aria-selected=true]")).toHaveCount(1);
      await expect(page.locator(".why li").first()).toBeVisible();
      // Another step has another past and future.
      const cone = await painted(page, canvas);
      await page.evaluate(() => document.activeElement?.blur());
      await page.keyboard.press("ArrowLeft");
      await expect.poll(() => painted(page, canvas)).not.toBe(cone);
    });

    test("steps are found, and a range is shared", async ({ page, context }) => {
      await test.step("by pointer: what is looked for is found in both directions", async () => {
        await openPage(page, "./#raft/leader-crash");
        await page.getByRole("searchbox", { name: say.find }).fill(say.looked);
        await page.getByRole("button", { name: say.next }).click();
        await expect(page.locator(".narration p")).toContainText(say.looked);
        const found = await stepNow(page);
        await page.keyboard.press("Escape");
        await goOn(page, 2);
        expect(await stepNow(page)).toBeGreaterThan(found);
        await page.getByRole("button", { name: say.previous }).click();
        await expect.poll(() => stepNow(page)).toBe(found);
      });

      await test.step("a stretch that is marked in it becomes where a figure for other pages begins and ends", async () => {
        await openRunAgain(page, "raft/leader-crash");
        await goOn(page, 4);
        const before = await length(page);
        const box = await page.locator(canvas).boundingBox();
        const x = box.x + box.width / 2;
        // The range must hold several steps. They are just above the cursor, which is about 70% of the way down.
        await page.keyboard.down("Shift");
        await page.mouse.move(x, box.y + box.height * 0.45);
        await page.mouse.down();
        await page.mouse.move(x, box.y + box.height * 0.8, { steps: 4 });
        await page.mouse.up();
        await page.keyboard.up("Shift");
        await expect.poll(async () => (await length(page)) / before).toBeLessThan(0.5);
        await page.getByRole("button", { name: say.share, exact: true }).click();
        const stretch = page.getByRole("checkbox", { name: say.stretch });
        const [, start, end] = (await page.getByText(say.stretch).innerText()).match(/(\d+)\D+(\d+)/);
        expect(Number(start)).toBeLessThan(Number(end));
        const element = page.getByRole("textbox", { name: say.element });
        await expect(element).not.toHaveValue(/start=/);
        await stretch.check();
        await expect(element).toHaveValue(new RegExp(` start="${start}" end="${end}"`));
        const opened = context.waitForEvent("page");
        await page.getByRole("link", { name: say.preview }).click();
        const figure = (await opened).locator("lamplight-cluster");
        const [first, last] = await figure.evaluate(async (one) => {
          await one.ready();
          return [one.state().place.step, await one.step(1_000)];
        });
        expect([first, last]).toEqual([Number(start), Number(end)]);
      });
    });

    test("a crash and a cut are painted on the lanes", async ({ page }) => {
      await openPage(page, "./");
      await goOn(page, 3);
      for (const [node, item] of [["n2", say.crash], ["n4", say.cutOff]]) {
        const before = await painted(page, canvas);
        await openMenu(page, node);
        await chooseItem(page, item);
        await page.keyboard.press("ArrowRight");
        await expect.poll(() => painted(page, canvas)).not.toBe(before);
      }
    });

    test("heartbeats are hidden, and requests are traced by keyboard", async ({ page }) => {
      await openPage(page, "./#raft/calm?step=300");
      const before = await length(page);
      const hide = page.getByRole("button", { name: say.hide });
      await hide.click();
      await expect(hide).toHaveAttribute("aria-pressed", "true");
      await expect.poll(() => length(page), "the time of the heartbeats is folded").toBeGreaterThan(before);

      const status = page.locator(".diagram-filters [aria-live]");
      await page.getByRole("button", { name: say.trace }).press("Enter");
      await expect(status).toContainText("c1");
      const [latest, [from]] = [await status.innerText(), await span(page)];
      await page.getByRole("button", { name: say.earlier }).press("Enter");
      await expect(status).not.toHaveText(latest);
      await expect(status).toContainText(say.answered);
      await expect.poll(async () => (await span(page))[0]).toBeLessThan(from);
      expect(await stepNow(page), "the cursor stays").toBe(300);
    });
  });
}
