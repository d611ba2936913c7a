// Tour URLs of release 0.4.0, which have no revision, on a site whose tours have the same or a later one.

import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { revisionAttributes } from "../../../src/tools/site/tour-revisions.mjs";
import { addressWritten, expect, folder, openPage, test } from "../support/lamplight.js";

test.use({ startsInInspect: false, viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });

const FORKS = readFileSync(new URL("../../compat/stored/09c41c5b/tour-forks.tsv", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split("\t"));

/** Serves the site as if every tour had gone through these changes since 0.4.0. */
const revise = (page, changes) =>
  page.route(/\/\?tour=/, async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(/ data-revision="\d+"(?: data-(?:stop|whatif)-\d+="[\d ]*")*/g, revisionAttributes(changes));
    await route.fulfill({ response, body });
  });

/** A link's run as a scenario file, which has the setup, every intervention and the step in any link version. */
async function runOf(url) {
  const { Cluster } = await import(pathToFileURL(`${folder}/embed/cluster.js`).href);
  const cluster = await Cluster.open({ link: new URL(url, "http://localhost").hash.replace(/\.script1\..*/, "") });
  const file = await cluster.file();
  cluster.close();
  return file;
}

for (const [tour, address] of FORKS) {
  test(`a fork of the ${tour} tour opens whole, and never under a later revision's captions`, async ({ page }) => {
    await openPage(page, `./${address}`);
    await addressWritten(page);
    expect(await runOf(page.url())).toBe(await runOf(address));
    await expect(page.locator(".failure, .notices")).toHaveCount(0);

    await page.goto("about:blank");
    await revise(page, [{ stop: [], whatif: [] }]);
    await openPage(page, `./${address}`);
    await expect(page.locator(".toast")).toContainText("The tour has changed");
    await expect(page.locator(".tour-bar, .failure, .notices")).toHaveCount(0);
    await page.getByRole("button", { name: "Inspect", exact: true }).click();
    await page.keyboard.press("ArrowRight");
    await page.keyboard.press("ArrowLeft");
    await addressWritten(page);
    await expect(page).not.toHaveURL(/tour=|fork=/);
    expect(await runOf(page.url())).toBe(await runOf(address));
  });
}

test("an old stop or what-if opens at its equivalent, and a new URL names its revision", async ({ page }) => {
  const open = async (query) => {
    await page.goto("about:blank");
    await openPage(page, `./?tour=paxos&${query}`);
  };
  await revise(page, [{ stop: [1, 3, 2], whatif: [2, 0] }, { stop: [1, 4, 6], whatif: [1, 5] }]);
  for (const [query, stop] of [["stop=2", 6], ["rev=2&stop=2", 4], ["rev=3&stop=2", 2], ["stop=3&whatif=2", 4], ["rev=4&stop=2", 1]]) {
    await open(query);
    await expect(page.locator(".tour-place")).toHaveText(new RegExp(`^${stop} of `));
  }
  await open("stop=2&whatif=1");
  await expect(page).toHaveURL(/rev=3.*whatif=5/);
});
