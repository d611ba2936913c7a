// The manual's build on small repositories, and the links of the built manual. `PAGE=target/dev-page` selects another build.

import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { buildManual } from "../../src/tools/site/manual/manual.mjs";

/** Builds a repository that has these files, for a site that has only Raft. */
function build(sources) {
  const root = mkdtempSync(join(tmpdir(), "lamplight-manual-"));
  try {
    for (const [path, text] of Object.entries({ "README.md": "# Home", "docs/guides/B.md": "# B\n## Part", ...sources })) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), text);
    }
    const { files, problems } = buildManual(root, ["raft"]);
    return { files, problems, text: (path) => /<main[^]*<\/main>/.exec(files.get(path))[0] };
  } finally {
    rmSync(root, { recursive: true });
  }
}

const valuesOf = (attribute, html) => [...html.matchAll(new RegExp(`<[a-z][^<>]* (?:${attribute})="([^"]*)"`, "g"))].map(([, value]) => value);

test("anchors are GitHub's", () => {
  const { text } = build({ "README.md": "# `check --seeds` & more\n## Run\n## Run\n## Run 1\n### What's [new](#run)?\n## 安装（npm）\n## held_for_disk" });
  assert.deepEqual(valuesOf("id", text("index.html")).slice(1), ["check---seeds--more", "run", "run-1", "run-1-1", "whats-new", "安装npm", "held_for_disk"]);
});

test("a link leads to a page, a copy or a listing, or becomes text", () => {
  const { files, problems, text } = build({
    "docs/guides/ADDING_A_PROTOCOL.md": "# A\n[1](B.md#part) [README.md](../../README.md) [3](../x.json) [4](../examples/) [5](https://example.org/) [`lib`](../../src/lib.rs)",
    "docs/x.json": "{}",
    "docs/unused.json": "{}",
    "docs/examples/a b/index.html": "<script></script>",
    "docs/examples/target/output": "",
    "src/lib.rs": "",
  });
  assert.deepEqual(problems, []);
  const html = text("guides/adding-a-protocol.html");
  assert.deepEqual(valuesOf("href", html), ["b.html#part", "../index.html", "../x.json", "../examples/index.html", "https://example.org/"]);
  assert.match(html, />Home<\/a>.*<\/a> <code>lib<\/code><\/p>/);
  assert.deepEqual(valuesOf("href", text("examples/index.html")), ["a%20b/index.html.txt"]);
  assert.deepEqual([...files.keys()].filter((path) => !/\.html$|^(search|outline)\./.test(path)), ["x.json", "examples/a b/index.html.txt"]);
});

test("a mistake is reported with its file and line", () => {
  const { problems } = build({ "README.md": "# Home\n\nOne\n[two](docs/guides/B.md#gone)\n\n| a |\n|---|\n| b |\n| ![c](src/gone.svg) |\n\n`[code](gone.md)` [up](../)" });
  assert.deepEqual(problems.map((problem) => problem.split('": ')[0]), ['README.md:4: Dead link "docs/guides/B.md#gone', 'README.md:9: Dead link "src/gone.svg', 'README.md:11: Dead link "../']);
  assert.match(build({ "docs/guides/C.zh.md": "No title" }).problems.join("\n"), /C\.zh\.md:1: The page needs a title.*\n.*docs\/guides\/C\.md, does not exist/);
});

test("a Chinese reader stays on Chinese pages, and is told when the text is English", () => {
  const { files, text } = build({
    "README.md": "# Home\n\nEnglish | [中文](README.zh.md)\n\n## Use",
    "README.zh.md": "# 首页\n\n[English](README.md) | 中文\n\n## 用法\n第一行，\n第二行 [B](docs/guides/B.md#part)",
    "docs/guides/B.md": "# B\n## Part\n[use](../../README.md#use)",
  });
  for (const path of ["index.html", "index.zh.html"]) assert.doesNotMatch(text(path), /English|中文/);
  assert.match(text("index.zh.html"), /第一行，第二行 <a href="guides\/b\.zh\.html#part">/);
  assert.match(text("guides/b.zh.html"), /暂无中文版[^]*<article lang="en">[^]*href="\.\.\/index\.zh\.html#用法"/);
  assert.match(files.get("guides/b.zh.html"), /data-lang="en" href="b\.html"/);
  assert.deepEqual(JSON.parse(files.get("search.zh.json")).map(({ title }) => title), ["首页", "用法", "B", "Part"]);
});

test("an image of a script is a live figure if the site has its engine", () => {
  const names = ["raft", "zab", "still"];
  const { files, text } = build({
    "docs/guides/B.md": `# B\n${names.map((name) => `![${name}](../screenshots/${name}.svg)`).join("\n\n")}`,
    ...Object.fromEntries(names.map((name) => [`docs/screenshots/${name}.svg`, "<svg/>"])),
    "docs/scripts/raft.lamp": "# protocol zab\nscenario raft/calm",
    "docs/scripts/zab.lamp": "protocol zab",
  });
  const figures = text("guides/b.html").match(/<lamplight-cluster.*<\/lamplight-cluster>/g);
  assert.equal(figures.length, 1);
  assert.deepEqual(valuesOf("src", figures[0]), ["../scripts/raft.lamp", "../screenshots/raft.svg"]);
  assert.ok(files.has("scripts/raft.lamp"));
  assert.deepEqual(valuesOf("alt", text("guides/b.html")), names);
});

test("code stays code, comments are dropped, and HTML is text", () => {
  const html = build({ "README.md": '# Home\n<!-- hidden -->\n```lamplight title="a.lamp"\n<!-- shown -->\n```\n<script>1</script>\n\nA <img src=x> <!-- hidden -->\n\n| a |\n|--:|\n| 1 |' }).text("index.html");
  assert.match(html, /<figcaption>a\.lamp<\/figcaption><pre tabindex="0"[^>]*><code>&lt;!-- shown/);
  assert.doesNotMatch(html, /hidden|<script|<img|lamplight|style=/);
});

test("every link of the built manual, its search and `npx lamplight` leads to a file and an anchor", () => {
  const folder = process.env.PAGE || "dist";
  // A sub-path, so that a link that assumes the root of the host fails.
  const site = "https://example.org/some/sub-path/";
  const read = (path) => readFileSync(join(folder, path), "utf8");
  const pages = readdirSync(join(folder, "manual"), { recursive: true }).filter((name) => name.endsWith(".html")).map((name) => `manual/${name}`);
  const anchors = new Map(pages.map((path) => [path, valuesOf("id", read(path))]));
  const links = [
    ...pages.flatMap((path) => valuesOf("href|src", read(path)).filter((href) => !/^\w+:/.test(href)).map((href) => [path, href])),
    ...["en", "zh"].flatMap((lang) => JSON.parse(read(`manual/search.${lang}.json`)).map(({ href }) => ["learn/", href])),
    ...readFileSync("src/tools/site/package/npx/messages.mjs", "utf8").match(/manual\/[\w/.-]+\.html(#[\w-]+)?/g).map((href) => ["", href]),
  ];
  const dead = links.filter(([from, href]) => {
    const [path, anchor] = decodeURIComponent(new URL(href, site + from).href.replace(site, "").replace(/\?[^#]*/, "")).split("#");
    return anchor && path.endsWith(".html") ? !anchors.get(path)?.includes(anchor) : !existsSync(join(folder, path));
  });
  assert.deepEqual(dead, []);
});
