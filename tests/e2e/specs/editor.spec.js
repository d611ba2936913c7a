// The script editor's page.

import { readFile } from "node:fs/promises";
import { deflateRawSync } from "node:zlib";
import { unzipped } from "../support/downloads.js";
import { openPasted } from "../support/host-pages.js";
import { chooseMore, expect, expectNoAxeViolations, openPage, test } from "../support/lamplight.js";

const STORY = `protocol raft
nodes 3
name n1 "east"
name n2 "west"
hide messages
fire election timer of east
expect east.commit_index = 1
say "It leads."
c1 put x 1
expect c1 was answered
say "It is stored."`;

const partsOf = (page) => ({
  field: page.getByRole("textbox", { name: /^(Script|脚本)$/ }),
  caption: page.locator("#figure .captions > :last-child"),
  summary: page.locator("#summary"),
  line: (text) => page.locator(".cm-line", { hasText: text }),
  button: (name) => page.getByRole("button", { name, exact: true }),
});

async function openEditor(page, script = STORY, name = "editor.html") {
  await page.goto(`./${name}#script2=${deflateRawSync(script).toString("base64url")}`);
  await expect(page.locator("#summary")).not.toBeEmpty();
  return partsOf(page);
}

const draftOf = (page) => page.evaluate(() => JSON.parse(localStorage.getItem("lamplight.scripts"))?.source);

async function openListed(page, label) {
  await page.locator("#open").focus();
  await page.locator("#open").selectOption({ label });
  await partsOf(page).field.focus();
}

/** The texts under “Your drafts”. */
async function listedDrafts(page) {
  // The list is filled when it gets the focus.
  await page.locator("#open").blur();
  await page.locator("#open").focus();
  return page.locator('optgroup[label="Your drafts"] option').evaluateAll((all) => all.map(({ value }) => value));
}

test("typing in a line with a note changes only that line, and the stops above an error stay in reach", async ({ page }) => {
  const script = `${STORY}\ncrash east west from\nwait 1s\nsay "Later."`;
  const { caption, line } = await openEditor(page, script);
  await expect(page.locator(".note.is-error")).toBeVisible();
  await expect(page.locator("#figure").getByText("1 / 2")).toBeVisible();
  await line("crash east").click({ position: { x: 400, y: 8 } });
  await page.keyboard.type("x");
  await expect.poll(() => draftOf(page)).toBe(script.replace("west from", "west fromx"));
  await line("It leads.").click();
  await expect(caption).toHaveText("It leads.");
  await page.locator("#figure").getByRole("button", { name: "Next", exact: true }).click();
  await expect(caption).toHaveText("It is stored.");
});

test("the figure follows the cursor and the keys, and keeps its picture after an error", async ({ page }) => {
  const { field, caption, summary, line, button } = await openEditor(page);
  await expect(caption).toHaveText("It leads.");
  await expect(summary).toHaveText("2 stops · claims that hold: 2 of 2");
  await line("c1 put x").click();
  await expect(caption).toHaveText("It is stored.");
  await line("nodes 3").click();
  await page.keyboard.press("Backspace");
  await page.keyboard.type("5");
  await expect(page.locator("#figure").getByRole("button", { name: /n5/ }).first()).toBeVisible();
  await expect(caption).toHaveText("It is stored.");

  await field.press("ControlOrMeta+End");
  await page.keyboard.insertText("\ncrahs west");
  await expect(page.locator(".note.is-error")).toContainText("Did you mean `crash`?");
  await expect(page.locator("#stale")).toBeVisible();
  await expect(caption).toHaveText("It is stored.");
  await expectNoAxeViolations(page);
  await line("It leads.").click();
  await expect(caption).toHaveText("It leads.");

  await summary.getByRole("button", { name: /^Line 12/ }).click();
  await page.keyboard.press("Shift+Home");
  await page.keyboard.insertText('expect now west leads\nsay "Again."');
  await expect(page.locator(".note.is-failure")).toContainText("west.role = follower");
  await expect(page.locator(".note.is-warning")).toContainText("same picture");
  await expect(page.locator(".holds")).toHaveCount(2);
  await button("Previous").click();
  await expect(page.locator(".cm-line.ran")).toHaveText('say "It is stored."');
});

test("a link to a script that does not run shows its error, and a picture once it is corrected", async ({ page }) => {
  const { field, caption } = await openEditor(page, 'protocol raft\nsay "Fine."\nnodes');
  await expect(caption).toHaveText("Fine.");
  await page.goto("about:blank");
  await openEditor(page, 'protocol rafts\nsay "Corrected."');
  await expect(page.locator(".note.is-error")).toContainText("raft");
  for (const part of ["#figure", "#stale"]) await expect(page.locator(part)).toBeHidden();
  await field.press("End");
  await field.press("Backspace");
  await expect(caption).toHaveText("Corrected.");
  await expect(page.locator(".note")).toHaveCount(0);
});

test("acting on the figure writes the script, and a new stop gets true claims", async ({ page }) => {
  const { caption, summary, line, button } = await openEditor(page);
  const offer = (group, name) => page.getByRole("group", { name: group }).getByRole("button", { name, exact: true }).click();
  await line("It is stored.").click();
  await expect(caption).toHaveText("It is stored.");
  await page.locator("#figure").getByRole("button", { name: /east/ }).first().click();
  await page.getByRole("menuitem", { name: "Crash east" }).click();
  await expect(caption).toContainText("no stop here yet");
  await page.locator("#figure .command-box input").fill("put y");
  await page.keyboard.press("Enter");
  await expect(page.locator("#figure [part=sentence]")).toContainText("Invalid command `put y`");
  await expect(line("c1 put y")).toHaveCount(0);
  await page.locator("#figure .command-box input").fill("put y 2");
  await page.keyboard.press("Enter");
  await expect(line("c1 put y 2")).toBeVisible();
  await expect(line("expect c1.answered = 2")).toBeVisible();
  await offer("Wait until", "west.commit_index = 4");
  await button("Add a stop").click();
  await page.keyboard.type("Another leader answers.");
  await expect(caption).toHaveText("Another leader answers.");
  await offer("True here", "east is down");
  await expect(summary).toHaveText("3 stops · claims that hold: 5 of 5");
  expect(await draftOf(page)).toBe(`${STORY}\ncrash east\nc1 put y 2\nexpect c1.answered = 2\nexpect west.commit_index = 4\nexpect now east is down\nsay "Another leader answers."`);

  // Lamplight's own explanation would be in terms that the author has replaced.
  await expect(button("Why?")).toBeVisible();
  await line("nodes 3").click();
  await page.keyboard.insertText('\nword follower "peer"');
  await expect(button("Why?")).toBeHidden();

  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText("\nrestart east");
  await expect(caption).toContainText("no stop here yet");
  await page.getByLabel("Reader's view").check();
  await expect(caption).toHaveText("Another leader answers.");
  await expect(page.locator("#figure .command-box")).toHaveCount(0);
});

test("drafts survive a reload, a link and a template, and those of 0.4.0 open", async ({ page }) => {
  await page.goto("./gallery.html");
  await page.evaluate(() => localStorage.setItem("lamplight.script.paxos", 'nodes 3\nsay "From 0.4.0."'));
  await page.goto("./editor.html");
  const { field, caption, button } = partsOf(page);
  await expect(caption).toHaveText("From 0.4.0.");
  await field.press("ControlOrMeta+End");
  await page.keyboard.insertText('\nwait 9ms\nsay "Typed."');
  await page.reload();
  await expect(field).toContainText("Typed.");

  const open = (label) => openListed(page, label);
  for (const [template, text] of [["Raft", "election"], ["Two-phase commit", "prepared"], ["Consistent hashing", "token 30"], ["Paxos", "chosen"]]) {
    await open(template);
    await expect(field).toContainText(text);
    await expect(page.locator("#summary")).toHaveText(/stops · claims that hold: (\d) of \1$/);
  }
  // The same script again gets its notes again, and opens at its first stop.
  await partsOf(page).line("hears of tea").click();
  await expect(caption).toContainText("hears of tea");
  await open("Paxos");
  await expect(page.locator(".holds")).toHaveCount(2);
  await expect(caption).toContainText("so it is chosen");
  await field.press("ControlOrMeta+Home");
  expect(await draftOf(page)).toContain("Typed.");
  await page.keyboard.insertText("# Mine.\n");
  await expect(page).toHaveURL(/#script2=/);
  const link = page.url();
  await open("2. paxos: From 0.4.0.");
  await expect(field).toContainText("Typed.");
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await page.goto(link);
  await expect(field).toContainText("# Mine.");

  await page.getByLabel("Phone").check();
  await page.getByLabel("Dark").check();
  await expect(page.locator("#figure")).toHaveCSS("width", "343px");
  await expect(page.locator("#figure")).toHaveAttribute("theme", "dark");
  await button("Reference").click();
  await expect(page.getByRole("heading", { name: "Lamplight scripts in brief" })).toBeVisible();
  expect(await page.evaluate(async () => (await fetch("llms.txt")).text())).toMatch(/^# Lamplight scripts in brief\n\nA script[^]*protocol two-phase-commit/);
  await expectNoAxeViolations(page);
  await page.goto(link.slice(0, -40));
  await expect(page.getByRole("alert")).toContainText("The link is incomplete");
});

test("no example, other tab, paste or Undo removes a draft, and all drafts download", async ({ page, context }) => {
  const append = async (tab, text) => {
    await partsOf(tab).field.press("ControlOrMeta+End");
    await tab.keyboard.insertText(text);
  };
  const { field, button } = await openEditor(page);
  await append(page, "\n# Mine.");
  const mine = `${STORY}\n# Mine.`;
  for (const text of ["\n# First example.", "\n# Second example."]) {
    await openListed(page, "Raft");
    await append(page, text);
  }
  expect(await listedDrafts(page)).toEqual([expect.stringContaining("# Second example."), expect.stringContaining("# First example."), mine]);

  // Each tab continues its own draft, however often they take turns.
  const other = await context.newPage();
  await openEditor(other, 'protocol raft\nsay "Other."');
  await openListed(page, "1. raft: It leads.");
  for (const turn of ["1", "2", "3"]) {
    await append(other, `\n# ${turn}`);
    await append(page, turn);
  }
  const all = await listedDrafts(page);
  expect(all).toEqual([`${mine}123`, 'protocol raft\nsay "Other."\n# 1\n# 2\n# 3', expect.stringContaining("# Second example."), expect.stringContaining("# First example.")]);

  await openListed(page, "Paxos");
  await openListed(page, "4. raft: It leads.");
  await field.press("ControlOrMeta+z");
  await field.press("ControlOrMeta+a");
  await page.keyboard.insertText("protocol paxos");
  await page.reload();
  await expect(field).toHaveText("protocol paxos");
  expect(await listedDrafts(page)).toEqual(["protocol paxos", ...all]);

  await button("Export").click();
  const [download] = await Promise.all([page.waitForEvent("download"), button("Download all").click()]);
  expect(Object.values(await unzipped(download)).sort()).toEqual(["protocol paxos", ...all].sort());

  await test.step("a full storage is reported, and removes nothing", async () => {
    await page.keyboard.press("Escape");
    await page.evaluate(() => {
      for (let size = 2 ** 23; size >= 1; size /= 2) {
        try {
          localStorage.setItem(`filler-${size}`, "x".repeat(size));
        } catch {
          // A smaller one may fit.
        }
      }
    });
    await append(page, `\n# ${"long ".repeat(20)}`);
    await expect(page.getByRole("alert")).toContainText("cannot store your draft");
    expect(await listedDrafts(other)).toEqual(["protocol paxos", ...all]);
  });

  await test.step("deleting a draft makes room, and can be undone", async () => {
    const unsaved = await listedDrafts(page);
    await openListed(page, "4. raft: It leads.");
    await button("Delete draft").click();
    await expect(page.getByRole("alert")).toHaveText("The draft is deleted. Undo");
    await expect.poll(() => listedDrafts(other)).toEqual(unsaved.filter((text) => text !== all[0]));
    await page.getByRole("alert").getByRole("button").press("Enter");
    await expect(field).toContainText("# Mine.123");
    expect(await listedDrafts(page)).toEqual(unsaved);
  });
});

test("the menu gives the text and every image, with the captions intact", async ({ page, context }) => {
  const CAPTION = "Use ``` and <!-- <script> </script> &amp; $& freely.";
  const script = STORY.replace("It leads.", () => CAPTION);
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const { field, button } = await openEditor(page, script);
  await field.press("ControlOrMeta+End");
  await field.pressSequentially("\nwhen n1 leads: sa");
  // The list for "s" stays, and ignores clicks, until the one for "sa" replaces it.
  await page.locator(".cm-tooltip-autocomplete:not(.cm-tooltip-autocomplete-disabled)").getByRole("option", { name: /^say/ }).click();
  await expect(field).toContainText("when n1 leads: say");
  await button("Export").click();
  const choose = (group, name) => page.getByRole("dialog").getByRole("group", { name: group }).getByRole("button", { name }).click();
  const status = page.locator("#export-status");
  await choose("All stops", "PNG");
  await expect(status).toContainText("Correct line 12 first");

  await openEditor(page, `${script}\n`);
  await expect(field).not.toContainText("when n1 leads");
  await partsOf(page).line("freely").click();
  await button("Export").click();
  const save = async (group, name) => {
    const download = page.waitForEvent("download");
    await choose(group, name);
    return readFile(await (await download).path(), "latin1");
  };
  expect(await save("This stop", "SVG")).toMatch(/&lt;\/script&gt; &amp;amp; \$&amp; freely\.<\/text>/);
  await page.getByLabel("Captions on stills").uncheck();
  expect(await save("This stop", "SVG")).not.toContain("freely");
  expect(await save("This stop", "PNG")).toMatch(/^\x89PNG/);
  expect(await save("All stops", "PNG")).toMatch(/^PK[^]*raft-figure-1\.png[^]*raft-figure-2\.png/);
  expect(await save("Animation", "SVG")).toMatch(/It is stored[^]*@keyframes/);
  await page.getByLabel("Width in pixels").fill("320");
  expect(await save("Animation", "GIF")).toMatch(/^GIF89a/);
  expect(await save("Script", "Download")).toBe(`${script}\n`);
  await page.evaluate(() => (globalThis.print = () => document.body.classList.add("printed")));
  await choose("All stops", "PDF");
  await expect(page.locator("body.printed")).toBeVisible();
  expect((await page.pdf({ preferCSSPageSize: true })).toString("latin1")).toContain("/Count 2");
  await expectNoAxeViolations(page);

  const copy = async (format) => {
    await choose("Live figure", format);
    await expect(status).toContainText(format === "HTML" ? "Copied the figure" : "Copied.");
    return page.evaluate(() => navigator.clipboard.readText());
  };
  expect(await copy("Markdown")).toBe(["````lamplight", script, "````\n"].join("\n"));
  const copied = await copy("HTML");
  await page.evaluate(() => (navigator.clipboard.write = () => Promise.reject(new DOMException("Blocked.", "NotAllowedError"))));
  expect(await save("Live figure", "HTML")).toBe(copied);
  await openPasted(page, copied);
  const pasted = page.locator("lamplight-cluster");
  await expect(pasted.getByText(CAPTION).filter({ visible: true }).first()).toBeVisible();
  await pasted.getByRole("button", { name: "Next", exact: true }).click();
  await expect(pasted.locator(".captions > :last-child")).toHaveText("It is stored.");
});

test("the other pages lead to the editor", async ({ page }) => {
  const { field, caption } = partsOf(page);
  await page.goto("./welcome.html");
  await page.getByRole("link", { name: "Embed", exact: true }).click();
  await expect(caption).toHaveText("east wins the election.");
  await page.goto("./learn/questions/random-timeouts.zh.html");
  await page.getByRole("link", { name: "编辑这张图" }).click();
  await expect(caption).toContainText(/\p{sc=Han}/u);
  await page.getByRole("link", { name: "English" }).click();
  await expect(page.locator("#summary")).toHaveText(/stops · claims that hold: (\d+) of \1$/);

  await openPage(page, "./#paxos/calm");
  await chooseMore(page, "Analyze …");
  await page.goto(await page.getByRole("link", { name: "Edit this run as a script" }).evaluate(({ href }) => href));
  await expect(field).toContainText("scenario paxos/calm");
  await expect(caption).toContainText("no stop here yet");
});

test("two animations in one page keep their own styles", async ({ page }) => {
  const animations = [];
  for (const script of [STORY, 'protocol paxos\nsay "One."\nn1 proposes X\nwait 20ms\nsay "Two."']) {
    await page.goto("about:blank");
    const { button } = await openEditor(page, script);
    await button("Export").click();
    const download = page.waitForEvent("download");
    await page.getByRole("group", { name: "Animation" }).getByRole("button", { name: "SVG" }).click();
    animations.push((await readFile(await (await download).path(), "utf8")).replace("<svg ", '<svg style="--time:3s;--play:paused" '));
  }
  await page.goto("about:blank");
  const first = async (markup) => (await page.setContent(markup), page.locator("svg").first().screenshot());
  expect((await first(animations.join("<br>"))).equals(await first(animations[0]))).toBe(true);
});

test.describe("in Chinese, on a phone", () => {
  test.use({ locale: "zh-CN", viewport: { width: 375, height: 667 }, hasTouch: true });

  test("nothing is wider than the window, and a tap writes a line", async ({ page }) => {
    const { line } = await openEditor(page, STORY, "editor.zh.html");
    await page.locator("#figure").getByRole("button", { name: /west/ }).first().tap();
    await page.getByRole("menuitem", { name: /崩溃/ }).tap();
    await expect(line("crash west")).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
    await expectNoAxeViolations(page);
  });
});
