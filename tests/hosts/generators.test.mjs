// The example sites of `docs/embedding/`, Material for MkDocs and reveal.js, built by their tools, served under a base path and stepped in Chromium.

import assert from "node:assert/strict";
import { appendFileSync, cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { STORY, checkStory, fence, indented, prepare } from "./story.mjs";
import { PACKAGE, expect, filesIn, host, npmInstall, pipInstall, run, stepFigure, tarball, temporary, visit } from "./support.mjs";

const MKDOCS = "mkdocs==1.6.1";
const BY_SRC = '\n<lamplight-cluster src="story.lamp"></lamplight-cluster>\n';
/** The examples use this name. Both packages have the plugins. */
const PLUGINS = `lamplight-figures@file:${tarball()}`;
const SECRET = 'protocol raft\nname n1 "Embargoed"\nsay "Embargoed until Monday."\n';
const CAPTIONS = ["east leads, and its term is < 2.", "多数节点已保存这次写入。", "Another node takes over."];

/** What a page gives a reader without JavaScript, and a search index. */
async function checkStatic(url, site, indexPattern) {
  await visit("about:blank", async (scripted) => {
    const context = await scripted.context().browser().newContext({ javaScriptEnabled: false });
    const page = await context.newPage();
    await page.goto(url);
    const figure = page.locator("lamplight-cluster[data-script]");
    await expect(figure.getByRole("listitem")).toHaveText(CAPTIONS);
    await expect(figure.getByRole("listitem").last()).toBeVisible();
    await expect(figure.locator("img")).toHaveJSProperty("naturalWidth", 680);
    await expect(page.getByText("fire election timer")).toHaveCount(0);
    await context.close();
  });
  if (!indexPattern) return;
  const index = filesIn(site).filter((name) => indexPattern.test(name)).map((name) => readFileSync(join(site, name), "utf8")).join();
  assert.match(index, /anoth/i);
  assert.doesNotMatch(index, /timer|drink/);
}

/** Where the static files of each tool are, what the test adds to which page, how it builds, and where it writes. */
const TOOLS = {
  html: { files: "lamplight", story: ["index.html", `<pre><code class="language-lamplight">${STORY.replaceAll("<", "&lt;")}</code></pre>${BY_SRC}`], out: "." },
  mkdocs: {
    files: "docs/lamplight",
    story: ["docs/index.md", fence() + BY_SRC],
    unpublished: ["docs/unpublished.md", fence("", SECRET)],
    build(folder) {
      pipInstall(npmInstall(folder, PLUGINS), MKDOCS);
      appendFileSync(join(folder, "mkdocs.yml"), "draft_docs: unpublished.md\n");
      run("venv/bin/mkdocs", ["build", "--quiet"], folder);
    },
    out: "site",
    index: /search_index\.json$/,
  },
  sphinx: {
    files: "_static/lamplight",
    story: ["index.rst", `\n.. code-block:: lamplight\n    :linenos:\n\n${indented(STORY)}\n.. raw:: html\n${indented(BY_SRC)}`],
    unpublished: ["unpublished.rst", `.. code-block:: lamplight\n\n${indented(SECRET)}`],
    build(folder) {
      pipInstall(npmInstall(folder, PLUGINS), "sphinx==9.0.4");
      const options = ["-q", "-W", "-D", "exclude_patterns=node_modules,venv,site,unpublished.rst"];
      run("venv/bin/sphinx-build", [...options, ".", "site"], folder);
      run("venv/bin/sphinx-build", [...options, "-b", "text", ".", "text"], folder);
      assert.match(readFileSync(join(folder, "text/index.txt"), "utf8"), /^3\. Another node takes over\.$/m);
    },
    out: "site",
    index: /searchindex\.js$/,
  },
  docusaurus: {
    files: "static/lamplight",
    story: ["docs/index.md", fence("controls=faults") + BY_SRC],
    unpublished: ["docs/_unpublished.md", fence("", SECRET)],
    build(folder) {
      run("npm", ["install", "--no-fund", "--no-audit", "--loglevel=error", PLUGINS], folder);
      run("node_modules/.bin/docusaurus", ["build"], folder);
    },
    out: "build",
  },
  vitepress: {
    files: "public/lamplight",
    story: ["index.md", fence("controls=faults") + BY_SRC],
    unpublished: ["unpublished.md", fence("", SECRET)],
    build(folder) {
      const config = join(folder, ".vitepress/config.mjs");
      writeFileSync(config, readFileSync(config, "utf8").replace("  base,", '  base,\n  srcExclude: ["unpublished.md"],'));
      // A site may have a copy of the whole package, whose Markdown VitePress then compiles.
      for (const name of ["README.md", "docs"]) cpSync(join(PACKAGE, name), join(folder, "public/package", name), { recursive: true });
      npmInstall(folder, "vitepress@1.6.4", PLUGINS);
      run("node_modules/.bin/vitepress", ["build"], folder);
      // That copy quotes scripts, which the search index would then have.
      rmSync(join(folder, "public/package"), { recursive: true });
      run("node_modules/.bin/vitepress", ["build"], folder);
    },
    out: ".vitepress/dist",
    index: /localSearchIndex/,
  },
};

for (const [name, { files, story: [path, markup], unpublished, build, out, index }] of Object.entries(TOOLS)) {
  test(`${name} example`, async (t) => {
    const folder = temporary(`docs/embedding/${name}`);
    appendFileSync(join(folder, path), markup);
    writeFileSync(join(folder, dirname(path), "story.lamp"), STORY);
    if (unpublished) writeFileSync(join(folder, unpublished[0]), unpublished[1]);
    prepare(folder, ".", files);
    build?.(folder);
    assert.deepEqual(filesIn(join(folder, out)).filter((file) => readFileSync(join(folder, out, file)).includes("Embargoed")), []);
    const hasComment = (file) => /\.(html|txt|json)$/.test(file) && !file.startsWith("_sources") && readFileSync(join(folder, out, file)).includes("every highlighter");
    if (build) assert.deepEqual(filesIn(join(folder, out)).filter(hasComment), []);
    const url = await host(t, join(folder, out), "/docs/");
    if (build) await checkStatic(url, join(folder, out), index);
    await visit(url, async (page) => {
      const figures = page.locator("lamplight-cluster");
      await expect(figures).toHaveCount(3);
      await stepFigure(figures.first());
      for (const position of [1, 2]) await checkStory(figures.nth(position));
      assert.equal(await figures.nth(1).locator('[part="faults"]').isVisible(), markup.includes("controls=faults"));
      assert.deepEqual((await page.consoleMessages()).map((line) => line.text()).filter((text) => /hydrat|React/i.test(text)), []);
    });
  });
}

test("reveal.js: the deck's keys go through the stops of a fence", async (t) => {
  const folder = temporary();
  const scripts = ["reveal", "plugin/markdown", "plugin/highlight"].map((name) => `<script src="reveal/${name}.js"></script>`);
  writeFileSync(join(folder, "slides.md"), `## Failover\n${fence("speed=2")}\n---\n\nThe end\n`);
  writeFileSync(
    join(folder, "index.html"),
    `<!doctype html><meta charset="utf-8"><link rel="stylesheet" href="reveal/reveal.css"><script type="module" src="lamplight/lamplight.js"></script>
    <div class="reveal"><div class="slides"><section data-markdown="slides.md"></section></div></div>
    ${scripts.join("")}<script>Reveal.initialize({ plugins: [RevealMarkdown, RevealHighlight] })</script>`,
  );
  prepare(folder, ".", "lamplight");
  cpSync("tests/e2e/hosts/node_modules/reveal.js/dist", join(folder, "reveal"), { recursive: true });
  await visit(await host(t, folder), async (page) => {
    const [figure, next] = [page.locator("lamplight-cluster"), () => page.keyboard.press("ArrowRight")];
    await checkStory(figure, next);
    await expect(figure).toHaveAttribute("speed", "2");
    await expect(figure).toBeInViewport({ ratio: 0.99 });
    await next();
    await expect(page.locator("section.present")).toHaveText("The end");
  });
});

test("material: inline scenarios and fences survive instant navigation", async (t) => {
  const folder = npmInstall(temporary("tests/field/mkdocs-material"), PLUGINS);
  const config = join(folder, "mkdocs.yml");
  appendFileSync(config, `${/hooks: \[.*\]/.exec(readFileSync("docs/guides/FIGURES.md", "utf8"))[0]}\n`);
  appendFileSync(join(folder, "docs/inline.md"), `\n!!! note\n${indented(fence())}`);
  prepare(folder, "docs", "docs/lamplight");
  pipInstall(folder, MKDOCS, "mkdocs-material==9.8.3");
  // Instant navigation follows only the links in the sitemap, so the build needs the server's URL.
  mkdirSync(join(folder, "site"));
  const url = await host(t, join(folder, "site"), "/mk/");
  appendFileSync(config, `site_url: ${url}\n`);
  run("venv/bin/mkdocs", ["build", "--quiet"], folder);

  async function checkInline(page) {
    const figures = page.locator("lamplight-cluster");
    await expect(figures).toHaveCount(5);
    for (const index of [0, 1]) {
      const { place, stage } = await stepFigure(figures.nth(index));
      assert.deepEqual([place.seed, stage.parties.filter(({ address }) => "node" in address).length], ["7", 3]);
    }
    assert.equal((await stepFigure(figures.nth(2))).place.scenario, "raft/calm");
    await page.locator(".tabbed-labels").getByText("B").click();
    assert.equal((await stepFigure(figures.nth(3))).place.scenario, "paxos/calm");
    await checkStory(figures.nth(4));
  }

  async function navigateInstantly(page) {
    await stepFigure(page.locator("lamplight-cluster"));
    await page.evaluate(() => (window.isSameDocument = true));
    await page.getByRole("link", { name: "Next page" }).click();
    await checkInline(page);
    assert.equal(await page.evaluate(() => window.isSameDocument), true);
  }

  await checkStatic(`${url}inline/`, join(folder, "site"), /search_index\.json$/);
  await visit(`${url}inline/`, checkInline);
  // Material recreates each script of the new page without its type, so the browser tries to run the JSON.
  await visit(url, navigateInstantly, /^SyntaxError: Failed to execute 'replaceWith'/);
});
