// Fixtures and helpers for the service worker's tests. `page.goto("./")` opens the site, which is below a sub-path.

import { createHash } from "node:crypto";
import { appendFileSync, cpSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { test as base, expect } from "@playwright/test";
import { addOfflineSupport } from "../../../src/tools/site/offline.mjs";
import { folder, openPage, stepBy } from "./lamplight.js";
import { beenHere, prefersInspect } from "./reader.js";
import { startHost } from "./static-host.js";

export { expect, folder };

export const BASE = "/some/sub-path/";
export const LESSON = "learn/raft/1-an-election.html";

export const filesIn = (site) => readdirSync(site, { recursive: true }).filter((name) => statSync(join(site, name)).isFile());
export const engineIn = (site, protocol, ending = "_bg.wasm") => filesIn(site).find((name) => /^engine-(.*)-[0-9a-f]{16}/.exec(name)?.[1] === protocol && name.endsWith(ending));

/** Turns a copy of the site into another build: the engines and the element's chunks get new names, and `early.js` new content. */
function alter(site, label) {
  const renamed = new Map();
  const hex = (name) => createHash("sha256").update(label + name).digest("hex");
  for (const name of filesIn(site)) {
    const [old] = /^engine-.*-[0-9a-f]{16}|^part-\w{8}/.exec(basename(name)) ?? [];
    if (!old) continue;
    renamed.set(old, old.startsWith("part-") ? `part-${hex(old).slice(0, 8).toUpperCase()}` : old.slice(0, -16) + hex(old).slice(0, 16));
    renameSync(join(site, name), join(site, dirname(name), basename(name).replace(old, renamed.get(old))));
  }
  const pattern = new RegExp([...renamed.keys()].join("|"), "g");
  for (const name of filesIn(site).filter((one) => /\.(js|html)$/.test(one))) {
    writeFileSync(join(site, name), readFileSync(join(site, name), "utf8").replace(pattern, (old) => renamed.get(old)));
  }
  appendFileSync(join(site, "early.js"), `\ndocument.documentElement.dataset.label = "${label}";\n`);
}

/** The engines, as the built service worker lists them. */
function engines() {
  const { protocols } = JSON.parse(/LAMPLIGHT_MANIFEST = (.*);/.exec(readFileSync(join(folder, "offline.js"), "utf8"))[1]);
  return Object.entries(protocols).map(([protocol, { source }]) => ({ protocol, family: source[0].split("/")[3] }));
}

export const test = base.extend({
  serviceWorkers: "allow",

  // eslint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  host: async ({}, use) => {
    const host = await startHost();
    host.sites[BASE] = folder;
    await use(host);
    await host.close();
  },

  baseURL: async ({ host }, use) => use(host.origin + BASE),

  /** Whether the reader has never opened the workbench, and so is sent to the welcome page. */
  isNew: [false, { option: true }],

  context: async ({ context, isNew }, use) => {
    await context.addInitScript(prefersInspect);
    if (!isNew) await context.addInitScript(beenHere);
    await use(context);
  },

  /** `deploy(label)` replaces the site with a new build, whose pages have `data-label`. The previous build's files disappear. */
  deploy: async ({ host }, use) => {
    const scratch = mkdtempSync(join(tmpdir(), "lamplight-"));
    await use((label, prefix = BASE) => {
      const site = join(scratch, label);
      cpSync(folder, site, { recursive: true });
      alter(site, label);
      const id = addOfflineSupport(site, engines());
      host.sites[prefix] = site;
      return { site, id };
    });
    rmSync(scratch, { recursive: true, force: true });
  },

  /** `goOffline()` takes the host down and empties the HTTP cache, so that only the service worker can answer. */
  goOffline: async ({ host, context }, use) => {
    await use(async () => {
      host.isDown = true;
      const session = await context.newCDPSession(context.pages()[0]);
      await session.send("Network.clearBrowserCache");
      await session.detach();
    });
  },
});

export const saved = (page) => expect(page.locator("html")).toHaveAttribute("data-offline", "saved");

/** Opens a page, and waits until it is available offline. */
export async function visit(page, address) {
  await openPage(page, address);
  await saved(page);
}

export async function expectWorkbenchRuns(page, scenario) {
  await expect(page.locator(".scenario select")).toHaveValue(scenario);
  await page.evaluate(() => document.activeElement?.blur());
  await stepBy(page, ".");
}

export async function expectFigureRuns(page) {
  const figure = page.locator("lamplight-cluster").first();
  const step = () => figure.evaluate((element) => element.state?.()?.place.step);
  await figure.scrollIntoViewIfNeeded();
  await expect.poll(step).toBeGreaterThanOrEqual(0);
  const before = await step();
  await figure.evaluate((element) => element.step(1));
  await expect.poll(step).not.toBe(before);
}

/** The origin's caches: the stored URL paths by cache name. */
export const cachesOf = (page) =>
  page.evaluate(async () => {
    const found = {};
    for (const name of await caches.keys()) found[name] = (await (await caches.open(name)).keys()).map(({ url }) => new URL(url).pathname);
    return found;
  });

/** The ids of the stored builds of the site at `prefix`, oldest first. */
export async function buildsOf(page, prefix = BASE) {
  const names = await page.evaluate(() => caches.keys());
  return names.filter((name) => name.startsWith(`lamplight ${prefix} build `)).map((name) => name.slice(-16));
}
