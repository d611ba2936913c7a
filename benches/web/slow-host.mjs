// @ts-check
// A static host as GitHub Pages is one, with HTTP/2 and gzip, and a browser that reaches it over a throttled connection.
/* global requestAnimationFrame -- `watchShifts` runs in the page. */

import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createSecureServer } from "node:http2";
import { gzipSync } from "node:zlib";
import { serve } from "../../src/tools/site/serve.mjs";

/** @import { Browser, Page } from "../../tests/e2e/node_modules/@playwright/test" */

/** Chromium's presets, in bytes per second and milliseconds. */
export const CONNECTIONS = {
  "fast 4G": { downloadThroughput: (9e6 / 8) * 0.9, uploadThroughput: (1.5e6 / 8) * 0.9, latency: 165 },
  "slow 4G": { downloadThroughput: (1.6e6 / 8) * 0.9, uploadThroughput: (750e3 / 8) * 0.9, latency: 562.5 },
};

/** @type {(values: number[]) => number} */
export const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];

/**
 * `sent` has the compressed size of each path that was requested since it was last cleared.
 * @param {string} folder
 */
export async function hostWithGzip(folder) {
  const origin = await serve({ folder });
  // Browsers speak HTTP/2 only over TLS.
  const pem = execFileSync("openssl", "req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout - -out -".split(" "), { stdio: ["ignore", "pipe", "ignore"] });
  /** @type {Map<string, { status: number, type: string, body: Buffer }>} */
  const files = new Map();
  /** @type {Map<string, number>} */
  const sent = new Map();
  const server = createSecureServer({ key: pem, cert: pem }, async ({ url }, response) => {
    let file = files.get(url);
    if (!file) {
      const plain = await fetch(origin.origin + url);
      files.set(url, (file = { status: plain.status, type: plain.headers.get("content-type") ?? "", body: gzipSync(await plain.arrayBuffer()) }));
    }
    sent.set(url, file.body.length);
    response.writeHead(file.status, { "content-type": file.type, "content-encoding": "gzip", "cache-control": "max-age=600" }).end(file.body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { url: `https://127.0.0.1:${port}/`, sent, close: () => Promise.all([server.close(), origin.close()]) };
}

/** In the page. A shift that follows a click counts too. */
function watchShifts() {
  Reflect.set(globalThis, "layoutShift", 0);
  new PerformanceObserver((list) => {
    // The parts of a picture move as its story goes on.
    const moved = list.getEntries().filter((entry) => Reflect.get(entry, "sources").some((/** @type {{ node: Element | null }} */ { node }) => !node?.parentElement?.closest("svg")));
    for (const entry of moved) Reflect.set(globalThis, "layoutShift", Reflect.get(globalThis, "layoutShift") + Reflect.get(entry, "value"));
  }).observe({ type: "layout-shift" });
}

/** @type {(page: Page) => Promise<number>} */
export const layoutShiftOf = (page) => page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => resolve(Reflect.get(globalThis, "layoutShift"))))));

/**
 * A page with an empty cache.
 * @param {Browser} browser
 * @param {keyof typeof CONNECTIONS} connection
 * @param {{ width: number, height: number }} viewport
 */
export async function firstVisit(browser, connection, viewport) {
  const context = await browser.newContext({ viewport, serviceWorkers: "block", ignoreHTTPSErrors: true });
  const page = await context.newPage();
  page.setDefaultTimeout(120_000);
  await page.addInitScript(watchShifts);
  const session = await context.newCDPSession(page);
  await session.send("Network.enable");
  await session.send("Network.emulateNetworkConditions", { offline: false, ...CONNECTIONS[connection] });
  return page;
}
