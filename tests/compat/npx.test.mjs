// The commands, flags, exit statuses and output of `npx lamplight` in release f286690f. PACKAGE names another build to test.
// Compiling an engine takes minutes, so tests/installs.mjs and tests/sdk/ cover `build` and `--engine` beyond their arguments.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";

const folder = resolve(process.env.PACKAGE ?? "target/package");
const readJson = (...path) => JSON.parse(readFileSync(join(...path), "utf8"));
const { bin, version } = readJson(folder, "package.json");
const COMMAND = join(folder, bin.lamplight);
const LABS = "tests/compat/stored/f286690f/labs";
/** Grading takes seconds for each program, so only `make soak` grades every lab. labs.test.mjs opens all of the links. */
const isSampled = (lab) => Boolean(process.env.SOAK) || lab === "paxos";
/** Other sites link to these. */
const PAGES = ["index.html", "embed.html", "gallery.html", "embed/lamplight.js", "learn/index.html", "learn/teach.html"];

/** Asserts the exit status, and returns the standard output. */
function lamplight(expected, ...args) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...args], { cwd: LABS, encoding: "utf8", timeout: 300_000 });
  assert.equal(status, expected, `${args.join(" ")}\n${stdout}${stderr}`);
  return stdout;
}

function temporary(context) {
  const made = mkdtempSync(join(tmpdir(), "lamplight-npx-"));
  context.after(() => rmSync(made, { recursive: true }));
  return made;
}

test("the version and the help are printed", () => {
  for (const flag of ["--version", "-V"]) assert.equal(lamplight(0, flag), `lamplight ${version}\n`);
  for (const args of [[], ["help"], ["--help"], ["-h"]]) {
    const help = lamplight(0, ...args);
    assert.deepEqual(["serve", "site", "build", "grade"].filter((command) => !help.includes(command)), []);
  }
});

test("wrong usage exits with 2", () => {
  const wrong = ["sevre", "site", "serve --port 65536", "build --port 1", "grade lab/ecko echo.js", "grade lab/echo", "grade lab/echo echo.js --seeds 9..1"];
  for (const words of wrong) assert.equal(lamplight(2, ...words.split(" ")), "");
});

test("the flags for engines are accepted, and a missing crate or engine exits with 1", (context) => {
  const empty = temporary(context);
  lamplight(1, "build", empty, "--out", join(empty, "out"), "--dev", "--no-source");
  lamplight(1, "site", join(empty, "out"), "--engine", empty, "--engine", empty);
  lamplight(1, "serve", "--port", "0", "--engine", empty);
});

test("serve prints its address, and serves the site there", async (context) => {
  const server = spawn(process.execPath, [COMMAND, "serve", "--port", "0"], { stdio: ["ignore", "pipe", "inherit"] });
  context.after(() => server.kill());
  const { value: line } = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
  const [url] = /http:\/\/127\.0\.0\.1:\d+\//.exec(line);
  for (const page of PAGES) assert.equal((await fetch(url + page, { method: "HEAD" })).status, 200, page);
});

test("site updates a copy that the release recorded, and refuses to overwrite the user's file", (context) => {
  const site = temporary(context);
  writeFileSync(join(site, "index.html"), "old");
  lamplight(1, "site", site);
  writeFileSync(join(site, ".lamplight-site.json"), readFileSync(join(LABS, "../inputs/site-record.json")));
  lamplight(0, "site", site);
  assert.deepEqual(PAGES.filter((page) => !existsSync(join(site, page))), []);
  assert.match(readFileSync(join(site, "index.html"), "utf8"), /^<!doctype html>/i);
});

test("grade passes an exported draft, and names its checks", () => {
  const output = lamplight(0, "grade", "lab/echo", "echo.js", "--seeds", "900..902,77");
  assert.match(output, /^passed\techo\.js\t(\d+)\/\1\n/);
  for (const check of ["calm", "lost-request", "lost-response", "overtaken", "random"]) assert.match(output, new RegExp(`^\tpassed\t${check}(\t|$)`, "m"));
});

test("grade gives each unreadable submission a line", () => {
  for (const lab of "echo unique-ids broadcast causal crdt snapshot register commit paxos election replication".split(" ").filter(isSampled)) {
    assert.match(lamplight(2, "grade", `lab/${lab}`, "missing.js", "#run=3.damaged"), /^unreadable\tmissing\.js\t.+\nunreadable\t#run=3\.damaged\t.+\n/);
  }
});

for (const { file, lab, grade_exit: status } of readJson(LABS, "links.expected.json").filter(({ lab }) => isSampled(lab))) {
  test(`grade gives the program of ${file} the same verdict`, () => {
    const output = lamplight(status, "grade", `lab/${lab}`, file);
    assert.match(output, new RegExp(`^${status ? "failed" : "passed"}\t${file}\t\\d+/\\d+\n`));
    // A program that was not read whole would fail every check. Which one fails may change.
    assert.match(output, /^\tpassed\t/m);
    assert.equal(/^\tfailed\t[\w-]+\tseed \d+\t[^\t]+\t#run=\S+/m.test(output), status === 1, output);
  });
}
