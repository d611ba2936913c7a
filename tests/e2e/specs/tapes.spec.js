// The tape of an external program in the workbench. `tests/cli_lab.rs` tests the recording.

import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { addressWritten, expect, expectNoAxeViolations, openPage, stepBy, stepNow, test } from "../support/lamplight.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 } });

const readTape = () => JSON.parse(readFileSync(new URL("../../programs/format-1.tape.json", import.meta.url), "utf8"));
const share = (page) => page.getByRole("button", { name: /^Share/ }).click();

async function openTape(page, tape) {
  await openPage(page, "./#raft/calm");
  await share(page);
  await page.locator("dialog input[type=file]").first().setInputFiles({ name: "t.tape.json", mimeType: "application/json", buffer: Buffer.from(JSON.stringify(tape)) });
  await expect(page.locator(".lab-verdict")).toHaveText(`“Linearizability” is violated at step ${tape.cursor}.`);
}

test("a tape opens with its properties, steps, tells its story and survives a reload", { tag: "@lab" }, async ({ page }) => {
  const tape = readTape();
  tape.setup.options.tape.title = "<b>node.py</b>";
  await openTape(page, tape);
  await expect(page.locator(".lab-tape li small")).toHaveText(["held until then", "held until then", "undecided", "violated"]);
  await expect(page.locator(".lab-tape code")).toHaveText("<b>node.py</b>");
  await expectNoAxeViolations(page, "lamplight-lab");
  await stepBy(page, "ArrowLeft");
  expect(await stepNow(page)).toBeLessThan(tape.cursor);
  await addressWritten(page);
  await page.reload();
  await page.locator(".lab-tape").getByRole("button", { name: "Show the story" }).press("Enter");
  await expect(page.locator(".story-view")).toContainText("lww-kv");
  await page.goto("./#lab/echo");
  await expect(page.getByRole("button", { name: "Run checks" })).toBeEnabled();
});

test("a tape that is too large for a link is shared as a file", { tag: "@lab" }, async ({ page }) => {
  const tape = readTape();
  tape.setup.options.tape.types.push(randomBytes(200_000).toString("base64"));
  await openTape(page, tape);
  await share(page);
  await expect(page.locator("dialog")).toContainText("too large for a link");
  expect(new URL(page.url()).hash).toBe("");
});
