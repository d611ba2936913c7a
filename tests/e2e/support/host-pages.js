// Pages of other authors that embed the element. They are served beside the site, so the engine runs in a worker.

import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { test } from "@playwright/test";

/** The path of a file in tests/e2e/hosts/. */
export const hostFile = (path) => fileURLToPath(new URL(`../hosts/${path}`, import.meta.url));

export const LOADER = '<script type="module" src="embed/lamplight.js"></script>';

/** Opens a page with this markup. */
export async function openMarkup(page, markup, options) {
  const body = `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,">${markup}`;
  await page.route("**/host.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("./host.html", options);
}

/** Opens a page from disk that has only this markup, and from which no server can be reached. */
export async function openPasted(page, markup) {
  const file = test.info().outputPath("pasted.html");
  writeFileSync(file, `<!doctype html><meta charset="utf-8">${markup}`);
  await page.route(/^https?:/, (route) => route.abort());
  await page.goto(pathToFileURL(file).href);
  // The pasted script unpacks the element's code, and the load event does not wait for that.
  await page.waitForFunction(() => customElements.get("lamplight-cluster") !== undefined);
}

/** Opens a file of tests/field/widget/, which finds the element in `lamplight/` and reveal.js in `reveal/`. */
export async function openHostPage(page, name) {
  await page.route("**/reveal/**", (route) => route.fulfill({ path: hostFile(`node_modules/reveal.js/dist/${route.request().url().split("/reveal/")[1]}`) }));
  const markup = readFileSync(new URL(`../../field/widget/${name}`, import.meta.url), "utf8");
  await openMarkup(page, markup.replace("<!doctype html>", "").replace("lamplight/lamplight.js", "embed/lamplight.js"));
}

/** Loads a figure, and returns where its run stands. */
export const placeOf = (figure) => figure.evaluate((element) => element.ready().then(() => element.state().place));
