import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { addDiscovery } from "../../src/site/discovery.mjs";

test("pages in both languages name each other, and the sitemap lists them", (t) => {
  const site = mkdtempSync(join(tmpdir(), "lamplight-discovery-"));
  t.after(() => rmSync(site, { recursive: true }));
  mkdirSync(join(site, "learn"));
  for (const path of ["embed.html", "learn/a&b.html", "learn/a&b.zh.html"]) writeFileSync(join(site, path), "<head></head>");
  addDiscovery(site, "https://example.org/sub/");
  const found = (path, pattern) => [...readFileSync(join(site, path), "utf8").matchAll(pattern)].map((match) => match.slice(1).join(" "));
  const [en, zh] = ["", ".zh"].map((suffix) => `https://example.org/sub/learn/a&amp;b${suffix}.html`);
  const alternates = (path) => found(path, /hreflang="(.*?)" href="(.*?)"/g);
  for (const path of ["learn/a&b.html", "learn/a&b.zh.html"]) assert.deepEqual(alternates(path), [`en ${en}`, `zh-Hans ${zh}`]);
  assert.deepEqual(alternates("embed.html"), []);
  assert.deepEqual(found("sitemap.xml", /<loc>(.*?)</g), [en, zh]);
});
