// The service worker when the host gets a new build.

import { readFileSync } from "node:fs";
import { chooseScenario, openPage } from "../support/lamplight.js";
import { BASE, LESSON, buildsOf, cachesOf, engineIn, expect, expectFigureRuns, expectWorkbenchRuns, folder, saved, test, visit } from "../support/offline.js";

const GLOSSARY = "learn/glossary.html";

test("caches stay bounded, and an open tab keeps its build until it closes", async ({ page, context, deploy }) => {
  const first = deploy("first");
  const tab = await context.newPage();
  await visit(tab, LESSON);
  const ids = [];
  for (const label of ["a", "b", "c", "d", "e"]) {
    ids.push(deploy(label).id);
    await visit(page, GLOSSARY);
    expect(await buildsOf(page)).toEqual([first.id, ...ids.slice(-2)]);
  }

  // The tab's build is remembered although the browser stops the worker.
  const session = await context.newCDPSession(page);
  await session.send("ServiceWorker.enable");
  await session.send("ServiceWorker.stopAllWorkers");
  expect(await tab.evaluate(async () => (await fetch("../../early.js")).text())).toContain('label = "first"');
  await tab.bringToFront();
  await expectFigureRuns(tab);

  await tab.close();
  await expect(async () => {
    await visit(page, GLOSSARY);
    expect(await buildsOf(page)).toEqual(ids.slice(-2));
  }).toPass();
  expect(Object.keys(await cachesOf(page))).toHaveLength(3);
});

test("open tabs keep at most three more builds", async ({ context, deploy }) => {
  const ids = [];
  for (const label of ["a", "b", "c", "d", "e", "f"]) {
    ids.push(deploy(label).id);
    const tab = await context.newPage();
    await visit(tab, GLOSSARY);
    expect(await buildsOf(tab)).toEqual(ids.slice(-4));
  }
});

test("a lesson that was visited before a redeployment still works offline after it", async ({ page, deploy, goOffline }) => {
  await visit(page, LESSON);
  deploy("second");
  await visit(page, GLOSSARY);
  await goOffline();
  await page.goto(LESSON);
  await expectFigureRuns(page);
  await expect(page.locator("html")).not.toHaveAttribute("data-label");
});

test("a download outlasts redeployments, and its update fetches only what changed", async ({ page, host, deploy, goOffline }) => {
  test.slow();
  const [button, status] = [page.locator("#offline button"), page.locator("#offline [role=status]")];
  const download = async () => {
    await button.click();
    await expect(status).toHaveText("Everything is available offline.", { timeout: 270_000 });
  };
  await visit(page, "learn/index.html");
  await download();
  let newest;
  for (const label of ["a", "b", "c"]) {
    newest = deploy(label);
    await visit(page, "learn/index.html");
  }
  await expect(status).toContainText("An earlier version is available offline.");
  await goOffline();
  await openPage(page, "./#paxos/calm");
  await expectWorkbenchRuns(page, "paxos/calm");

  host.isDown = false;
  await visit(page, "learn/index.html");
  host.log.length = 0;
  await download();
  expect(host.log.filter(({ path }) => /\.(rs|svg)$|lamplight-page/.test(path))).toEqual([]);
  expect(await buildsOf(page)).toEqual([newest.id]);
});

test("an open workbench recovers when the host answers for a removed engine with HTML", async ({ page, host, deploy }) => {
  host.hasFallback = true;
  host.cacheControl = "max-age=3600";
  await visit(page, "./#raft/calm");
  deploy("second");
  await page.evaluate(() => (location.hash = "#paxos/survivor"));
  await expect(page.locator("html")).toHaveAttribute("data-label", "second");
  await saved(page);
  await expectWorkbenchRuns(page, "paxos/survivor");
  expect(Object.values(await cachesOf(page)).flat()).not.toContain(BASE + engineIn(folder, "paxos"));
});

test("the worker of release d06d5f3 is replaced, and its cache is deleted when its tabs have closed", async ({ page, context, host, deploy, goOffline }) => {
  const legacy = `lamplight ${BASE} 0123456789abcdef`;
  const files = ["./", ...["paxos", "raft"].flatMap((protocol) => [engineIn(folder, protocol), engineIn(folder, protocol, ".js")])];
  const script = readFileSync(new URL("../support/offline-d06d5f3.js", import.meta.url), "utf8");
  const fill = (text) => text.replace('"development"', '"0123456789abcdef"').replace("FILES = []", `FILES = ${JSON.stringify(files)}`);
  host.overrides[`${BASE}offline.js`] = { type: "text/javascript", body: fill(script) };
  // That release's pages have no stamp, and do not talk to the worker.
  host.rewrite = (html) => html.replace(/<meta name="lamplight-build"[^>]*>/, "");
  const tab = await context.newPage();
  await openPage(tab, "./#raft/calm");
  await tab.evaluate(() => navigator.serviceWorker.register("./offline.js", { updateViaCache: "none" }));
  await tab.waitForFunction(() => navigator.serviceWorker.controller?.state === "activated");
  expect(Object.keys(await cachesOf(tab))).toEqual([legacy]);

  host.overrides = {};
  host.rewrite = (html) => html;
  const { site, id } = deploy("second");
  // That worker could store an HTML fallback as an engine.
  await tab.evaluate(
    async ([name, path]) => (await caches.open(name)).put(path, new Response("<!DOCTYPE html>", { headers: { "Content-Type": "text/html" } })),
    [legacy, BASE + engineIn(site, "raft")],
  );
  await visit(page, GLOSSARY);
  await visit(page, LESSON);
  await expectFigureRuns(page);
  await tab.bringToFront();
  await chooseScenario(tab, "paxos");
  await expectWorkbenchRuns(tab, "paxos/calm");

  await tab.close();
  await expect(async () => {
    await visit(page, LESSON);
    expect(Object.keys(await cachesOf(page)).sort()).toEqual([`lamplight ${BASE} build ${id}`, `lamplight ${BASE} tabs`]);
  }).toPass();
  await goOffline();
  await page.reload();
  await expectFigureRuns(page);
});
