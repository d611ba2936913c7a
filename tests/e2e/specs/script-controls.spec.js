// A script's controls, outcomes and histogram, in a figure and in a lesson.

import { readFileSync } from "node:fs";
import { button, dragSlider } from "../support/figure.js";
import { LOADER, openMarkup, placeOf } from "../support/host-pages.js";
import { expect, expectNoAxeViolations, openPage, test } from "../support/lamplight.js";
import { smallTargets } from "../support/targets.js";

const SCRIPT = `protocol raft
format 2
nodes 3
control switches reached "n1 reaches"
zh "n1 可达"
option "n2"
option "n3"
control slider patience "The client waits" = 2
option "1 ms" = 1ms
option "40 ms" = 40ms
control choice fault "n3"
option "runs" =
option "crashes" = crash n3
control word value "Value" = hello
show log commands
fire election timer of n1
wait until every node.commit_index = 1
say "n1 leads."
{fault}
drop any from n1
allow any from n1 to c1 {reached}
c1 put x {value}
wait {patience}
outcome good "Committed" c1 was answered
zh "已提交"
say "{cluster.leader} has committed {value}."
zh "{cluster.leader} 已提交 {value}。"
outcome bad "No answer"
say "No majority has the entry."`;

const caption = (page) => page.locator(".captions > :last-child");

async function open(page, attributes = "") {
  await openMarkup(page, `${LOADER}<lamplight-cluster ${attributes}><script type="text/lamplight">${SCRIPT}</script></lamplight-cluster>`);
  await placeOf(page.locator("lamplight-cluster"));
}

test.use({ hasTouch: true, startsInInspect: false });

test("each kind of control runs the script again, and the figure shows the outcome", { tag: "@journey" }, async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 900 });
  await open(page);
  await expect(caption(page)).toHaveText("n1 leads.");
  const box = await page.locator(".choices").boundingBox();
  await page.getByRole("checkbox", { name: "n3" }).tap();
  await expect(caption(page)).toHaveText("Committed: n1 has committed hello.");
  await dragSlider(page.getByRole("slider", { name: "The client waits" }), 0, "touch");
  await expect(caption(page)).toHaveText("No answer: No majority has the entry.");
  await page.getByRole("slider", { name: "The client waits" }).press("End");
  await page.getByRole("textbox", { name: "Value" }).fill("猫");
  await button(page, "Send").tap();
  // A command plays before its outcome shows.
  await expect(caption(page)).toHaveClass(/is-ahead/);
  await expect(caption(page)).toHaveText("Committed: n1 has committed 猫.");
  await expect(page.locator(".stage text", { hasText: "x=猫" }).first()).toBeVisible();
  await page.getByRole("radio", { name: "runs" }).press("ArrowRight");
  await expect(caption(page)).toHaveText(/^No answer/);
  expect(await page.locator(".choices").boundingBox()).toEqual(box);
  expect(await smallTargets(page.locator(".choices"))).toEqual([]);
  await expectNoAxeViolations(page, "lamplight-cluster");
});

test("a value that is no word is refused at its field, and changes nothing", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, 'lang="zh"');
  await page.getByRole("group", { name: "n1 可达" }).getByRole("checkbox", { name: "n2" }).press("Space");
  const field = page.getByRole("textbox", { name: "Value" });
  for (const text of ["", "a b", '"', "{fault}"]) {
    await field.fill(text);
    await field.press("Enter");
    await expect(field).toHaveJSProperty("validationMessage", text === "{fault}" ? "这个例子不能使用“{fault}”。" : "请输入一个不带引号的短词。");
    await expect(field).toHaveValue(text);
    await expect(caption(page)).toHaveText("已提交：n1 已提交 hello。");
  }
  await field.fill("<b>x</b>");
  await field.press("Enter");
  await expect(caption(page)).toHaveText("已提交：n1 已提交 <b>x</b>。");
});

test("the workbench opens the run of the reader's setting, with its captions", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, `site="${site.url}"`);
  await page.getByRole("checkbox", { name: "n2" }).tap();
  await expect(caption(page)).toHaveText(/^Committed/);
  await openPage(page, `./#${await page.locator("lamplight-cluster").evaluate(async (one) => (await one.ready()).cluster.address())}`);
  await expect(page.getByText("n1 has committed hello.").first()).toBeVisible();
});

test("the election histogram has the command line's counts, follows its slider, and plays a bar's run", { tag: "@journey" }, async ({ page }) => {
  const wanted = JSON.parse(readFileSync(new URL("../../fixtures/election-histogram.json", import.meta.url), "utf8"));
  await page.setViewportSize({ width: 375, height: 667 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, "./learn/raft/1-an-election.html");
  await page.locator("[data-scenario='timeouts.lamp']").evaluate(({ id }) => (location.hash = id));
  const bars = page.locator(".bars button");
  const counts = () => bars.evaluateAll((all) => Object.fromEntries(all.filter((bar) => !bar.disabled).map((bar) => [bar.firstChild.textContent, Number(bar.lastChild.textContent)])));
  await expect.poll(counts, { timeout: 60_000 }).toEqual(wanted);
  await expectNoAxeViolations(page);
  await bars.nth(2).press("Enter");
  await expect(page.locator(".main .stage")).toBeVisible();
  await expect.poll(() => page.locator(".main").evaluate(async (one) => (await one.ready()).cluster.holds("leader.term = 3"))).toBe(true);
  await expect(button(page, "Back to the chart")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(bars.nth(2)).toBeFocused();
  await page.locator(".choices [type=range]").press("End");
  await expect.poll(async () => (await counts())[1], { timeout: 60_000 }).toBeGreaterThanOrEqual(180);
  await expect(page.locator(".chart")).toHaveAttribute("aria-busy", "false");
});
