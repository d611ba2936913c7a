// The commands, flags, exit statuses and output of `npx lamplight` that the manual shows, also on the data of earlier releases.
// PACKAGE names another build to test.
// Compiling an engine takes minutes, so tests/installs.mjs and tests/sdk/ cover `build` and `--engine` beyond their arguments.

import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { test } from "node:test";

const folder = resolve(process.env.PACKAGE ?? "target/package");
const readJson = (...path) => JSON.parse(readFileSync(join(...path), "utf8"));
const { bin, version } = readJson(folder, "package.json");
const COMMAND = join(folder, bin.lamplight);
const LABS = "tests/compat/stored/f286690f/labs";
const LATER = resolve("tests/compat/stored/a3181632");
const TOURS = resolve("tests/compat/stored/09c41c5b");
/** Grading takes seconds for each program, so only `make soak` grades every lab. labs.test.mjs opens all of the links. */
const isSampled = (lab) => Boolean(process.env.SOAK) || lab === "paxos";
/** Other sites link to these. */
const PAGES = ["index.html", "embed.html", "gallery.html", "embed/lamplight.js", "learn/index.html", "learn/teach.html"];

/** The checks of the labs that a3181632 added. */
const CHECKS = {
  kv: "retry concurrent failover stale-read bounded restart restriction lagging installed late-snapshot random",
  gossip: "calm load duplicate loss partition random",
  saga: "calm shortage concurrent duplicate repeat empty-rollback late-try late-try-restart lost-confirm participant-crash undecided decided random",
};

/** Asserts the exit status, and returns both outputs. */
function run(expected, ...args) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [COMMAND, ...args], { cwd: LABS, encoding: "utf8", timeout: 300_000 });
  assert.equal(status, expected, `${args.join(" ")}\n${stdout}${stderr}`);
  return { stdout, stderr };
}

const lamplight = (expected, ...args) => run(expected, ...args).stdout;

function temporary(context) {
  const made = mkdtempSync(join(tmpdir(), "lamplight-npx-"));
  context.after(() => rmSync(made, { recursive: true }));
  return made;
}

test("the version and the help are printed", () => {
  for (const flag of ["--version", "-V"]) assert.equal(lamplight(0, flag), `lamplight ${version}\n`);
  for (const args of [[], ["help"], ["--help"], ["-h"]]) {
    const help = lamplight(0, ...args);
    assert.deepEqual(["serve", "site", "build", "grade", "figures", "render"].filter((command) => !help.includes(command)), []);
  }
});

test("wrong usage exits with 2", () => {
  const wrong = ["sevre", "site", "serve --port 65536", "build --port 1", "grade lab/ecko echo.js", "grade lab/echo", "grade lab/echo echo.js --seeds 9..1"];
  wrong.push("figures .", "render raft/calm", "grade lab/echo echo.js --class .");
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

  lamplight(0, "site", site, "--students");
  assert.deepEqual(PAGES.filter((page) => !existsSync(join(site, page))), ["learn/teach.html"]);
  for (const page of ["manual/index.html", "learn/review.html"]) assert.ok(existsSync(join(site, page)), page);
});

test("site writes every page of 09c41c5b, with its anchors", (context) => {
  const site = temporary(context);
  lamplight(0, "site", site);
  const pages = readFileSync(join(TOURS, "pages.txt"), "utf8").trim().split("\n").map((line) => line.split(" "));
  assert.deepEqual(pages.map(([path]) => path).filter((path) => !existsSync(join(site, path))), []);
  for (const [path, ...anchors] of pages.filter((words) => words.length > 1)) {
    const html = readFileSync(join(site, path), "utf8");
    assert.deepEqual(anchors.filter((id) => !html.includes(` id="${id}"`)), [], path);
  }
});

test("figures updates a copy that the release recorded, with the engines in use and a poster", (context) => {
  const out = temporary(context);
  writeFileSync(join(out, "lamplight.js"), "old");
  writeFileSync(join(out, ".lamplight-figures.json"), readFileSync(join(LATER, "inputs/figures-record.json")));
  lamplight(0, "figures", join(LATER, "site"), "--out", out);
  const written = readdirSync(out, { recursive: true });
  assert.deepEqual(written.flatMap((path) => /^engines\/(.+)_bg.*\.wasm$/.exec(path)?.[1] ?? []).sort(), ["paxos", "raft", "two-phase-commit"]);
  assert.ok(written.includes("lamplight.css") && written.some((path) => path.endsWith(".svg")), written.join());
  assert.notEqual(readFileSync(join(out, "lamplight.js"), "utf8"), "old");
});

test("figures finds the code blocks that 09c41c5b added, and --steps lists the steps before each stop", (context) => {
  const out = temporary(context);
  const output = lamplight(0, "figures", join(TOURS, "site"), "--out", out, "--steps");
  assert.deepEqual(readdirSync(join(out, "engines")).flatMap((name) => /^(.+)_bg.*\.wasm$/.exec(name)?.[1] ?? []).sort(), ["paxos", "raft", "two-phase-commit"]);
  assert.match(output, /page\.md:5: No value is chosen yet\.\n( *\d+ .*\n)+.*page\.md:8: Tea is chosen\.$/m);
});

test("a false claim makes figures and render exit with 1 and write nothing", (context) => {
  const docs = temporary(context);
  writeFileSync(join(docs, "false.lamp"), 'protocol raft\nexpect now n1 leads\nsay "n1 leads."\n');
  writeFileSync(join(docs, "page.html"), '<lamplight-cluster src="false.lamp"></lamplight-cluster>');
  assert.match(run(1, "figures", docs, "--out", join(docs, "out")).stderr, /^\S*false\.lamp:2: /m);
  lamplight(1, "render", join(docs, "false.lamp"), "--animate", "--output", join(docs, "out"));
  assert.ok(!existsSync(join(docs, "out")));
});

test("render draws an animation with the author's captions, and a still", (context) => {
  const script = join(LATER, "inputs/guided.lamp");
  const animation = lamplight(0, "render", script, "--animate", "--width", "340", "--height", "400", "--lang", "zh");
  assert.match(animation, /^<svg [^>]*\bwidth="340"[^]*east wins the election\./);
  const file = join(temporary(context), "still.svg");
  assert.equal(lamplight(0, "render", "paxos/calm", "--step", "5", "--output", file), "");
  for (const still of [readFileSync(file, "utf8"), lamplight(0, "render", "paxos/calm", "--until", "step >= 5", "--poster")]) assert.match(still, /^<svg /);
});

test("render animates every run of a tour in the given time, with the author's Chinese captions", () => {
  const script = join(TOURS, "inputs/tour.lamp");
  const animation = lamplight(0, "render", script, "--animate", "--seconds", "12", "--lang", "zh");
  for (const text of ["写入已确认。", "Another run has another leader."]) assert.ok(animation.includes(text), text);
  assert.match(animation, /\b(12s|12000ms)\b/);
  lamplight(2, "render", script, "--animate", "--seconds", "1");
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

test("grade names the checks of the later labs", (context) => {
  const file = join(temporary(context), "unfinished.js");
  writeFileSync(file, 'node.on("read", () => {');
  for (const lab of process.env.SOAK ? Object.keys(CHECKS) : ["gossip"]) {
    const ids = JSON.parse(lamplight(1, "grade", `lab/${lab}`, file, "--json"))[0].checks.map(({ id }) => id);
    assert.deepEqual(CHECKS[lab].split(" ").filter((id) => !ids.includes(id)), [], lab);
  }
});

test("grade reads a saved run, adds a private script, and prints JSON", () => {
  const [result] = JSON.parse(lamplight(1, "grade", "lab/echo", join(LATER, "labs/class/ada.json"), "--script", join(LATER, "labs/secret.lamp"), "--json"));
  const checks = Object.fromEntries(result.checks.map(({ id, ...check }) => [id, check]));
  assert.deepEqual([result.verdict, typeof result.reason, checks.calm.status, checks["private/secret"].status], ["failed", "string", "passed", "failed"]);
  assert.match(checks["private/secret"].details.join("\t"), /^seed \d+\t[^\t]+\t#run=\S+$/);
});

test("grade --class prints a folder as CSV, and finds a link inside text", () => {
  const rows = lamplight(2, "grade", "lab/echo", "--class", join(LATER, "labs/class")).trimEnd().split(/\r?\n/);
  assert.equal(rows[0], '\ufeff"submission","verdict","reason"');
  assert.deepEqual(rows.slice(1).map((row) => row.split(",", 2).join()), ['"ada.json","failed"', '"bo.md","failed"', '"cy.txt","unreadable"']);
});

test("grade --class accepts a released solution of a foundations challenge in a sheet", (context) => {
  const sheet = join(temporary(context), "class.csv");
  const solutions = readFileSync(join(LATER, "labs/challenges.tsv"), "utf8").trim().split("\n").map((line) => line.split("\t"));
  for (const [challenge, link] of process.env.SOAK ? solutions : solutions.slice(2, 3)) {
    writeFileSync(sheet, `ID,Link\n1,${link}\n2,\n`);
    const marks = JSON.parse(lamplight(1, "grade", challenge, "--class", sheet, "--links", "Link", "--encoding", "utf-8", "--json"));
    const expected = [[["1", link], "solved", "string"], [["2", ""], "missing", "string"]];
    assert.deepEqual(marks.map(({ cells, verdict, reason }) => [cells, verdict, typeof reason]), expected, challenge);
  }
});

const laterLinks = readJson(LATER, "labs/links.expected.json").map((link) => ({ ...link, file: `../../a3181632/labs/${link.file}` }));

for (const { file, lab, grade_exit: status } of [...readJson(LABS, "links.expected.json"), ...laterLinks].filter(({ lab }) => isSampled(lab))) {
  test(`grade gives the program of ${file} the same verdict`, () => {
    const output = lamplight(status, "grade", `lab/${lab}`, file);
    assert.match(output, new RegExp(`^${status ? "failed" : "passed"}\t${file}\t\\d+/\\d+\n`));
    // A program that was not read whole would fail every check. Which one fails may change.
    assert.match(output, /^\tpassed\t/m);
    assert.equal(/^\tfailed\t[\w-]+\tseed \d+\t[^\t]+\t#run=\S+/m.test(output), status === 1, output);
  });
}
