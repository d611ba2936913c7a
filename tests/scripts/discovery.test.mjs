import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { addDiscovery, withoutDiscovery } from "../../src/tools/site/discovery.mjs";
import { preview } from "../../src/tools/site/html.mjs";
import { textOf } from "../../src/tools/site/package/npx/restamp.mjs";

test("pages in both languages name each other, and the sitemap lists them, but not in a copy for another host", (t) => {
  const site = mkdtempSync(join(tmpdir(), "lamplight-discovery-"));
  t.after(() => rmSync(site, { recursive: true }));
  mkdirSync(join(site, "learn"));
  const pages = ["embed.html", "learn/a&b.html", "learn/a&b.zh.html"];
  const html = `<head>\n${preview({ title: "T", summary: "S", root: "../", image: "tours/raft.png" })}</head>`;
  for (const path of pages) writeFileSync(join(site, path), html);
  writeFileSync(join(site, "offline.js"), 'const LAMPLIGHT_MANIFEST = {"id":"0","files":{"sitemap.xml":[]}};\n');
  addDiscovery(site, "https://example.org/sub/");
  const found = (path, pattern) => [...readFileSync(join(site, path), "utf8").matchAll(pattern)].map((match) => match.slice(1).join(" "));
  const [en, zh] = ["", ".zh"].map((suffix) => `https://example.org/sub/learn/a&amp;b${suffix}.html`);
  const alternates = (path) => found(path, /hreflang="(.*?)" href="(.*?)"/g);
  for (const path of ["learn/a&b.html", "learn/a&b.zh.html"]) assert.deepEqual(alternates(path), [`en ${en}`, `zh-Hans ${zh}`]);
  assert.deepEqual(alternates("embed.html"), []);
  assert.deepEqual(found("sitemap.xml", /<loc>(.*?)</g), [en, zh]);
  assert.deepEqual(found("learn/a&b.html", /og:image" content="(.*?)"/g), ["https://example.org/sub/tours/raft.png"]);

  const copy = withoutDiscovery(new Map([...pages, "offline.js", "sitemap.xml"].map((path) => [path, join(site, path)])));
  assert.deepEqual([...copy.keys()], [...pages, "offline.js"]);
  for (const path of pages) assert.equal(textOf(copy, path), html);
  assert.doesNotMatch(textOf(copy, "offline.js"), /sitemap/);
});
