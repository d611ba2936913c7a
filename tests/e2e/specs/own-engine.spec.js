// A user's engine in the workbench, the element and a frame.

import { cpSync, renameSync } from "node:fs";
import { join } from "node:path";
import { engineVersion } from "../../../src/tools/site/engine-version.mjs";
import { followEngines } from "../../../src/tools/site/package/npx/add-engines.mjs";
import { serve } from "../../../src/tools/site/serve.mjs";
import { editManifest, exampleEngine } from "../../sdk/example.mjs";
import { LOADER, placeOf } from "../support/host-pages.js";
import { addressWritten, test as base, chooseScenario, expect, folder, openPage, press, settled, stepNow } from "../support/lamplight.js";
import { filesIn, saved } from "../support/offline.js";

const test = base.extend({
  // eslint-disable-next-line no-empty-pattern -- Playwright reads the dependencies from this pattern.
  built: [({}, use) => use(exampleEngine()), { scope: "worker", timeout: 900_000 }],
  engine: async ({ built }, use, testInfo) => {
    cpSync(built, testInfo.outputPath("engine"), { recursive: true });
    await use(testInfo.outputPath("engine"));
  },
  /** The site with the engine. */
  extended: async ({ engine }, use) => {
    const files = new Map(filesIn(folder).map((path) => [path, join(folder, path)]));
    const server = await serve({ folder, base: "/team/", overlay: followEngines(files, [engine], engineVersion()) });
    await use(server);
    await server.close();
  },
  /** Only the engine, on another origin. */
  elsewhere: async ({ engine }, use) => {
    const server = await serve({ folder: engine });
    await use(server);
    await server.close();
  },
  /** A page with a figure of that engine. */
  blog: async ({ elsewhere }, use) => {
    const figure = `<lamplight-cluster engine="${elsewhere.url}" scenario="calm" start="c1 was answered"></lamplight-cluster>`;
    const html = Buffer.from(`<!doctype html><link rel="icon" href="data:,">${LOADER}${figure}`);
    const server = await serve({ folder, overlay: (path) => (path === "index.html" ? html : undefined) });
    await use(server);
    await server.close();
  },
});

// One worker, so that the engine is built once.
test.describe.configure({ mode: "default" });

test("an engine is in the picker, and Analyze finds a bug whose link has properties and a story", { tag: ["@whole", "@sdk"] }, async ({ page, context, extended }) => {
  await openPage(page, `${extended.url}#raft/calm`);
  await chooseScenario(page, { label: "Quorum register" }, { label: "Normal operation" });
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press("a");
  const dialog = page.getByRole("dialog", { name: "Analyze" });
  await dialog.getByRole("checkbox", { name: "skip_write_back" }).check();
  await dialog.getByRole("button", { name: "Find a counterexample" }).click();
  // The tests' engine is not optimized, and need not find the smallest run.
  await expect(dialog).toContainText("Shrinking", { timeout: 90_000 });
  await dialog.getByRole("button", { name: /^Stop/ }).click();
  await expect(dialog.locator(".verdict")).toContainText("Violated: Linearizability", { timeout: 90_000 });
  await dialog.getByRole("button", { name: "Open in the workbench" }).click();
  await expect(page.locator(".toast").filter({ hasText: "“Linearizability” is violated" })).toBeVisible();
  await addressWritten(page);

  const shared = await context.newPage();
  await openPage(shared, page.url());
  expect(await stepNow(shared)).toBe(await stepNow(page));
  await press(shared.getByRole("tab", { name: "Properties" }), "key");
  await expect(shared.locator(".analysis-property.is-violated")).toContainText("Linearizability");
  await shared.getByRole("button", { name: /story/i }).first().click();
  await expect(shared.getByText("A read returns without storing its value").first()).toBeVisible();
});

test("a step shows the user's source line", { tag: ["@whole", "@sdk"] }, async ({ page, extended }) => {
  await openPage(page, `${extended.url}#register/calm?step=5`);
  await expect(page.locator(".source .is-marked").first()).toContainText("Message::Query(id)");
});

test("the element runs an engine from another origin, and refuses another version", { tag: ["@whole", "@sdk"] }, async ({ page, engine, blog }) => {
  await page.goto(blog.url);
  const figure = page.locator("lamplight-cluster");
  expect((await placeOf(figure)).scenario).toBe("register/calm");
  expect(await figure.evaluate(async (element) => (await element.ready()).cluster.carrier)).toBe("worker");
  await expect(figure.locator(".sentence")).toContainText("Value(");

  editManifest(engine, (manifest) => (manifest.lamplight = "9.0.0+wire.99"));
  await figure.evaluate((element) => (element.scenario = "chaos"));
  await expect(figure.getByRole("alert")).toContainText(`built for Lamplight 9.0.0+wire.99, but this is ${engineVersion()}`);
});

test.describe(() => {
  // The policy would hide an attempt.
  test.use({ bypassCSP: true });

  test("an address can name only an engine of the site", { tag: ["@whole", "@sdk"] }, async ({ page, context, extended, elsewhere }) => {
    await page.goto(`${extended.url}embed.html#engine=register`);
    expect((await placeOf(page.locator("lamplight-cluster"))).scenario).toBe("register/missed-write");

    const requests = [];
    context.on("request", (request) => requests.push(new URL(request.url())));
    for (const address of [elsewhere.url, elsewhere.url.replace("http:", ""), "./engine-register.json"]) {
      await page.goto(`${extended.url}embed.html?engine=${address}#engine=${address}`);
      expect((await placeOf(page.locator("lamplight-cluster"))).protocol).toBe("raft");
    }
    await openPage(page, `${extended.url}?engine=${elsewhere.url}#raft/calm?engine=${elsewhere.url}`);
    expect(requests.filter(({ origin, pathname }) => origin === elsewhere.origin || pathname.includes("engine-register"))).toEqual([]);
  });
});

test.describe(() => {
  test.use({ serviceWorkers: "allow" });

  test("a reload shows a rebuilt engine, which then works offline", { tag: ["@whole", "@sdk"] }, async ({ page, engine, extended }) => {
    const picked = page.locator(".protocol-picker option:checked");
    await openPage(page, extended.url);
    await expect(picked).toHaveText("Quorum register");
    await saved(page);

    const title = '"><b>Rebuilt</b> $& &amp;';
    editManifest(engine, (manifest) => {
      const module = "engine-register-0123456789abcdef";
      for (const ending of [".js", "_bg.wasm"]) renameSync(join(engine, manifest.module + ending), join(engine, module + ending));
      [manifest.module, manifest.protocol.title.en] = [module, title];
    });
    await page.reload();
    await expect(picked).toHaveText(title);
    await saved(page);

    await extended.close();
    await page.reload();
    await expect(picked).toHaveText(title);
    await settled(page);
    const before = await stepNow(page);
    await page.keyboard.press("ArrowRight");
    await expect.poll(() => stepNow(page)).toBeGreaterThan(before);
  });
});
