// The server behind `make serve`, `npx lamplight serve` and the tests.

import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { serve } from "../../src/tools/site/serve.mjs";

// A package that npx has installed is below a folder whose name starts with a dot.
const root = mkdtempSync(join(tmpdir(), ".lamplight-"));
after(() => rmSync(root, { recursive: true }));
const folder = join(root, "site");
for (const path of ["outside.svg", ...["index.html", "learn/index.html", "a.wasm", "a.js", "a.rs", "课 100%.lamp"].map((name) => `site/${name}`)]) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), path);
}

async function start(t, options) {
  const site = await serve({ folder, ...options });
  t.after(site.close);
  return site;
}

test("files, aliases and an overlay appear below the base path, with types that a browser accepts", async (t) => {
  const overlay = (path) => (["a.js", "lib.rs"].includes(path) ? Buffer.from("overlay") : undefined);
  const { url, origin } = await start(t, { base: "sub/path", aliases: new Map([["poster.svg", join(root, "outside.svg")]]), overlay });
  assert.match(url, /^http:\/\/127\.0\.0\.1:\d+\/sub\/path\/$/);
  const expected = [
    ["", "text/html; charset=utf-8", "site/index.html"],
    ["a.wasm?hash=1", "application/wasm", "site/a.wasm"],
    ["a.rs", "text/plain; charset=utf-8", "site/a.rs"],
    [encodeURIComponent("课 100%.lamp"), "text/plain; charset=utf-8", "site/课 100%.lamp"],
    ["poster.svg", "image/svg+xml", "outside.svg"],
    ["a.js", "text/javascript; charset=utf-8", "overlay"],
    ["lib.rs", "text/plain; charset=utf-8", "overlay"],
  ];
  for (const [path, type, text] of expected) {
    const response = await fetch(url + path);
    const headers = ["content-type", "cache-control", "etag", "last-modified", "access-control-allow-origin"].map((name) => response.headers.get(name));
    assert.deepEqual([...headers, await response.text()], [type, "no-cache", null, null, "*", text]);
  }
  assert.equal((await fetch(`${origin}/a.wasm`)).status, 404);
});

test("a folder's address gets its trailing slash, and keeps its query", async (t) => {
  const { url } = await start(t, { base: "/sub/path/" });
  assert.equal((await fetch(`${url}learn?a=1`)).url, `${url}learn/?a=1`);
  assert.equal((await fetch(`${url.slice(0, -1)}?a=1`)).url, `${url}?a=1`);
});

test("only the folder's files can be read, and nothing can be written", async (t) => {
  const { url } = await start(t);
  for (const path of ["..%2Foutside.svg", "missing.js", "a.js/", "%", "%00", "%ED%A0%80"]) assert.equal((await fetch(url + path)).status, 404, path);
  assert.equal((await fetch(`${url}a.js`, { method: "PUT" })).status, 405);
});

test("a site that is not shared answers only its own pages", async (t) => {
  const { url } = await start(t, { shared: false });
  for (const [host, status] of [["localhost:1", 200], ["127.0.0.1", 200], ["another.example", 403]]) {
    const [response] = await once(get(url, { headers: { host } }), "response");
    assert.deepEqual([response.resume().statusCode, response.headers["access-control-allow-origin"]], [status, undefined]);
  }
});
