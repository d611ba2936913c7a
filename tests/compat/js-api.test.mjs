// The package keeps the JavaScript API of the last release. It may add to it. PACKAGE names another build to test.
// The element's events, parts and CSS properties need a browser: tests/e2e/specs/compat*.spec.js.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { describeApi } from "./js-api.mjs";
import { compile, createProject } from "./project.mjs";

test("nothing is removed or retyped", async () => {
  const current = new Set(await describeApi());
  const released = readFileSync("tests/compat/js-api.txt", "utf8").trim().split("\n");
  assert.deepEqual(released.filter((line) => !current.has(line)), []);
});

test("TypeScript that uses it still compiles", (context) => {
  assert.deepEqual(compile(createProject(context, ["tests/compat/consumer.ts"]), ["consumer.ts"]).errors, []);
});
