// The service worker on hosts that behave in different ways, and beside other pages.

import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { openInFirefox, startFirefox } from "../support/firefox.js";
import { BASE, LESSON, buildsOf, cachesOf, engineIn, expect, expectFigureRuns, expectWorkbenchRuns, folder, saved, test, visit } from "../support/offline.js";
import { typeOf } from "../support/static-host.js";

const fetchIn = (page, path) => page.evaluate((url) => fetch(url).then(async (response) => [response.status, (await response.arrayBuffer()).byteLength]), path);

test("a first visit to the workbench downloads one engine, and the workbench then works offline", async ({ page, host, goOffline }) => {
  await visit(page, "./#raft/calm");
  const bytes = host.log.reduce((sum, entry) => sum + entry.bytes, 0);
  console.log(`workbench: ${host.log.length} requests, ${bytes} bytes`);
  const modules = [...new Set(host.log.map(({ path }) => path.slice(BASE.length)).filter((path) => path.endsWith(".wasm")))];
  expect(modules.sort()).toEqual([engineIn(folder, "raft"), expect.stringMatching(/^lamplight-page-/)]);
  expect(host.log.length).toBeLessThan(60);
  // The worker takes the modules from the HTTP cache instead of downloading them again.
  expect(bytes).toBeLessThan(modules.reduce((sum, name) => sum + statSync(join(folder, name)).size, 1_000_000));
  await goOffline();
  await page.reload();
  await expectWorkbenchRuns(page, "raft/calm");
});

test.describe("a new reader", () => {
  test.use({ isNew: true });

  test("finds the welcome page offline, at the root of an origin", async ({ page, host, goOffline }) => {
    host.sites = { "/": folder };
    await page.goto("/");
    await saved(page);
    await goOffline();
    await page.goto("/");
    await expect(page).toHaveURL(/\/welcome\.html$/);
    // The page has downloaded no engine, so its recording plays.
    await expect(page.getByRole("tabpanel").locator("[part=sentence]")).toContainText("The leader logs your write");
  });
});

for (const isMislabelled of [false, true]) {
  test(`an HTML fallback ${isMislabelled ? "with the file's own type" : "as text/html"} is neither stored nor served as code`, async ({ page, host, goOffline }) => {
    // The HTTP cache keeps the fallback, too.
    host.cacheControl = "max-age=3600";
    await visit(page, "learn/glossary.html");
    const names = [engineIn(folder, "raft"), engineIn(folder, "raft", ".js"), "embed/engine-worker.js"];
    for (const name of names) {
      host.overrides[BASE + name] = { type: isMislabelled ? typeOf(name) : "text/html", body: readFileSync(join(folder, "index.html")) };
      expect(await fetchIn(page, BASE + name)).toEqual([404, 0]);
    }
    const paths = Object.values(await cachesOf(page)).flat();
    for (const name of names) expect(paths).not.toContain(BASE + name);

    host.overrides = {};
    await visit(page, LESSON);
    await goOffline();
    await page.reload();
    await expectFigureRuns(page);
  });
}

test("a host that redirects .html and rewrites pages works online and offline", async ({ page, host, goOffline }) => {
  host.dropsHtml = true;
  host.rewrite = (html) => html.replace("</body>", "<!-- added by the host --></body>");
  await visit(page, "learn/index.html");
  await visit(page, LESSON);
  const short = LESSON.replace(".html", "");
  await expect(page).toHaveURL(host.origin + BASE + short);
  await goOffline();
  for (const address of [LESSON, short]) {
    await page.goto(address);
    await expectFigureRuns(page);
  }
  for (const address of ["learn/", "learn/index.html"]) {
    await page.goto(address);
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^Distributed systems in/);
  }
});

test("a stored page is shown when the host fails or does not answer", async ({ page, host }) => {
  await visit(page, "learn/index.html");
  for (const response of [{ status: 502, body: "Bad gateway" }, new Promise(() => {})]) {
    host.overrides[`${BASE}learn/index.html`] = response;
    await page.reload();
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^Distributed systems in/);
  }
});

test("other pages and caches in the scope are left alone", async ({ page, host, goOffline }) => {
  host.overrides[`${BASE}blog/`] = { body: '<!DOCTYPE html><h1>Blog</h1><script src="app-0123456789abcdef.js"></script>' };
  host.overrides[`${BASE}blog/app-0123456789abcdef.js`] = { type: "text/javascript", body: 'caches.open("blog")' };
  host.overrides[`${BASE}broken.html`] = { status: 500, body: "<h1>Broken</h1>" };
  await page.goto("blog/");
  await visit(page, "./#raft/calm");
  const handled = [];
  page.on("response", (response) => response.fromServiceWorker() && /blog|broken|missing/.test(response.url()) && handled.push(response.url()));
  for (const [address, status] of [["broken.html", 500], ["missing.html", 404], ["blog/", 200]]) expect((await page.goto(address)).status()).toBe(status);
  await expect(page.getByRole("heading")).toHaveText("Blog");
  expect(handled).toEqual([]);
  const found = await cachesOf(page);
  expect(found.blog).toEqual([]);
  expect(Object.values(found).flat().filter((path) => /blog|broken|missing/.test(path))).toEqual([]);
  await goOffline();
  await expect(page.goto("blog/")).rejects.toThrow(/net::ERR_/);
});

test("two copies on one origin, one inside the other, keep their own files", async ({ page, deploy, goOffline }) => {
  const inner = `${BASE}next/`;
  await visit(page, LESSON);
  const outerBuilds = await buildsOf(page);
  for (const label of ["one", "two", "three"]) {
    deploy(label, inner);
    await visit(page, inner + LESSON);
  }
  expect(await buildsOf(page)).toEqual(outerBuilds);
  expect((await cachesOf(page))[`lamplight ${BASE} build ${outerBuilds[0]}`].filter((path) => path.startsWith(inner))).toEqual([]);
  const innerBuilds = await buildsOf(page, inner);
  deploy("outer");
  await visit(page, LESSON);
  expect(await buildsOf(page, inner)).toEqual(innerBuilds);

  await goOffline();
  for (const [prefix, label] of [[BASE, "outer"], [inner, "three"]]) {
    await page.goto(prefix + LESSON);
    await expect(page.locator("html")).toHaveAttribute("data-label", label);
    await expectFigureRuns(page);
  }
});

test("a visited lesson works offline in Firefox", async ({ host }) => {
  host.cacheControl = "no-store";
  const firefox = await startFirefox();
  try {
    const page = await openInFirefox(firefox, host.origin + BASE + LESSON);
    await page.waitForSelector("html[data-offline=saved]");
    host.isDown = true;
    await page.evaluate(() => {
      globalThis.isFirstVisit = true;
      location.reload();
    });
    const step = () => page.evaluate(() => !globalThis.isFirstVisit && document.querySelector("lamplight-cluster").state().place.step).catch(String);
    await expect.poll(step).toBe(10);
  } finally {
    await firefox.close();
  }
});
