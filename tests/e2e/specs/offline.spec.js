// The service worker's main paths. `../deployments/` has the slower tests of hosts and redeployments.

import { chooseScenario } from "../support/lamplight.js";
import { BASE, LESSON, cachesOf, engineIn, expect, expectFigureRuns, expectWorkbenchRuns, folder, saved, test, visit } from "../support/offline.js";

test("a first visit to a lesson downloads only what it uses, and the lesson then works offline", { tag: "@whole" }, async ({ page, host, goOffline }) => {
  await visit(page, LESSON);
  await expectFigureRuns(page);
  const paths = host.log.map(({ path }) => path);
  console.log(`lesson: ${paths.length} requests, ${host.log.reduce((sum, { bytes }) => sum + bytes, 0)} bytes`);
  expect(paths.length).toBeLessThan(40);
  expect(new Set(paths.filter((path) => /\.(wasm|html|rs)$/.test(path)))).toEqual(new Set([BASE + LESSON, BASE + engineIn(folder, "raft")]));
  expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).scope)).toBe(host.origin + BASE);

  await goOffline();
  await page.reload();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Leader election: terms, votes and heartbeats");
  await expectFigureRuns(page);
  await expect(page.goto("learn/glossary.html")).rejects.toThrow(/net::ERR_/);
});

test("an open workbench keeps its engines after a redeployment, and reloads for one that is gone", { tag: "@whole" }, async ({ page, context, deploy }) => {
  await visit(page, "./#raft/calm");
  await chooseScenario(page, "paxos");
  const { site } = deploy("second");
  const other = await context.newPage();
  await visit(other, "learn/glossary.html");
  await expect(other.locator("html")).toHaveAttribute("data-label", "second");

  await page.bringToFront();
  await chooseScenario(page, "raft");
  await expectWorkbenchRuns(page, "raft/calm");
  await expect(page.locator("html")).not.toHaveAttribute("data-label");

  await page.locator(".protocol-picker select").selectOption("multi-paxos");
  await expect(page.locator("html")).toHaveAttribute("data-label", "second");
  await saved(page);
  await expectWorkbenchRuns(page, "multi-paxos/calm");
  expect(Object.values(await cachesOf(page)).flat()).toContain(BASE + engineIn(site, "multi-paxos"));
  await page.goBack();
  await expect(page.locator(".scenario select")).toHaveValue("raft/calm");
});
