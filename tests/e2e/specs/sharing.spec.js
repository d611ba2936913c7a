// The link: what it says of itself, that it is copied, and that it is the very run; by pointer and by keyboard, in
// both languages.

import { openPasted, placeOf } from "../support/host-pages.js";
import { chooseItem, expect, goOn, openMenu, openPage, press, stepNow, test } from "../support/lamplight.js";

const words = {
  "en-GB": { share: "Share run", link: "Link", copy: "Copy link", copied: "Copied", length: /(\d+) characters/, crash: "Crash",
    mermaid: "Copy the sequence diagram", mermaidCopied: "Diagram copied.", file: "Open a scenario file …",
    none: "Cannot read the scenario file" },
  "zh-CN": { share: "分享", link: "链接", copy: "复制链接", copied: "已复制", length: /(\d+) 个字符/, crash: "崩溃",
    mermaid: "复制时序图", mermaidCopied: "已复制时序图。", file: "打开场景文件……", none: "无法读取此场景文件" },
};

const pasted = (page) => page.evaluate(() => navigator.clipboard.readText());

for (const [locale, say] of Object.entries(words)) {
  for (const by of ["pointer", "key"]) {
    test.describe(`${locale}, by ${by}`, () => {
      test.use({ locale, permissions: ["clipboard-read", "clipboard-write"] });

      test("a script file opens in its protocol's engine", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, "./#raft/calm");
  await page.getByRole("button", { name: "Share run", exact: true }).click();
  const buffer = Buffer.from("protocol paxos\r\nnodes 3\r\nn2 proposes tea\r\nexpect n3 learned tea\r\n");
  await page.locator("input[type=file]").setInputFiles({ name: "tea.lamp", mimeType: "text/plain", buffer });
  await expect.poll(() => stepNow(page)).toBe(3);
});

test("the link is copied, says how long it is, and opens the very run", { tag: "@journey" }, async ({ page, context }) => {
        await openPage(page, "./");
        await goOn(page, 4);
        await openMenu(page, "n2", by);
        await chooseItem(page, say.crash, by);
        await expect(page.locator("[data-key=n2]")).toHaveClass(/is-down/);
        const step = await stepNow(page);
        await press(page.getByRole("button", { name: say.share, exact: true }), by);
        const dialog = page.getByRole("dialog");
        await press(dialog.getByRole("button", { name: say.copy }), by);
        await expect(dialog.getByRole("button", { name: say.copied })).toBeVisible();
        const link = await pasted(page);
        expect(link).toBe(await dialog.getByRole("textbox", { name: say.link }).inputValue());
        const [, length] = (await dialog.innerText()).match(say.length);
        expect(Number(length)).toBe(link.length);
        const digest = (await dialog.innerText()).match(/[0-9a-f]{16}/)[0];
        await press(dialog.getByRole("button", { name: say.mermaid }), by);
        await expect(page.locator(".toasts")).toContainText(say.mermaidCopied);
        expect(await pasted(page)).toMatch(/^sequenceDiagram/);

        const copy = await context.newPage();
        await copy.goto(link);
        await expect.poll(() => stepNow(copy)).toBe(step);
        await expect(copy.locator("[data-key=n2]")).toHaveClass(/is-down/);
        await press(copy.getByRole("button", { name: say.share, exact: true }), by);
        await expect(copy.getByRole("dialog")).toContainText(digest);
      });

      test("a file that is no scenario is refused with what is wrong, and the run stays", async ({ page }) => {
        const chooses = page.waitForEvent("filechooser");
        await openPage(page, "./");
        await goOn(page, 2);
        const step = await stepNow(page);
        await press(page.getByRole("button", { name: say.share, exact: true }), by);
        const file = page.locator("input[type=file]");
        if (by === "key") await file.press("Space");
        else await page.getByText(say.file).click();
        const buffer = Buffer.from('{"format":1,"protocol":"raft","setup":{"nodes":"many"}}');
        await (await chooses).setFiles({ name: "broken.json", mimeType: "application/json", buffer });
        await expect(page.getByRole("alert")).toContainText(say.none);
        expect(await stepNow(page)).toBe(step);
      });
    });
  }
}

test("the dialog's embedding code works in another page, and names no host that only this computer reaches", async ({ page, context, site }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const dialog = page.getByRole("dialog");
  await openPage(page, "./#raft/leader-crash?step=40");
  await page.getByRole("button", { name: "Share run" }).click();
  await expect(dialog.getByLabel("Element", { exact: true })).toHaveValue(/^<lamplight-cluster link="#run=/);
  await expect(dialog.getByRole("button", { name: "Copy iframe" })).toHaveCount(0);
  await dialog.getByRole("button", { name: "Copy HTML" }).press("Enter");
  await expect(dialog).toContainText("Copied the figure");
  const pasted = await context.newPage();
  await openPasted(pasted, await page.evaluate(() => navigator.clipboard.readText()));
  expect(await placeOf(pasted.locator("lamplight-cluster"))).toMatchObject({ scenario: "raft/leader-crash", step: 40 });

  await test.step("a published site offers a frame", async () => {
    // The test's own server answers for this name.
    const published = "https://lamplight.example/";
    await context.route(`${published}**`, async (route) => route.fulfill({ response: await route.fetch({ url: route.request().url().replace(published, site.url) }) }));
    await openPage(page, `${published}#raft/calm`);
    await page.getByRole("button", { name: "Share run" }).click();
    await dialog.getByRole("button", { name: "Copy iframe" }).click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain(`<iframe src="${published}embed.html#run=`);
    await context.unrouteAll({ behavior: "ignoreErrors" });
  });
});
