// `npx lamplight figures` and `npx lamplight render`.

import assert from "node:assert/strict";
import { copyFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { gunzipSync, gzipSync } from "node:zlib";
import { FIGURES, HEAD, lamplight, project } from "./project.mjs";
import { STORY, checkStory, expectPoster, fence, indented } from "./story.mjs";
import { PACKAGE, expect, filesIn, host, run, stepFigure, visit } from "./support.mjs";

const FALSE = "protocol raft\nexpect now n1 leads\n";

test("the packaged guide's first task works as it is written", async (t) => {
  const guide = readFileSync(join(PACKAGE, "docs/guides/FIGURES.md"), "utf8");
  assert.ok(guide.includes("`![A Raft failover](story.svg)`"));
  const block = (language) => guide.split(new RegExp(`\`\`\`${language}(?: .*)?\n`))[1].split("```")[0];
  const folder = project({ "post/story.lamp": block("lamp"), "post/index.html": block("html"), "post/second.md": fence("", block("lamplight")) });
  for (const [, line] of guide.matchAll(/^npx lamplight ([^#\n]*)/gm)) lamplight(folder, line.trim().split(" "));
  assert.match(readFileSync(join(folder, "story.svg"), "utf8"), /east wins the election[^]*@keyframes/);
  await visit(await host(t, join(folder, "post")), (page) => expect(page.locator(".sentence")).toHaveText("east wins the election."));
  assert.match(readFileSync(join(PACKAGE, "docs/reference/COMMANDS.md"), "utf8"), /## raft\n\n.*cas a 1 2.*\n.*transfer n2/);
});

test("figures names the file and line of every mistake, and writes nothing", () => {
  const folder = project({
    "a.md": `\uFEFF# Title\n${fence("", FALSE)}`.replaceAll("\n", "\r\n"),
    "b.md": `!!! note${indented(fence("", "protocol raft\ncrsh n1\n"))}`,
    "c.mdx": `<Tab>${fence("control=none", "protocol raft\nfigure controls=all\nfigure engine=x\n")}</Tab>\n\n<lamplight-cluster nodes={3} point="n4" />`,
    "d.rst": `.. code-block:: lamplight\n    :linenos:\n\n${indented(FALSE)}`,
    "e.html": `<lamplight-cluster\n  until="time > 1s">\n<script type="text/lamplight">\n${FALSE}</script></lamplight-cluster>\n<lamplight-cluster/>`,
    "f.md": '> <lamplight-cluster src="f.lamp"></lamplight-cluster>\n> <lamplight-cluster src="none.lamp"></lamplight-cluster>',
    "f.lamp": FALSE,
    "g.html": `<textarea data-template>${indented(fence("", FALSE))}</textarea>`,
    "listings.md": `\`<lamplight-cluster>\`\n\n~~~md${fence("", FALSE)}~~~\n${indented(fence("", FALSE))}\n\`\`\`lamp\n${FALSE}\`\`\`\n<!-- <lamplight-cluster> -->`,
    "listings.rst": `Write::\n\n${indented(`.. code-block:: lamplight\n\n${indented(FALSE)}`)}`,
  });
  for (const locale of ["en_US.UTF-8", "zh_CN.UTF-8"]) {
    const { stderr } = lamplight(folder, FIGURES, 1, locale);
    assert.equal(stderr.match(/^\S+:\d+(?=: )/gm).join(" "), "a.md:5 b.md:4 c.mdx:4 c.mdx:5 c.mdx:2 c.mdx:9 d.rst:5 e.html:5 e.html:7 f.lamp:2 f.md:2 g.html:4", stderr);
  }
  assert.ok(!existsSync(join(folder, "out")));
});

test("figures checks every kind of fence that the browser runs", () => {
  const infos = ["{ .lamplight #id }", "{#id .lamplight}", "lamplight{1,3}", "lamplight:line-numbers"];
  const pages = Object.fromEntries(infos.map((info, index) => [`${index}.md`, `\`\`\`${info}\n${FALSE}\`\`\`\n`]));
  const folder = project({ ...pages, "4.html": `<pre data-language="lamplight">${FALSE}</pre>`, "braces.md": readFileSync("tests/field/figures/braces.md") });
  assert.equal(lamplight(folder, FIGURES, 1).stderr.match(/^\S+:\d+(?=: )/gm).join(" "), "0.md:3 1.md:3 2.md:3 3.md:3 4.html:2 braces.md:22");
});

test("figures warns about a repeated stop, and prints the steps between stops", () => {
  const script = 'protocol raft\nformat 2\nnodes 3\nsay "Start."\nsay "Again."\nfire election timer of n1\nwhen n1 leads: say "Elected."\n';
  const { stdout, stderr } = lamplight(project({ "a.md": fence("", script) }), [...FIGURES, "--steps"]);
  assert.deepEqual(stderr.match(/a\.md:\d+(?=: This stop has the same picture)/g), ["a.md:7"]);
  assert.match(stdout, /a\.md:7: Again\.\n[^]*\d+ {2}.*vote[^]*a\.md:9: Elected\./);
});

test("figures draws only what has changed, with the same files and warnings", () => {
  const script = (caption) => `protocol raft\nnodes 3\nsay "Start."\nsay "${caption}"\n`;
  const folder = project({ "a.md": fence("", script("Again.")), "b.md": fence("", script("Once more.")) });
  const prepare = () => {
    rmSync(join(folder, "out"), { recursive: true, force: true });
    const { stdout, stderr } = lamplight(folder, FIGURES);
    const files = filesIn(join(folder, "out")).map((name) => [name, readFileSync(join(folder, "out", name))]);
    return { drawn: stdout.match(/(?<=Drawing the figure in )\S+md/g), stderr, files };
  };
  const first = prepare();
  assert.deepEqual(first.drawn, ["a.md", "b.md"]);
  assert.deepEqual(prepare(), { ...first, drawn: null });

  project({ "a.md": `A new line.\n${fence("", script("Again."))}`, "b.md": fence("", script("Edited.")) }, folder);
  const edited = prepare();
  assert.deepEqual(edited.drawn, ["b.md"]);
  assert.deepEqual([first, edited].map(({ stderr }) => /a\.md:(\d+)/.exec(stderr)[1]), ["6", "7"]);
  assert.match(readFileSync(join(folder, "out/stills.json"), "utf8"), /Edited\./);

  for (const name of filesIn(join(folder, ".cache"))) project({ [join(".cache", name)]: "damaged" }, folder);
  assert.deepEqual(prepare(), { ...edited, drawn: ["a.md", "b.md"] });
});

test("figures warns about a label that a long name cuts off, with its stop and the width", () => {
  const script = (name) => `protocol two-phase-commit\nformat 2\nnodes 3\nname n2 "${name}"\nsay n2 "Start."\n`;
  const warnings = (name) => lamplight(project({ "a.md": fence("", script(name)) }), FIGURES).stderr;
  assert.match(warnings("WWWWWWWWWWWWWWWWWWWW"), /a\.md:7: Stop 1 at 688 px: “.+…” is cut off/);
  assert.doesNotMatch(warnings("orders"), /Stop 1/);
});

test("a reader can pause the poster of a figure without stops", async (t) => {
  const folder = project({ "index.html": `${HEAD}<lamplight-cluster scenario="raft/calm" until="any node leads" loading="manual"></lamplight-cluster>` });
  lamplight(folder, FIGURES);
  await visit(await host(t, folder), async (page) => {
    const figure = page.locator("lamplight-cluster");
    await expectPoster(figure);
    await figure.getByRole("button", { name: "Pause" }).press("Enter");
    await expect(figure.getByRole("button", { name: "Play" })).toBeFocused();
    await page.goto(await figure.locator("img").evaluate((image) => image.src));
    await expect(page.locator("text:visible", { hasText: /leads/ }).first()).toBeVisible();
    assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
  });
});

test("figures copies only what is used, and leaves other files alone", () => {
  const folder = project({ "a.md": fence("", "protocol raft\n"), "out/mine.txt": "mine" });
  const large = () => filesIn(join(folder, "out")).filter((name) => /wasm|mine|editor|\.map/.test(name)).map((name) => name.replace(/-[0-9a-f]{16}\./, "-HASH."));
  lamplight(folder, FIGURES);
  assert.deepEqual(large(), ["engines/raft_bg-HASH.wasm", "mine.txt"]);
  lamplight(project({ "a.md": fence("", "protocol paxos\n") }, folder), FIGURES);
  assert.deepEqual(large(), ["engines/paxos_bg-HASH.wasm", "mine.txt"]);
  assert.match(lamplight(project({ "out/lamplight.js": "mine" }, folder), FIGURES, 1).stderr, /Nothing was copied[^]*lamplight\.js/);
  assert.match(lamplight(project({ "a.md": "" }, folder), FIGURES, 1).stderr, /Found no/);
});

test("figures publishes no comment and nothing of a draft, and the plugins nothing of a page that was not built", async () => {
  const script = (word) => `protocol raft\n# ${word} comment\nnodes 3\nsay "${word} caption"\n`;
  const figures = (word) => `${fence(`caption=${word}`, script(word))}\n<lamplight-cluster src="${word}.lamp"></lamplight-cluster>\n`;
  const folder = project({
    "a.md": figures("Public"),
    "b.md": `---\ndraft: true\n---\n${figures("Draft")}`,
    "book/book.toml": "",
    "book/src/SUMMARY.md": "- [One](./one.md)\n<!-- - [Two](two.md) -->\n",
    "book/src/one.md": "{{#include part.md}}",
    "book/src/part.md": fence("", script("Included")),
    "book/src/two.md": fence("", script("Draft chapter")),
    "c.md": figures("Excluded").replace(" caption=Excluded", ""),
    ...Object.fromEntries(["Public", "Draft", "Excluded"].map((word) => [`${word}.lamp`, script(`${word} file`)])),
  });
  const contentOf = (name) => (name.endsWith(".bin") ? gunzipSync : String)(readFileSync(join(folder, "out", name)));
  const published = () => filesIn(join(folder, "out")).filter((name) => !name.endsWith(".wasm")).map(contentOf).join();
  assert.match(lamplight(folder, FIGURES).stdout, /Figures checked: 8/);
  assert.doesNotMatch(published(), /Draft( |\.lamp|")|(Public|Excluded|Included)( file)? comment/);
  for (const word of ["Included", "Excluded"]) assert.ok(published().includes(`${word} caption`), word);

  const plugins = await import(pathToFileURL(join(PACKAGE, "plugins/stills.js")));
  const python = (code) => run("python3", ["-B", "-c", `from lamplight_stills import *; ${code}`], folder, { PYTHONPATH: join(PACKAGE, "plugins") });
  const element = python(`print(Stills(Path("out"), "en").element(${JSON.stringify(script("Public"))}))`);
  const attributes = new Map(plugins.elementOf(script("Public"), { out: join(folder, "out") }).attributes);
  for (const text of [element, attributes.get("data-script")]) assert.match(text, /protocol raft\n\nnodes 3/);

  for (const finish of [() => python('remove_unpublished(Path("."), "out")'), () => plugins.removeUnpublished(folder)]) {
    lamplight(folder, FIGURES);
    project({ "a.html": `${element}<lamplight-cluster src="Public.lamp"></lamplight-cluster>` }, folder);
    await finish();
    rmSync(join(folder, "a.html"));
    assert.doesNotMatch(published(), /Excluded/);
    for (const kept of ["Public caption", 'say "Public file caption"']) assert.ok(published().includes(kept), kept);
  }
});

test("figures runs a script with a figure's settings, and refuses one src for two files", () => {
  const script = 'protocol raft\nnodes 3\ncrash n5\nsay "n5 is down."\n';
  const folder = project({ "a.md": fence("nodes=5", script) });
  lamplight(folder, FIGURES);
  assert.match(readFileSync(join(folder, "out/stills.json"), "utf8"), /listitem\W+n5 is down\./);
  assert.match(lamplight(folder, ["render", "a.md", "--stop", "1"]).stdout, /n5 is down\./);
  assert.match(lamplight(project({ "a.md": fence("nodes=5", `${script}expect now n4 is down\n`) }, folder), FIGURES, 1).stderr, /^a\.md:\d+: .*n4 is down/);

  const page = '<lamplight-cluster src="s.lamp"></lamplight-cluster>';
  const twins = project({ "a/p.html": page, "a/s.lamp": "protocol raft\n", "b/p.html": page, "b/s.lamp": "protocol paxos\n" });
  assert.match(lamplight(twins, FIGURES, 1).stderr, /^b\/p\.html:1: src="s\.lamp" names another file/);
});

test("the poster of a guided figure without a recording costs under 90 KB, and is not shrunk on a phone", async (t) => {
  const script = STORY.replace("figure ", 'figure views="stage sentence diagram" ');
  const folder = project({ "index.html": `${HEAD}<body style="width: 343px"><pre><code class="language-lamplight">${script.replaceAll("<", "&lt;")}</code></pre>` });
  lamplight(folder, FIGURES);
  await visit(await host(t, folder), async (page) => {
    const figure = page.locator("lamplight-cluster");
    await expectPoster(figure);
    await expect(figure.locator("img")).toHaveCSS("color-scheme", "light");
    assert.ok(await figure.locator("img").evaluate((image) => image.width >= image.naturalWidth && image.height >= image.naturalHeight));
    const paths = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => new URL(name).pathname));
    const bytes = paths.filter((path) => path.startsWith("/out/")).reduce((sum, path) => sum + gzipSync(readFileSync(join(folder, path))).length, 0);
    t.diagnostic(`${bytes} bytes, gzipped`);
    assert.ok(bytes < 90_000);
    await checkStory(figure);
  });
});

test("an editable lab gets its engine and editor, and a single file finds fences", async (t) => {
  const folder = project({
    "index.html": `${HEAD}<lamplight-cluster editable><script type="text/plain">for (const peer of node.peers) node.send(peer, { type: "hi" }); node.on("hi", () => {});</script></lamplight-cluster>`,
    "single.html": '<script src="single.js"></script><pre><code class="language-lamplight">protocol raft</code></pre>',
  });
  lamplight(folder, ["figures", "index.html", "--out", "out"]);
  copyFileSync(join(PACKAGE, "single/lamplight-raft.js"), join(folder, "single.js"));
  const url = await host(t, folder);
  for (const name of ["index.html", "single.html"]) await visit(url + name, (page) => stepFigure(page.locator("lamplight-cluster")));
});

test("render draws what it is asked for, or says what is missing", () => {
  const folder = project({ "story.lamp": STORY, "false.lamp": FALSE });
  const render = (line, status) => lamplight(folder, ["render", ...line.split(" ")], status);
  assert.match(render("story.lamp --animate --width 400 --lang zh").stdout, /^<svg[^>]* width="400"[^>]* lang="zh/);
  assert.match(render("raft/calm --animate --step 20").stdout, /@keyframes/);
  assert.match(render("false.lamp --animate --output a.svg", 1).stderr, /^false\.lamp:2: /);
  assert.match(render("raft/calm --animate", 2).stderr, /--step or --until/);
  assert.match(render("story.lamp --animate --width 9", 2).stderr, /320 to 1600/);
  assert.match(render("story.lamp --animate --output story.lamp", 2).stderr, /End the name in \.svg/);
  assert.deepEqual(filesIn(folder), ["false.lamp", "story.lamp"]);
});
