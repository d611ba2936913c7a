// `npx lamplight site --students`. PAGE names the site that the package was built from.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { labIds, readLab } from "../../src/tools/site/labs/content.mjs";
import { serve } from "../../src/tools/site/serve.mjs";
import { PACKAGE, expect, filesIn, host, stepFigure, temporary, visit } from "./support.mjs";

const PAGE = process.env.PAGE ?? "dist";
const read = (...path) => readFileSync(join(...path), "utf8");
const copy = (...args) => spawnSync(process.execPath, [join(PACKAGE, "bin/lamplight.mjs"), "site", ...args], { encoding: "utf8" });
const button = (page, name) => page.getByRole("button", { name, exact: true });

// The students' site replaces a whole one.
const site = temporary();
for (const flags of [[], ["--students"]]) assert.equal(copy(site, ...flags).status, 0);

test("no answer key, solution, last hint, note or reference program is left", () => {
  // Minifiers and pages escape the same text in different ways.
  const letters = (text) => text.replace(/<\/?[a-z][^<>\n]*>|&#?\w+;|\\(n|u\w{4}|x\w\w)/g, "").replace(/[^a-z\d]+/gi, "");
  const textOf = (folder) => filesIn(folder).filter((name) => !/\.(wasm|svg|rs)$/.test(name) && name !== "learn/teach.html").map((name) => letters(read(folder, name))).join();
  const teacher = read(PAGE, "learn/teach.html");
  const secrets = {
    keys: JSON.parse(read(PAGE, "learn/challenges.json")).flatMap(({ key }) => key ?? []),
    moves: JSON.parse(read(PAGE, "learn/goals.en.json")).map(({ chosen, solution }) => JSON.stringify({ chosen, solution })),
    hints: teacher.match(/(?<=<p class="key">)(?!<strong>).*?(?=<br>)/g),
    notes: teacher.match(/(?<=<em>Note<\/em> · ).*?(?=<\/p>)/g),
    programs: labIds().map((id) => readLab(id).reference).filter(Boolean),
    examples: [read("docs/examples/python/broadcast.py")],
  };
  const [whole, stripped] = [PAGE, site].map(textOf);
  for (const [kind, texts] of Object.entries(secrets)) {
    assert.ok(texts.some((text) => whole.includes(letters(text))), `the search finds ${kind} in the whole site`);
    assert.deepEqual(texts.filter((text) => stripped.includes(letters(text))), [], kind);
  }
  // The manual names the teacher's page and the formats of links, but must not link to that page or to a run.
  const traceIn = (name) => (name.startsWith("manual/") ? /href="[^"]*teach(\.zh)?\.html|run=\d\.[\w-]{20}/ : /teach(\.zh)?\.html|<div class="note"|run=\d/);
  assert.deepEqual(filesIn(site).filter((name) => /\.(html|json)$/.test(name) && traceIn(name).test(read(site, name))), []);
});

test("the service worker's manifest describes exactly these files", () => {
  const { id, files, protocols } = JSON.parse(/LAMPLIGHT_MANIFEST = (.*);/.exec(read(site, "offline.js"))[1]);
  assert.ok(!read(PAGE, "offline.js").includes(id));
  assert.deepEqual(Object.keys(files).sort(), filesIn(site).filter((name) => !/^\.|^offline\.js$|\.map$/.test(name)));
  assert.deepEqual(protocols.lab.source.filter((path) => !files[path]), []);
  for (const [path, [digest]] of Object.entries(files)) {
    if (path.endsWith(".html")) assert.ok(read(site, path).includes(`lamplight:${id}:${path}`), path);
    else assert.equal(createHash("sha256").update(readFileSync(join(site, path))).digest("hex").slice(0, 16), digest, path);
  }
});

test("a teacher's link opens the student's variant, which its key solves", async (t) => {
  const url = await host(t, site, "/course/");
  await visit(`${await host(t, PAGE)}learn/teach.html`, async (page) => {
    await page.locator(".assign select").selectOption("raft/1-an-election#2");
    await page.locator(".assign textarea").fill("42");
    await page.locator(".assign input[type=url]").fill(url);
    await page.locator(".assign button").click();
    await expect(page.locator("output")).toContainText("Done");
    const [address, key] = await page.locator("td a").evaluateAll((links) => links.map(({ href }) => href));
    assert.ok(address.startsWith(`${url}learn/raft/`), address);

    await page.goto(address.replace("student=42", "student=43"));
    await button(page, "Start the challenge").click();
    await expect(page.locator(".verdict")).toContainText("Ask your teacher");
    await page.goto(address);
    await button(page, "Start the challenge").click();
    await expect(page.locator(".main")).toHaveAttribute("site", /variant=/);
    await page.goto(new URL(await page.locator(".main").getAttribute("site"), address).href + new URL(key).hash);
    await page.waitForFunction(() => ["saving", "idle"].includes(document.documentElement.dataset.activity));
    await button(page, "Check my run").click();
    await expect(page.locator("lamplight-goal [role=status]")).toContainText("Solved");
  });
});

test("the search works, and a lesson and a lab work offline", async (t) => {
  const server = await serve({ folder: site });
  t.after(server.close);
  await visit(`${server.url}learn/glossary.html`, async (page) => {
    await page.locator(".to-search").first().click();
    await page.getByRole("searchbox").fill("two-phase commit");
    await expect(page.locator("dialog .is-lab").first()).toBeVisible();
    const saved = () => expect(page.locator("html")).toHaveAttribute("data-offline", "saved");
    async function study() {
      await page.goto(`${server.url}learn/raft/1-an-election.html`);
      await stepFigure(page.locator(".main"));
      await saved();
      await page.goto(`${server.url}#lab/echo`);
      await expect(page.locator("lamplight-lab")).toHaveAttribute("data-program", /\S/);
      await page.getByRole("tab", { name: "Files" }).click();
      await expect(button(page, "The starter code")).toBeVisible();
      await expect(button(page, "The reference solution")).toHaveCount(0);
      await button(page, "Run checks").click();
      await expect(page.locator(".lab-summary")).toContainText("checks pass.");
      await saved();
    }
    await study();
    await server.close();
    await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
    await study();
  });
});

test("an answer key that the copy may not delete is reported", () => {
  writeFileSync(join(site, "learn/teach.html"), "edited");
  const { status, stderr } = copy(site, "--students");
  assert.match(stderr, /teach\.html/);
  assert.equal(status, 1);
});
