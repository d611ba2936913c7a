// @ts-check
// Measures how long a key takes to reach the script editor's picture, for each template and for the longest real script.
//   node benches/web/bench-editor.mjs [FOLDER]
/* global document, MutationObserver, requestAnimationFrame, addEventListener -- The measurement runs in the page. */

import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { serve } from "../../src/tools/site/serve.mjs";
import { FOLDER, launch } from "./browser.mjs";
import { median } from "./slow-host.mjs";

const KEYS = 15;

const examples = [...readFileSync("docs/reference/SCRIPT_SUMMARY.md", "utf8").matchAll(/### (.*)\n\n```lamp\n([^]*?)```/g)].map(([, name, script]) => [name, script]);
examples.push(["TiDB's zones", readFileSync("tests/field/figures/tidb-zones.lamp", "utf8")]);

/** Resolves to the time from the next key to the first frame whose caption ends with `text`. */
const untilShown = (/** @type {string} */ text) =>
  new Promise((resolve) => {
    const root = /** @type {ShadowRoot} */ (document.getElementById("figure")?.shadowRoot);
    let pressed = 0;
    addEventListener("keydown", ({ timeStamp }) => (pressed = timeStamp), { capture: true, once: true });
    const observer = new MutationObserver(() => {
      if (!root.querySelector(".captions > :last-child")?.textContent?.endsWith(text)) return;
      observer.disconnect();
      requestAnimationFrame(() => resolve(performance.now() - pressed));
    });
    observer.observe(root, { childList: true, subtree: true });
  });

const [site, browser] = [await serve({ folder: FOLDER }), await launch()];
console.log("\nFrom a key to the editor's picture (target: 300 ms)");
for (const [name, script] of examples) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await page.goto(`${site.url}editor.html#script2=${deflateRawSync(script.trim()).toString("base64url")}`);
  await page.locator("#claims button").first().waitFor();
  await page.locator(".cm-content").press("ControlOrMeta+End");
  await page.keyboard.press("ArrowLeft");
  const times = [];
  for (let typed = "x"; typed.length <= KEYS; typed += "x") {
    const shown = page.evaluate(untilShown, typed);
    // Every pause lets the slower checks start, which compete for the processor.
    await page.waitForTimeout(400);
    await page.keyboard.press("x");
    times.push(Number(await shown));
  }
  console.log(`  ${name}: median ${Math.round(median(times))} ms, worst ${Math.round(Math.max(...times))} ms`);
  await page.close();
}
await browser.close();
await site.close();
