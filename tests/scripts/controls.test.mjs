// Every row of the list of controls names an end-to-end test that exists.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";

const rows = readFileSync("tests/e2e/CONTROLS.md", "utf8")
  .split("\n")
  .filter((line) => line.startsWith("| ") && !line.startsWith("| control |"));

function titlesOf(spec) {
  const path = `tests/e2e/specs/${spec}`;
  return existsSync(path) ? [...readFileSync(path, "utf8").matchAll(/\btest(?:\.step)?\((["`])(.*?)\1,/g)].map(([, , title]) => title) : [];
}

function namesTest(row) {
  const tests = row.slice(0, -2).split(" | ").at(-1).split(/; (?=`)/);
  return tests.every((named) => {
    const [, spec, part] = /^`([\w-]+\.spec\.js)`: (.+)$/.exec(named) ?? [];
    return titlesOf(spec).some((title) => title.includes(part));
  });
}

test("every control's row names a spec and a part of the title of a test or step", () => {
  assert.notEqual(rows.length, 0);
  assert.deepEqual(rows.filter((row) => !namesTest(row)), []);
});
