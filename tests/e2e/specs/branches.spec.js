// Branches: acting in the past keeps the old future; they can be switched, named, compared, deleted and restored, by
// pointer and by keyboard, in both languages.

import { LOADER, openMarkup } from "../support/host-pages.js";
import { addressWritten, chooseItem, expect, goOn, openMenu, openPage, press, stepBy, stepNow, test } from "../support/lamplight.js";

const words = {
  "en-GB": { crash: "Crash", branches: "2 branches", one: /^\d+ branches$/, show: "Show", name: /^Name of branch/, compare: "Compare",
    delete: "Delete", undo: "Undo", goThere: "Go to the divergence", same: /The branches share (\d+) steps/, dialog: "Branches",
    notice: "Created a new branch", role: /^n\d role$/, later: "the leader lives" },
  "zh-CN": { crash: "崩溃", branches: "2 条分支", one: /^\d+ 条分支$/, show: "显示", name: /^分支 \d 的名称/, compare: "对比",
    delete: "删除", undo: "撤销", goThere: "跳到分叉点", same: /前 (\d+) 步相同/, dialog: "分支",
    notice: "已创建新分支", role: /^n\d 角色$/, later: "领导者还活着" },
};

for (const [locale, say] of Object.entries(words)) {
  for (const by of ["pointer", "key"]) {
    test.describe(`${locale}, by ${by}`, () => {
      test.use({ locale, viewport: { width: 1280, height: 800 } });

      test("switched, named, compared, deleted and restored", { tag: "@journey" }, async ({ page }) => {
        await openPage(page, "./");
        await goOn(page, 6);
        const old = await stepNow(page);
        for (let back = 0; back < 3; back += 1) await stepBy(page, "ArrowLeft");
        expect(await stepNow(page)).toBe(old - 3);
        await openMenu(page, "n2", by);
        await chooseItem(page, say.crash, by);
        await expect(page.locator(".toasts")).toContainText(say.notice);
        await expect(page.locator("[data-key=n2]")).toHaveClass(/is-down/);

        // Named and switched.
        await press(page.getByRole("button", { name: say.branches }), by);
        const dialog = page.getByRole("dialog", { name: say.dialog });
        const first = dialog.getByRole("textbox", { name: say.name }).first();
        await first.fill(say.later);
        await first.press("Tab");
        await press(dialog.getByRole("button", { name: say.show, exact: true }), by);
        await expect(dialog.getByRole("button", { name: say.show, exact: true })).toHaveCount(1);
        await page.keyboard.press("Escape");
        await expect(page.locator("[data-key=n2]")).not.toHaveClass(/is-down/);

        // Compared: where they part, and what differs.
        await press(page.getByRole("button", { name: say.branches }), by);
        await press(dialog.getByRole("button", { name: say.compare }), by);
        const panel = page.locator(".compare");
        await expect(panel).toContainText(say.same);
        const [, common] = (await panel.innerText()).match(say.same);
        expect(Number(common)).toBe(old - 3);
        await expect(page.locator(".compare-pair figcaption strong").first()).toHaveText(say.later);
        // Its tab is in view, whatever opened it; and what tells most comes first: what the nodes are.
        await expect(page.getByRole("tab", { name: say.compare, exact: true })).toBeInViewport({ ratio: 0.99 });
        await expect(panel.locator(".differences th[scope=row]").first()).toHaveText(say.role);
        await press(panel.getByRole("button", { name: say.goThere }), by);
        await expect.poll(() => stepNow(page)).toBe(Number(common) + 1);

        // Deleted, and restored.
        await press(page.getByRole("button", { name: say.branches }), by);
        await press(dialog.getByRole("button", { name: say.delete }).last(), by);
        await page.keyboard.press("Escape");
        await expect(page.getByRole("button", { name: say.one })).toHaveCount(0);
        await press(page.locator(".toasts").getByRole("button", { name: say.undo }), by);
        await expect(page.getByRole("button", { name: say.branches })).toBeVisible();
      });
    });
  }
}

test("a branch on the scrubber is switched to by pressing it", async ({ page }) => {
  await openPage(page, "./");
  await goOn(page, 6);
  await stepBy(page, "ArrowLeft");
  await openMenu(page, "n2");
  await chooseItem(page, "Crash");
  await expect(page.locator("[data-key=n2]")).toHaveClass(/is-down/);
  await page.locator(".tape-branch text").click();
  await expect(page.locator("[data-key=n2]")).not.toHaveClass(/is-down/);
});

test("branches come from a figure, and survive a reload, another run and a new visit", async ({ page }) => {
  const expectBranches = async (names) => {
    await page.getByRole("button", { name: `${names.length} branches` }).click();
    await expect.poll(() => page.getByRole("textbox", { name: /^Name of branch/ }).evaluateAll((all) => all.map(({ value }) => value))).toEqual(names);
  };
  await openMarkup(page, `${LOADER}<lamplight-cluster scenario="raft/calm" start="30"></lamplight-cluster>`);
  await page.locator("lamplight-cluster").evaluate(async (figure) => {
    await figure.intervene({ crash: { node: 0 } });
    await figure.seek(20);
    await figure.intervene({ crash: { node: 1 } });
  });
  const link = page.getByRole("link", { name: "Open in Lamplight" });
  await link.focus();
  await expect(link).toHaveAttribute("href", /#run=/);
  await openPage(page, await link.getAttribute("href"));
  await expect(page.locator("[data-key=n2]")).toHaveClass(/is-down/);
  await expectBranches(["original run", "branch 2", "branch 3"]);
  await page.getByRole("textbox", { name: "Name of branch 2" }).fill("n1 is down");
  await page.getByRole("button", { name: "Show", exact: true }).last().click();
  await page.keyboard.press("Escape");
  await addressWritten(page);
  expect(page.url(), "a shared address has only the branch that is shown").not.toContain("branches");

  const names = ["original run", "n1 is down", "branch 3"];
  await page.reload();
  await expectBranches(names);
  await page.keyboard.press("Escape");
  await page.locator(".scenario select").selectOption("raft/minority");
  await expect(page.getByRole("button", { name: "3 branches" })).toHaveCount(0);
  await addressWritten(page);
  await page.goBack();
  await expectBranches(names);
  await page.goto("about:blank");
  await openPage(page, "./");
  await expectBranches(names);

  await test.step("a tour's own run has them too", async () => {
    await openPage(page, "./?tour=raft");
    await page.getByRole("button", { name: "Inspect", exact: true }).click();
    await openMenu(page, "n2");
    await chooseItem(page, "Crash");
    await addressWritten(page);
    await page.reload();
    await page.getByRole("button", { name: "Inspect", exact: true }).click();
    await expectBranches(["original run", "branch 2"]);
  });
});
