// @ts-check
// Measures a five-stop Raft figure in Material for MkDocs, with gzip on slow 4G, beside a Mermaid sequence diagram of the same story.
// Mermaid is measured twice: as Material loads it, and as its smaller ES modules. The page's own host serves both.
//   node benches/web/bench-docs.mjs [FOLDER OF lamplight-figures]
/* global document -- The conditions run in the page. */

import { execFileSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { launch } from "./browser.mjs";
import { firstVisit, hostWithGzip, layoutShiftOf, median } from "./slow-host.mjs";

const PACKAGE = resolve(process.argv[2] ?? "target/package-figures");
const RUNS = 5;
const CAPTIONS = ["No node leads yet.", "n1 wins the election.", "A majority has stored the write.", "n1 crashes.", "A node that has the write takes over."];

const FIGURE = `lamplight
protocol raft
nodes 3
say "${CAPTIONS[0]}"
fire election timer of n1
when n1 leads: say n1 "${CAPTIONS[1]}"
c1 put x 1
when c1 was answered: say "${CAPTIONS[2]}"
crash n1
say n1 "${CAPTIONS[3]}"
expect any node leads
say leader "${CAPTIONS[4]}"`;

const DIAGRAM = `sequenceDiagram
Note over n1,n3: ${CAPTIONS[0]}
n1->>n2: RequestVote
n2-->>n1: yes
Note over n1: ${CAPTIONS[1]}
c1->>n1: put x 1
n1->>n2: AppendEntries
n2-->>n1: ok
n1-->>c1: done
Note over n1,n3: ${CAPTIONS[2]}
Note over n1: ${CAPTIONS[3]}
n2->>n3: RequestVote
n3-->>n2: yes
Note over n2: ${CAPTIONS[4]}`;

const MERMAID_FENCE = '{pymdownx.superfences: {custom_fences: [{name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format ""}]}}';
/** @param {string} text */
const fenced = (text) => `\`\`\`${text}\n\`\`\``;

/** The content and the configuration of each site. */
const SITES = {
  empty: ["", ""],
  lamplight: [fenced(FIGURE), `markdown_extensions: [pymdownx.superfences]\nhooks: [${JSON.stringify(join(PACKAGE, "plugins/lamplight_mkdocs.py"))}]`],
  // Material draws into a closed shadow root, and replaces the block with its host.
  mermaid: [fenced(`mermaid\n${DIAGRAM}`), `markdown_extensions: [${MERMAID_FENCE}]\nextra_javascript: [/mermaid-dist/mermaid.min.js]`],
  "mermaid-modules": [
    `<pre class="diagram">${DIAGRAM}</pre>\n<script type="module">import mermaid from "/mermaid-dist/mermaid.esm.min.mjs"; mermaid.run({ querySelector: ".diagram" });</script>`,
    "",
  ],
};

const folder = mkdtempSync(join(tmpdir(), "lamplight-bench-"));
/** @type {(program: string, ...args: string[]) => unknown} */
const run = (program, ...args) => execFileSync(program, args, { cwd: folder, stdio: ["ignore", "ignore", "inherit"], env: { ...process.env, PYTHONDONTWRITEBYTECODE: "1", NO_MKDOCS_2_WARNING: "1" } });

function buildSites() {
  writeFileSync(join(folder, "package.json"), '{ "private": true }');
  run("npm", "install", "--no-fund", "--no-audit", "--loglevel=error", "mermaid@11");
  cpSync(join(folder, "node_modules/mermaid/dist"), join(folder, "public/mermaid-dist"), { recursive: true });
  run("python3", "-m", "venv", "venv");
  run("venv/bin/pip", "install", "--quiet", "--disable-pip-version-check", "mkdocs==1.6.1", "mkdocs-material==9.8.3");
  for (const [name, [content, settings]] of Object.entries(SITES)) {
    mkdirSync(join(folder, name, "docs"), { recursive: true });
    writeFileSync(join(folder, name, "docs", "index.md"), `# Failover\n\nThis is what happens when the leader crashes.\n\n${content}\n\nThe cluster goes on.\n`);
    writeFileSync(join(folder, name, "mkdocs.yml"), `site_name: Docs\nsite_dir: ../public/${name}\ntheme: { name: material, font: false }\n${settings}\n`);
    if (name === "lamplight") run(process.execPath, join(PACKAGE, "bin/lamplight.mjs"), "figures", `${name}/docs`, "--out", `${name}/docs/lamplight`);
    run("venv/bin/mkdocs", "build", "--quiet", "--config-file", `${name}/mkdocs.yml`);
  }
}

/** In the page. */
const isThere = () =>
  document.querySelector("lamplight-cluster")?.shadowRoot?.querySelector(".is-live .next") ??
  document.querySelector("div.mermaid, .diagram > svg .actor") ??
  (!document.querySelector("lamplight-cluster, pre") && document.readyState === "complete");

/**
 * Steps to the last stop.
 * @param {import("../../tests/e2e/node_modules/@playwright/test").Page} page
 */
async function stepThrough(page) {
  for (const caption of CAPTIONS.slice(1)) {
    await page.locator("lamplight-cluster .next").click();
    await page.locator(".captions > :not(.is-ahead)", { hasText: caption }).waitFor();
  }
}

try {
  buildSites();
  const [site, browser] = [await hostWithGzip(join(folder, "public")), await launch()];
  console.log("\nA figure in Material for MkDocs, with gzip on slow 4G (targets: 80 KB, half of Mermaid's time, no layout shift)");
  let themeBytes = 0;
  for (const name of Object.keys(SITES)) {
    const visits = [];
    for (let visit = 0; visit < RUNS; visit += 1) {
      site.sent.clear();
      const page = await firstVisit(browser, "slow 4G", { width: 1366, height: 800 });
      const started = performance.now();
      await page.goto(`${site.url}${name}/`, { waitUntil: "commit" });
      await page.waitForFunction(isThere);
      const ms = performance.now() - started;
      if (name === "lamplight") await stepThrough(page);
      await page.waitForLoadState("networkidle");
      const bytes = [...site.sent.values()].reduce((sum, size) => sum + size, 0);
      if (name === "lamplight") await page.locator("lamplight-cluster").evaluate((figure) => Reflect.get(figure, "pause").call(figure));
      visits.push({ ms, bytes, shift: await layoutShiftOf(page) });
      await page.context().close();
    }
    const [ms, bytes] = [median(visits.map((visit) => visit.ms)), median(visits.map((visit) => visit.bytes))];
    themeBytes ||= bytes;
    const shift = Math.max(...visits.map((visit) => visit.shift)).toFixed(4);
    console.log(`  ${name.padEnd(16)} adds ${((bytes - themeBytes) / 1000).toFixed(1).padStart(6)} KB, is there after ${ms.toFixed(0).padStart(5)} ms, layout shift ${shift}`);
  }
  await browser.close();
  await site.close();
} finally {
  rmSync(folder, { recursive: true, force: true });
}
