// What release e7be67d1 saved in a browser, as far as the package can open it. PACKAGE names another build to test.
// tests/e2e/specs/compat-e7be67d1.spec.js opens the same data in the site.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { GRADED_STEPS, judge } from "../../src/web/lesson/goals.js";
import { firstSeed } from "../../src/web/lesson/variant.js";
import { describeRun, storedJson, storedPath } from "./browser-data.mjs";

const folder = resolve(process.env.PACKAGE ?? "target/package");
const load = (path) => import(pathToFileURL(join(folder, path)));
const readJson = (...path) => JSON.parse(readFileSync(join(...path), "utf8"));
const { Cluster } = await load("package.js");
const COMMAND = join(folder, readJson(folder, "package.json").bin.lamplight);
const SITE = "https://lamplight.example/";
const SEEDS_PER_STUDENT = 256;

/** Returns the command's output, and throws unless it succeeds. */
const lamplight = (...args) => execFileSync(process.execPath, [COMMAND, ...args], { encoding: "utf8", stdio: "pipe" });

/** Opens a link for the rest of a test, and asserts that it replays this run without a notice. */
async function openRun(context, link, expected, name) {
  const cluster = await Cluster.open({ link });
  context.after(() => cluster.close());
  assert.deepEqual(await cluster.notices(), [], name);
  assert.deepEqual(describeRun(cluster.state().place, await cluster.facts()), expected, name);
  return cluster;
}

test("the fragment of every tour and workbench URL replays its run", async (context) => {
  const entries = storedJson("workbench.json");
  assert.equal(entries.length, 25);
  for (const { name, url, localStorage, shown, fragment = shown.run } of entries) {
    await openRun(context, localStorage?.["lamplight.run"] ?? SITE + url, fragment, name);
  }
});

test("every handed-in challenge replays its run, and reaches its goals at the same step", async (context) => {
  const { handIns } = storedJson("challenges.json");
  assert.equal(handIns.length, 8);
  const challenges = readJson(folder, "bin/site/learn/challenges.json");
  for (const { challenge, student, url, solvedAt, run } of handIns) {
    const cluster = await openRun(context, SITE + url, run, challenge);
    const seed = Number(cluster.state().place.seed);
    const isOwn = student === undefined || seed - (seed % SEEDS_PER_STUDENT) === firstSeed(student);
    const goals = challenges.find(({ id, number }) => `${id}#${number}` === challenge);
    const verdict = await judge(cluster, goals, run.step + GRADED_STEPS);
    assert.equal(isOwn ? (verdict.solvedAt ?? null) : null, solvedAt, `${challenge} of ${student ?? "any student"}`);
  }
});

test("grade gives the same verdicts on a lab's link and on a foundations challenge", () => {
  const handIn = storedJson("challenges.json").handIns.find(({ challenge }) => challenge.startsWith("foundations/"));
  for (const { challenge, url, verdict } of [handIn, { challenge: "lab/echo", ...storedJson("labs.json").link }]) {
    assert.equal(JSON.parse(lamplight("grade", challenge, SITE + url, "--json"))[0].verdict, verdict, challenge);
  }
});

test("figures updates the release's output, keeps no outdated recording, and gives the plugin the same captions", async (context) => {
  const out = mkdtempSync(join(tmpdir(), "lamplight-figures-"));
  context.after(() => rmSync(out, { recursive: true }));
  cpSync(storedPath("figures/out"), out, { recursive: true });
  lamplight("figures", storedPath("figures/docs"), "--out", out);

  const { files } = readJson(out, ".lamplight-figures.json");
  assert.deepEqual(readdirSync(join(out, "figures")).filter((name) => !files[`figures/${name}`]), []);
  assert.ok(existsSync(join(out, "lamplight.js")));

  const { default: plugin } = await load("plugins/markdown-it.js");
  const [, info, content] = /^```(lamplight.*)\n([^]*)^```$/m.exec(readFileSync(storedPath("figures/docs/page.md"), "utf8"));
  for (const [lang, captions] of Object.entries(storedJson("figures/expected.json").captions)) {
    const rules = { fence: () => "a code block" };
    // Without the attributes' values, only the still can have the captions.
    plugin({ renderer: { rules }, utils: { escapeHtml: () => "" } }, { out, lang });
    const html = rules.fence([{ info, content }], 0);
    assert.deepEqual(captions.filter((caption) => html.includes(caption)), captions, lang);
  }
});
