// Addresses as they arrive from a sentence, a mail or a site generator.

import { deflateRawSync } from "node:zlib";
import { serve } from "../../../src/tools/site/serve.mjs";
import { placeOf } from "../support/host-pages.js";
import { addressWritten, expect, folder, openPage, stepBy, stepNow, test } from "../support/lamplight.js";

const SCRIPT = '# Mine.\nprotocol raft\nsay "It opens."';
const PACKED = deflateRawSync(SCRIPT).toString("base64url");

test("links survive final punctuation and percent-encoding", async ({ page }) => {
  await page.goto(`./editor.html#script2%3D${PACKED}).`);
  await expect(page.getByRole("textbox", { name: "Script" })).toHaveText(SCRIPT.replaceAll("\n", ""));

  await openPage(page, "./#raft/leader-crash?step%3D40。");
  expect(await stepNow(page)).toBe(40);
  await stepBy(page, "ArrowRight");
  await addressWritten(page);
  await page.goto(`./embed.html${new URL(page.url()).hash.replace("=", "%3D")}.`);
  expect(await placeOf(page.locator("lamplight-cluster"))).toMatchObject({ scenario: "raft/leader-crash", step: 41 });

  await openPage(page, "./#raft/minority.");
  await expect(page.locator(".scenario select")).toHaveValue("raft/minority");
  await openPage(page, "./?tour=raft).");
  await expect(page.locator(".tour-place")).toContainText("1 of");
});

test("the URL follows the reader although its path begins with two slashes", async ({ page }) => {
  const site = await serve({ folder });
  try {
    await page.goto(`${site.url}/editor.html#script2=${PACKED}`);
    const before = page.url();
    await page.getByRole("textbox", { name: "Script" }).pressSequentially("# ");
    await expect(page).toHaveURL(({ href, pathname, hash }) => href !== before && pathname === "//editor.html" && hash.startsWith("#script2="));

    await openPage(page, `${site.url}/index.html?tour=raft`);
    await page.locator(".tour-next").click();
    await expect(page).toHaveURL(/\d\/\/index\.html\?tour=raft&.*stop=2/);
  } finally {
    await site.close();
  }
});
