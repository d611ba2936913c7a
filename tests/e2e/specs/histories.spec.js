// Imported histories: opening one, its verdict, and the timeline.

import { readFileSync } from "node:fs";
import { drop } from "../support/drop.js";
import { expect, expectNoAxeViolations, goOn, openPage, stepNow, test } from "../support/lamplight.js";
import { touchDrag } from "../support/touch.js";

const sample = (name) => readFileSync(new URL(`../../../src/tools/history/samples/${name}`, import.meta.url), "utf8");
const upload = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
const verdict = (page) => page.locator(".history-verdict");
const detail = (page) => page.locator(".history-detail");

test("a dropped history is explained and drawn, and the run stays", async ({ page }) => {
  const requests = [];
  page.on("request", (request) => requests.push(request.url()));
  await openPage(page);
  await goOn(page, 1);
  const step = await stepNow(page);
  expect(requests.filter((url) => url.includes("/history-"))).toEqual([]);

  await drop(page, "jepsen.log", sample("jepsen.log"));
  await expect(verdict(page)).toContainText("B changed 1 to 2 and completed before C began");
  const [a, b, c] = await page.locator(".history-track rect").evaluateAll((bars) => bars.map((bar) => bar.getBoundingClientRect().toJSON()));
  expect([a.right < b.left, b.right < c.left]).toEqual([true, true]);
  await expect(page.locator(".history-plot .history-fault")).toHaveText("start-partition");
  await expect(detail(page)).toContainText("read → 1 · key 1 · ok · lines 17–19");
  await page.locator(".history-lanes text").first().click();
  await expect(detail(page)).toContainText("write 1");
  await expectNoAxeViolations(page, "dialog");
  const click = (name) => page.getByRole("dialog").getByRole("button", { name }).click();
  await click("Go to the contradiction");
  await expect(detail(page)).toContainText("read → 1");
  await click(/^B · /);
  await expect(detail(page)).toContainText("cas");
  await click("Next fault");
  await expect(detail(page)).toContainText("Fault: start-partition");
  await page.getByRole("dialog").getByRole("combobox", { name: "Key" }).selectOption({ label: "2" });
  await expect(detail(page)).toContainText("key 2");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toHaveCount(0);
  expect(await stepNow(page)).toBe(step);

  await drop(page, "history.json", sample("history.ndjson"));
  await expect(detail(page)).toContainText("lines 8–10");
  await drop(page, "history.json", '{"format":1,"protocol":"raft","setup":{"nodes":7}}');
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await expect(page.locator("[data-key=n7]")).toBeVisible();
});

test("the keyboard opens a history, and options and errors apply to it", async ({ page }) => {
  // Playwright starts to intercept the chooser asynchronously, and a key press could overtake that.
  const chooser = page.waitForEvent("filechooser");
  await openPage(page);
  await page.keyboard.press("a");
  await expect(page.getByRole("tab", { name: "Find a counterexample" })).toBeFocused();
  await page.getByRole("button", { name: "Check a Jepsen history" }).press("Enter");
  await expect(verdict(page)).toContainText("Choose or drop");
  await page.keyboard.press("Tab");
  await expect(page.locator(".history input[type=file]")).toBeFocused();
  // Dismissing the chooser leaves the dialog open.
  await page.locator(".history input[type=file]").dispatchEvent("cancel");
  await page.keyboard.press("Space");
  await (await chooser).setFiles(upload("a.txt", '0 :invoke :read nil\n0 :ok :read "<b>"\n0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1'));
  await expect(verdict(page)).toContainText('A read "<b>", but nothing could have stored');
  await page.locator(".history summary").press("Enter");
  await page.getByLabel("Initial value").fill('"<b>"');
  await page.keyboard.press("Enter");
  await expect(verdict(page).getByRole("heading")).toHaveText("Linearizable");

  await drop(page, "b.txt", sample("history.txt").replace(":ok", ":okay"));
  await expect(verdict(page)).toContainText("No verdictLine 2:");
  await expect(page.locator(".history-plot")).toHaveCount(0);
  await expectNoAxeViolations(page, "dialog");
});

test("a dependency cycle has a reason for each edge, and a weaker model allows it", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openPage(page);
  await drop(page, "history.edn", sample("list-append.edn"));
  await expect(verdict(page).getByRole("heading")).toHaveText("Anomalies found: G-single");
  await expect(page.locator(".anomaly-edge")).toContainText(["T1 → T2 (wr)", "T2 → T3 (ww)", "T3 → T1 (rw): T3 read key :x and did not see 2"]);
  await expect(page.locator(".anomaly")).toBeInViewport({ ratio: 1 });
  await page.getByRole("button", { name: "process 1 · lines 5–8" }).click();
  await expect(detail(page)).toContainText("append :y 2");
  await expectNoAxeViolations(page, "dialog");
  await page.locator(".history summary").click();
  await page.getByLabel("Isolation").selectOption("read-committed");
  await expect(verdict(page).getByRole("heading")).toHaveText("No anomalies found");
  await expect(page.locator(".anomaly")).toHaveCount(0);
});

test("transactions, sets and counters are checked", async ({ page }) => {
  await test.step("each of several anomalies can be shown", async () => {
    const events = [["invoke", ":append :z 1"], ["fail", ":append :z 1"], ["invoke", ":r :z nil"], ["ok", ":r :z [1]"]];
    await openPage(page);
    await drop(page, "history.edn", sample("list-append.edn") + events.map(([type, step]) => `{:process 5, :type :${type}, :f :txn, :value [[${step}]]}\n`).join(""));
    for (const [name, transactions, edges] of [["G-single", 3, 3], ["G1a", 2, 0]]) {
      await page.getByRole("button", { name }).click();
      await expect(page.locator(".history [aria-pressed=true]")).toHaveText(name);
      await expect(page.locator(".anomaly-transaction")).toHaveCount(transactions);
      await expect(page.locator(".anomaly-edge")).toHaveCount(edges);
    }
    await expect(page.locator(".anomaly")).toContainText("process 5 · failed");
    await expect(detail(page)).toContainText("r :z → [1]");
  });

  await test.step("a set and a counter cite their wrong reads, and another model is refused", async () => {
    await drop(page, "set.txt", sample("set.txt"));
    await expect(verdict(page)).toContainText("The final read B lacks 2");
    await expect(page.locator(".history-contradiction li")).toHaveCount(2);
    await drop(page, "counter.ndjson", sample("counter.ndjson"));
    await expect(verdict(page)).toContainText("only 2 to 5");
    await page.locator(".history summary").click();
    await page.getByRole("dialog").getByLabel("Model").selectOption("list-append");
    await expect(verdict(page)).toContainText(/No verdict.*counter/);
  });
});

test("a long check can be canceled, and its timeline stays", async ({ page }) => {
  await openPage(page);
  const events = [":invoke :write", ":ok :write", ":invoke :read", ":ok :read"];
  await drop(page, "hard.txt", events.flatMap((event) => Array.from({ length: 64 }, (_, at) => `${at} ${event} ${at}\n`)).join(""));
  await expect(verdict(page)).toContainText("Checking…");
  await page.getByRole("button", { name: "Cancel" }).click();
  await expect(verdict(page)).toBeFocused();
  await expect.poll(() => page.workers().filter((worker) => worker.url().includes("history-worker")).length).toBe(0);
  await page.getByRole("application").press("End");
  await expect(detail(page)).toContainText("read → 63");
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(verdict(page)).toContainText("Checking…");
});

test("100,000 operations can be navigated", async ({ page }) => {
  test.slow();
  await openPage(page);
  const lines = [];
  for (let at = 0; at < 50_000; at += 1) {
    if (at % 5_000 === 0) lines.push(`:nemesis :info :${at % 10_000 ? "stop" : "start"} nil`);
    lines.push(`0 :invoke :write ${at}`, "1 :invoke :read nil", `0 :ok :write ${at}`, `1 :ok :read ${at === 42_000 ? 7 : at}`);
  }
  await drop(page, "long.txt", lines.join("\n"));
  await expect(verdict(page)).toContainText("100000 operations", { timeout: 90_000 });
  await expect(page.locator(".history-lanes .is-wrong text")).toHaveText("C · 1: read → 7");
  for (const key of ["-", "-", "-", "End", "ArrowLeft"]) await page.getByRole("application").press(key);
  await expect(detail(page)).toContainText("write 49999");
  expect(await page.locator(".history *").count()).toBeLessThan(1500);
  await page.getByRole("button", { name: "Previous fault" }).click();
  await expect(detail(page)).toHaveText("Fault: start · lines 160009–180010");
  await page.getByRole("textbox", { name: "Line" }).fill("402");
  await page.getByRole("button", { name: "Go", exact: true }).click();
  await expect(detail(page)).toContainText("write 100 ");
});

test.describe("with a touch screen", () => {
  test.use({ hasTouch: true, viewport: { width: 375, height: 667 } });

  test("the timeline is dragged by mouse and by finger, and each option changes the check", async ({ page }) => {
    await openPage(page);
    const writes = Array.from({ length: 200 }, (_, at) => `0 :invoke :write ${at}\n0 :ok :write ${at}\n`).join("");
    await drop(page, "a.txt", `${writes}1 :invoke :read nil\n1 :ok :read 199\n1 :invoke :cas [199 1]\n1 :fail :cas [199 1]\n1 :invoke :read nil\n1 :ok :read nil\n`);
    const [dialog, heading] = [page.getByRole("dialog"), verdict(page).getByRole("heading")];
    await expect(heading).toContainText("Not linearizable");
    await dialog.getByText("Options", { exact: true }).click();
    await dialog.getByLabel("Ignore reads of nil").click();
    await expect(heading).toHaveText("Linearizable");
    await dialog.getByLabel("A failed cas saw another value").click();
    await expect(heading).toContainText("Not linearizable");

    const slider = dialog.getByRole("slider");
    const position = async () => Number(await slider.inputValue());
    const mouseDrag = async (_, from, to) => {
      await page.mouse.move(from.x, from.y);
      await page.mouse.down();
      await page.mouse.move(to.x, to.y, { steps: 4 });
      await page.mouse.up();
    };
    /** Drags across an element between two fractions of its width, and expects the view to move to earlier operations. */
    const dragBack = async (drag, element, from, to) => {
      await element.scrollIntoViewIfNeeded();
      const [before, { x, y, width }] = [await position(), await element.boundingBox()];
      await drag(page, { x: x + width * from, y: y + 12 }, { x: x + width * to, y: y + 12 });
      await expect.poll(position).toBeLessThan(before);
    };
    await dragBack(mouseDrag, slider, 0.98, 0.7);
    await dragBack(touchDrag, slider, 0.7, 0.5);
    for (const drag of [mouseDrag, touchDrag]) await dragBack(drag, page.locator(".history-lanes"), 0.2, 0.8);
    const dragged = await position();
    await page.mouse.wheel(200, 0);
    await expect.poll(position).toBeGreaterThan(dragged);

    const bars = () => page.locator(".history-lanes rect").count();
    const few = await bars();
    await dialog.getByRole("button", { name: "Zoom out" }).click();
    const many = await bars();
    expect(many).toBeGreaterThan(few);
    await dialog.getByRole("button", { name: "Zoom in" }).click();
    expect(await bars()).toBeLessThan(many);

    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), dialog.getByText("Choose a history …").click()]);
    await chooser.setFiles(upload("b.txt", "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 1"));
    await expect(heading).toHaveText("Linearizable");
  });
});

test.describe("in Chinese, on a dark phone", () => {
  test.use({ locale: "zh-CN", colorScheme: "dark", viewport: { width: 375, height: 700 }, startsInInspect: false });

  for (const [kind, name, headline] of [["registers", "查看示例", "不满足线性一致性：键 1"], ["transactions", "查看事务示例", "发现异常：G-single"]]) {
    test(`the menu leads to an example of ${kind} that fits`, async ({ page }) => {
      await openPage(page);
      await page.locator(".top-bar .more").click();
      await page.getByRole("menuitem", { name: "检查 Jepsen 历史记录" }).click();
      await page.getByRole("button", { name }).click();
      await expect(verdict(page)).toContainText(headline);
      expect(await page.getByRole("dialog").evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth)).toBe(0);
      await expectNoAxeViolations(page, "dialog");
    });
  }
});
