// The pages of `make serve` while it is still building: first a real site with only Raft, and then the site under test.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { LiveSite } from "../../../src/tools/site/live/site.mjs";
import { expect, expectNoAxeViolations, folder, openPage, stepBy, test as base } from "../support/lamplight.js";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const LATER = ["paxos", "commit", "hashing"];

const test = base.extend({
  raftSite: [
    // eslint-disable-next-line no-empty-pattern -- Playwright requires the pattern.
    async ({}, use) => {
      // The site's scripts name files from the root. This fixture gives these tests a worker of their own.
      process.chdir(ROOT);
      const kind = readFileSync(`target/${basename(folder)}.inputs`, "utf8").trim().split(" ").at(-1);
      const profile = kind === "release" ? "web" : kind;
      const out = mkdtempSync("target/raft-site-");
      execFileSync(process.execPath, ["src/tools/site/build-site.mjs", "--profile", profile, "--workbench", `target/workbench/${profile}`, "--out", out, "raft"]);
      await use(out);
      rmSync(out, { recursive: true });
    },
    { scope: "worker", timeout: 300_000 },
  ],
  live: async ({ raftSite, context }, use, info) => {
    const site = new LiveSite(info.outputPath("served"));
    const wanted = [];
    site.publish(raftSite, { built: ["raft"], pending: LATER, isFinal: false });
    const { url, close } = await site.listen({ base: "/sub-path/" }, (family) => wanted.push(family));
    const finish = (isEdit) => site.publish(folder, { built: ["raft", ...LATER], pending: [], isFinal: false }, isEdit);
    await use({ site, url, wanted, finish });
    for (const page of context.pages()) await page.close();
    await close();
    rmSync(info.outputPath("served"), { recursive: true });
  },
});

test.describe.configure({ mode: "default" });

const notice = (page) => page.locator(".build-notice");

test("Raft plays, and a protocol that is being built says so and then opens with its checker", async ({ page, live, raftSite }) => {
  expect(readdirSync(raftSite).filter((name) => ["offline.js", "partial.json"].includes(name))).toEqual(["partial.json"]);
  await openPage(page, `${live.url}#raft/calm`);
  await stepBy(page, "ArrowRight");
  await page.locator(".protocol-picker select").selectOption("zab");
  await expect(notice(page)).toContainText("“zab” is not part of this build");
  await page.locator(".protocol-picker select").selectOption("two-phase-commit");
  await expect(notice(page)).toContainText("“two-phase-commit” is still being built");
  await expectNoAxeViolations(page, ".build-notice");
  await expect.poll(() => live.wanted).toContain("commit");
  live.finish();
  await expect(page.locator(".scenario select")).toHaveValue("two-phase-commit/commit");
  await expect(notice(page)).toBeEmpty();
  await page.getByRole("tab", { name: "Properties" }).click();
  await expect(page.locator(".analysis-property").first()).toBeVisible();
});

test("a link, a lesson, a figure and the first page fill in by themselves", async ({ context, live }) => {
  const [name] = readdirSync(join(folder, "learn/paxos")).filter((name) => name.endsWith(".zh.html"));
  // The element asks for its poster, which is built with the engine. Any other missing file fails the test.
  await context.route("**/embed/posters/paxos/calm.*", (route) => route.fulfill({ status: 204 }));
  const pages = [];
  for (const path of ["#paxos/survivor", `learn/paxos/${name}`, "embed.html#scenario=paxos/calm", "welcome.html", "learn/"]) {
    pages.push(await context.newPage());
    await pages.at(-1).goto(live.url + path);
  }
  const [link, lesson, frame, welcome, index] = pages;
  const card = welcome.locator('.systems a[href="./?tour=paxos/one-proposer"]');
  for (const page of [link, frame]) await expect(notice(page)).toContainText("“paxos” is still being built");
  await expect(notice(lesson)).toContainText("仍在构建");
  const course = index.locator("#paxos");
  for (const entry of [card, course]) await expect(entry).toContainText("Not built yet");
  live.finish();
  await expect(link.locator(".scenario select")).toHaveValue("paxos/survivor");
  for (const page of [lesson, frame]) await expect(page.locator("lamplight-cluster .party").first()).toBeVisible();
  await expect(card.locator("img")).toBeAttached();
  await expect(course).not.toContainText("Not built yet");
});

test("a failed build's output is shown as text, and the next edit reloads the page", async ({ page, live }) => {
  await openPage(page, `${live.url}#raft/calm`);
  live.site.status.error = "error: expected `Vec<u8>`";
  await expect(notice(page).locator("pre")).toHaveText("error: expected `Vec<u8>`");
  const reloaded = page.waitForEvent("load");
  live.finish(true);
  await reloaded;
  await expect(page.locator(".scenario select")).toHaveValue("raft/calm");
  await expect(notice(page)).toBeEmpty();
});
