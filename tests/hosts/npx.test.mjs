// `npx lamplight serve` and `npx lamplight site`, from the installed tarball. PAGE names the site that the package was built from.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { filesIn, host, npmInstall, startServer, stepSite, tarball, temporary } from "./support.mjs";

const PAGE = process.env.PAGE ?? "dist";
const RECORD = ".lamplight-site.json";

let installed;
const project = () => (installed ??= npmInstall(temporary(), tarball()));

const lamplight = (args, locale = "en_US.UTF-8") =>
  spawnSync(process.execPath, ["node_modules/.bin/lamplight", ...args], { cwd: project(), encoding: "utf8", env: { ...process.env, LC_ALL: locale } });

function assertFails(args, status, pattern) {
  const result = lamplight(args);
  assert.match(result.stderr, pattern);
  assert.equal(result.status, status);
}

test("npx serve runs the workbench and the lessons on loopback", async (t) => {
  const url = await startServer(t, "npx", ["--no", "--", "lamplight", "serve", "--port", "0"], project());
  assert.equal(new URL(url).hostname, "127.0.0.1");
  await stepSite(url);
  const poster = "embed/posters/raft/calm.en.svg";
  assert.equal(await (await fetch(url + poster)).text(), readFileSync(join(PAGE, poster), "utf8"));
  assert.equal((await fetch(`${url}..%2Fsite.json`)).status, 404);
});

test("npx site copies every file of the site, and keeps the user's files", () => {
  const folder = temporary();
  writeFileSync(join(folder, "CNAME"), "example.org");
  assert.equal(lamplight(["site", folder]).status, 0);
  assert.deepEqual(filesIn(folder), [...filesIn(PAGE), "CNAME", RECORD].sort());
  assert.deepEqual(filesIn(PAGE).filter((name) => !readFileSync(join(PAGE, name)).equals(readFileSync(join(folder, name)))), []);
});

test("npx site updates an earlier copy, except for files that were edited", () => {
  const folder = temporary();
  const earlier = ["index.html", "removed.js", "edited.js"];
  for (const name of earlier) writeFileSync(join(folder, name), name === "edited.js" ? "mine" : "old");
  const hash = createHash("sha256").update("old").digest("hex");
  writeFileSync(join(folder, RECORD), JSON.stringify({ files: Object.fromEntries(earlier.map((name) => [name, hash])) }));
  assert.equal(lamplight(["site", folder]).status, 0);
  assert.equal(readFileSync(join(folder, "index.html"), "utf8"), readFileSync(join(PAGE, "index.html"), "utf8"));
  assert.deepEqual(earlier.filter((name) => existsSync(join(folder, name))), ["index.html", "edited.js"]);

  writeFileSync(join(folder, "index.html"), "mine");
  assertFails(["site", folder], 1, /Nothing was copied[^]*index\.html/);
  assert.equal(readFileSync(join(folder, "index.html"), "utf8"), "mine");
});

test("npx site writes nothing if a file, directory or link is in the way", () => {
  const [folder, elsewhere] = [temporary(), temporary()];
  writeFileSync(join(folder, "index.html"), "mine");
  mkdirSync(join(folder, "gallery.html"));
  symlinkSync(elsewhere, join(folder, "learn"));
  assertFails(["site", folder], 1, /gallery\.html\n.*index\.html\n.*learn\n$/);
  assert.deepEqual([readdirSync(folder).sort(), readdirSync(elsewhere)], [["gallery.html", "index.html", "learn"], []]);
  assertFails(["site", join(folder, "index.html")], 1, /is not a directory/);
});

test("npx explains wrong arguments, in English and Chinese", () => {
  assertFails(["site"], 2, /Invalid arguments[^]*lamplight site DIR/);
  assertFails(["serve", "--prot", "1"], 2, /Invalid arguments: serve --prot 1/);
  assertFails(["serve", "--port", "99999"], 2, /Invalid port "99999"/);
  for (const command of ["mdbook", "rules", "options"]) assertFails([command], 2, /cargo install/);
  assertFails(["check", "raft", "--json"], 2, /"check".*native CLI[^]*manual\/reference\/cli\.html#installing/);
  assert.match(lamplight(["mdbook"], "zh_CN.UTF-8").stderr, /未知命令/);
  assert.match(lamplight(["--version"]).stdout, /^lamplight \d+\.\d+\.\d+/);
});

test("a copied site runs below a sub-path", async (t) => {
  const folder = join(temporary(), "new/directory");
  assert.equal(lamplight(["site", folder]).status, 0);
  await stepSite(await host(t, folder, "/course/"));
});
