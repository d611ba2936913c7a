import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";

test("the packager refuses a partial site, and keeps the previous package", (t) => {
  const root = mkdtempSync(join(tmpdir(), "lamplight-partial-"));
  t.after(() => rmSync(root, { recursive: true }));
  const [site, out] = [join(root, "site"), join(root, "package")];
  for (const folder of [site, out]) mkdirSync(folder);
  writeFileSync(join(site, "partial.json"), "{}");
  writeFileSync(join(out, "package.json"), "{}");
  const { status, stderr } = spawnSync(process.execPath, ["src/tools/site/package/package.mjs", site, out], { encoding: "utf8" });
  assert.match(stderr, /^Cannot package .*partial site.*make package/);
  assert.equal(status, 1);
  assert.deepEqual(readdirSync(out), ["package.json"]);
});
