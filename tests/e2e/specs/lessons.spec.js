// The lessons: text beside a living cluster, in two languages, in which the way on and the way back are exact.

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { openInFirefox } from "../support/firefox.js";
import { axeFor, chooseMore, expect, expectNoAxeViolations, folder, frames, isSoak, openPage, test } from "../support/lamplight.js";

const LESSON = "./learn/raft/1-an-election.html";

const figure = (page) => page.locator("lamplight-cluster");
const step = (page) => figure(page).evaluate((one) => one.state()?.place.step);
const current = (page) => page.locator(".place.current");

/** Waits until the run stands where the place that is shown says. */
async function settled(page) {
  await expect
    .poll(async () => {
      const { step: wanted, scenario: named, settings, try: tried } = await current(page).evaluate((place) => ({ ...place.dataset }));
      const scenario = settings ? "custom" : named;
      const place = await figure(page).evaluate((one) => one.state()?.place);
      const isMoving = await page.locator("aside[data-moving]").count();
      const isScript = await figure(page).evaluate((one, name) => Boolean(one.scenarioFile) && one.scenarioFile === document.querySelector(`[data-script="${name}"]`)?.content.textContent, named);
      // A script with controls chooses its own step.
      return place && !isMoving && (isScript || place.scenario === scenario) && (tried !== undefined || place.step === Number(wanted));
    })
    .toBe(true);
}

const next = (page) => page.getByRole("button", { name: /^(Next|Skip)$/ });
const showAll = (page) => page.getByRole("button", { name: "Show the whole lesson" }).first().dispatchEvent("click");

test("a lesson is walked to its end and back, and ends at the byte at which it began", { tag: "@journey" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, LESSON);
  await settled(page);
  await showAll(page);
  const digest = () => figure(page).evaluate(async (one) => `${await one.link()}`);
  const first = await digest();
  const places = await page.locator(".place").count();
  const visited = new Set();
  await expect(page.locator(".walk .progress")).toHaveText("Intro");
  while (await next(page).count()) {
    await next(page).click();
    await settled(page);
    visited.add(await current(page).getAttribute("id"));
  }
  expect([...visited]).toEqual(Array.from({ length: places }, (_, at) => `p${at + 1}`));
  await expect(page.locator("#challenge-2")).toBeInViewport();
  const back = page.getByRole("button", { name: "Back", exact: true });
  while (await back.isEnabled()) {
    await back.click();
    await settled(page);
  }
  expect(await digest()).toBe(first);
  // It is remembered, and can be forgotten.
  await page.goto("./learn/index.html");
  await expect(page.locator('[data-lesson="raft/1-an-election"] .done')).toBeVisible();
  await expect(page.locator(".done:visible")).toHaveCount(1);
  await page.getByRole("button", { name: "Clear my progress" }).click();
  await page.reload();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^Distributed systems in/);
  await expect(page.locator(".done:visible")).toHaveCount(0);
  await page.getByRole("button", { name: "Undo clearing" }).press("Enter");
  await expect(page.locator('[data-lesson="raft/1-an-election"] .done')).toBeVisible();
  await expect(page.getByRole("button", { name: "Export to a file" })).toBeFocused();
});

test("a reload keeps the reader's place and answers", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, LESSON);
  await settled(page);
  while (!(await page.getByRole("button", { name: "Skip", exact: true }).count())) await next(page).click();
  await page.locator("#predict-1 summary").first().click();
  await page.locator("#predict-1 summary").nth(1).click();
  await next(page).click();
  await next(page).click();
  await expect(current(page)).toHaveId("p6");
  await page.reload();
  await expect(current(page)).toHaveId("p6");
  await expect(current(page)).toBeInViewport();
  await settled(page);
  await expect(page.locator("#predict-1 .tried")).toHaveCount(2);
  await expect(page.locator("#predict-1 details[open]")).toContainText("No rival");
  await expect(page.locator("#p9")).toBeHidden();
  // The right answer was the second try, so the question still counts as missed.
  expect(await page.evaluate(() => JSON.parse(localStorage.getItem("lamplight.lessons"))["raft/1-an-election"])).toEqual({ "missed-1": true, "corrected-1": false });
});

test("scrolling brings the run along, and whoever touches the run finds the way back", async ({ page }) => {
  await openPage(page, LESSON);
  await settled(page);
  await showAll(page);
  await page.locator("#p5").evaluate((place) => place.scrollIntoView({ block: "start" }));
  await expect.poll(() => current(page).getAttribute("id")).not.toBe("p1");
  await settled(page);
  const stood = await step(page);
  await page.getByRole("button", { name: "Explore" }).click();
  await figure(page).getByRole("button", { name: /^n2,/ }).click();
  await figure(page).getByRole("button", { name: "Crash n2" }).click();
  await expect(page.getByText("You have changed the run.")).toBeVisible();
  await page.getByRole("button", { name: "Return to the lesson" }).click();
  await settled(page);
  expect(await step(page)).toBe(stood);
  expect(await figure(page).evaluate((one) => one.state().stage.parties[1].up)).toBe(true);
  await expect(page.getByText("You have changed the run.")).toBeHidden();
});

/** Solves the first lesson's challenge up to its last intervention. */
const solve = (page) =>
  figure(page).evaluate(async (one) => {
    await one.seek("n1 leads");
    for (const node of [0, 1]) await one.intervene({ crash: { node } });
    await one.seek("n3.term >= 4");
    await one.intervene({ restart: { node: 1 } });
  });

const started = (page) => expect(page.locator("aside.solving:not([data-moving])")).toBeVisible();

test("a challenge is solved by who does something, and not by who does nothing", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, `${LESSON}#challenge-2`);
  await settled(page);
  const challenge = page.locator(".challenge").first();
  await challenge.getByRole("button", { name: "Check my run" }).click();
  await expect(challenge.locator(".verdict")).toContainText("a different run");
  await challenge.getByRole("button", { name: "Start the challenge" }).click();
  await started(page);
  await challenge.getByRole("button", { name: "Check my run" }).click();
  await expect(challenge.locator(".verdict")).toContainText("Not yet");
  await expect(challenge.locator(".hand")).toBeHidden();
  await figure(page).evaluate((one) => one.seek(6));
  await solve(page);
  await challenge.getByRole("button", { name: "Check my run" }).click();
  await expect(challenge.locator(".verdict")).toHaveText(/^Solved: your run reaches the goal at step \d+\.$/);
});

test("a check says that a broken rule still lies ahead", async ({ page }) => {
  await openPage(page, "./learn/commit/2-in-doubt.html#challenge-2");
  const challenge = page.locator("#challenge-2");
  await challenge.getByRole("button", { name: "Start the challenge" }).click();
  await started(page);
  await challenge.getByRole("button", { name: "Check my run" }).click();
  await expect(challenge.locator(".verdict")).toContainText("Without another move, your run will break this rule");
  await expect(challenge.locator(".goals li.reached, .rules li.broken")).toHaveCount(0);
  const step = Number(/step (\d+)/.exec(await challenge.locator(".verdict").textContent())[1]);
  await figure(page).evaluate((one, step) => one.seek(step), step);
  await expect(challenge.locator(".verdict")).toContainText(`Your run breaks this rule at step ${step}`);
});

test("a move withdraws the result of a check, and Next milestone leaves the move's sentence", { tag: "@raft" }, async ({ page }) => {
  await openPage(page, `${LESSON}#challenge-2`);
  const challenge = page.locator("#challenge-2");
  await challenge.getByRole("button", { name: "Start the challenge" }).click();
  await started(page);
  await challenge.getByRole("button", { name: "Check my run" }).click();
  await expect(challenge.locator(".verdict")).toContainText("Not yet");
  await figure(page).evaluate(async (one) => (await one.ready()).move(() => [{ crash: { node: 1 } }]));
  await expect(challenge.locator(".verdict")).toBeEmpty();
  const sentence = figure(page).locator("[part=sentence]");
  await expect(sentence).toContainText("n2 crashes");
  await figure(page).getByRole("button", { name: "Next milestone" }).click();
  await expect(sentence).not.toContainText("n2 crashes");
});

test("the text after a prediction is withheld until it is answered or skipped", { tag: "@journey" }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPage(page, `${LESSON}#p4`);
  await settled(page);
  await expect(page.locator("#p5")).toBeHidden();
  await expect(page.getByRole("heading", { name: "Key takeaways" })).toBeHidden();
  // Next stops at the question once.
  await next(page).click();
  await expect(page.locator("#predict-1")).toBeInViewport();
  await expect(current(page)).toHaveAttribute("id", "p4");
  await page.locator("#predict-1 summary").first().click();
  await expect(page.locator("#p5")).toBeVisible();
  await expect(page.locator("#p9")).toBeHidden();
  await page.locator("#predict-2").getByRole("button", { name: "Skip this question" }).press("Enter");
  await expect(page.locator("#p9")).toBeVisible();
  await expect(page.locator("#predict-2")).toBeFocused();
  await page.locator("#p9 .show").click();
  await next(page).click();
  await expect(page.locator("#p10")).toBeHidden();
  await next(page).click();
  await expect(current(page)).toHaveAttribute("id", "p10");
});

test("a lesson's step highlights nodes, and Next plays on from it", async ({ page }) => {
  await test.step("a node's name has the node's colour, and highlights it by pointer and keyboard", async () => {
    await openPage(page, "./learn/raft/3-two-leaders.html#p3");
    await settled(page);
    const [leader, follower] = ["n2", "n1"].map((name) => page.locator(`#p3 [data-node="${name}"]`).first());
    await expect(leader).toHaveClass(/tone-leader/);
    await expect(follower).toHaveClass(/tone-member/);
    const pointed = () => figure(page).locator(".party.is-pointed").evaluateAll((all) => all.map((one) => one.dataset.key));
    await follower.focus();
    await expect.poll(pointed).toEqual(["n1"]);
    await follower.blur();
    await expect.poll(pointed).toEqual(["n1", "n2"]);
    await leader.hover();
    await expect.poll(pointed).toEqual(["n2"]);
  });

  await test.step("Next plays the steps on the way, with their messages in motion", async () => {
    const from = await step(page);
    await figure(page).evaluate((one) => {
      window.seen = { steps: [], moves: 0 };
      one.addEventListener("step", ({ detail }) => window.seen.steps.push(detail.step));
      const count = (changes) => (window.seen.moves += changes.filter(({ target }) => target.matches(".token")).length);
      new MutationObserver(count).observe(one.shadowRoot, { subtree: true, attributeFilter: ["transform"] });
    });
    // A prediction comes first.
    await next(page).click();
    await next(page).click();
    await expect(current(page)).toHaveAttribute("id", "p4");
    await settled(page);
    const [to, { steps, moves }] = [await step(page), await page.evaluate(() => window.seen)];
    expect(steps.filter((one) => from < one && one < to).length).toBeGreaterThan(0);
    expect(moves).toBeGreaterThan(0);
  });
});

test("a step shows the log grid and nextIndex side by side, and on a phone under tabs", async ({ page }) => {
  await openPage(page, "./learn/raft/8-log-repair.html#p2");
  await settled(page);
  const [logs, progress] = [/^Logs/, /^Replication/].map((name) => figure(page).getByRole("table", { name }));
  await expect(logs.getByRole("row", { name: /^n7/ }).getByRole("cell")).toHaveText([..."11122233333", ""]);
  await expect(progress.getByRole("row", { name: /^n2/ }).getByRole("cell")).toHaveText(["11", "0", "0"]);
  await page.setViewportSize({ width: 375, height: 667 });
  // A click wins over a scroll in the same frame.
  await page.locator("#p2 .show").evaluate((link) => {
    const [step, aside] = ["#p1", "aside"].map((selector) => document.querySelector(selector).getBoundingClientRect());
    scrollBy({ top: step.top - aside.bottom, behavior: "instant" });
    link.click();
  });
  await frames(page, 5);
  await expect(current(page)).toHaveId("p2");
  await settled(page);
  for (const [name, shown, hidden] of [["Replication", progress, logs], ["Logs", logs, progress]]) {
    await page.getByRole("group", { name: "Panels" }).getByRole("button", { name }).click();
    await expect(hidden).toBeHidden();
    await expect(shown).toBeInViewport({ ratio: 0.9 });
  }
  await expectNoAxeViolations(page, "aside");
});

test("the picture keeps its room when the window is resized, with a panel beside it or under a tab", async ({ page }) => {
  await openPage(page, `${LESSON}#p1`);
  await settled(page);
  const [stage, tabs] = [figure(page).locator(".stage"), page.getByRole("group", { name: "Panels" })];
  await page.locator("#p1").evaluate((place) => (place.dataset.views = JSON.stringify(["stage", "diagram"].map((view) => ({ view, title: view })))));
  await page.locator("#p1 .show").dispatchEvent("click");
  for (const [width, height, least, hasTabs] of [[1366, 650, 400, false], [375, 667, 350, true], [1024, 768, 440, true], [1366, 650, 400, false]]) {
    await page.setViewportSize({ width, height });
    await page.locator("#p1").evaluate((place) => (place.querySelector(".show").click(), place.scrollIntoView()));
    await expect(tabs).toBeVisible({ visible: hasTabs });
    await expect(figure(page).locator(".diagram")).toBeVisible({ visible: !hasTabs });
    await expect(stage).toBeInViewport({ ratio: 0.99 });
    const box = await stage.boundingBox();
    expect(box.height).toBeGreaterThanOrEqual(least);
    expect(box.width).toBeGreaterThanOrEqual(335);
    await expect.poll(() => stage.locator("svg").evaluate((svg) => svg.viewBox.baseVal.width)).toBeCloseTo(box.width, -1);
    await expect(stage.locator(".key")).toBeAttached();
  }
});

test("a challenge leaves settings to the reader, and starts again from them", async ({ page }) => {
  await openPage(page, "./learn/hashing/3-how-many-must-answer.html#challenge-2");
  await settled(page);
  const challenge = page.locator("#challenge-2");
  const [read, write] = ["R", "W"].map((name) => challenge.getByLabel(name, { exact: true }));
  await challenge.getByRole("button", { name: "Start the challenge" }).click();
  await expect(figure(page)).toHaveAttribute("settings", '{"options.read_quorum":1,"options.write_quorum":1}');
  await challenge.getByRole("button", { name: "Check my run" }).click();
  await expect(challenge.locator(".verdict")).toContainText("Not yet");
  // Not as many as there are nodes: one of them is cut off.
  await write.fill("3");
  await write.press("Enter");
  await challenge.getByRole("button", { name: "Check my run" }).click();
  await expect(challenge.locator(".verdict")).toContainText("Not yet");
  await write.fill("2");
  await read.fill("2");
  await read.press("Enter");
  // At once: the check waits for the run that the new settings lead to.
  await challenge.getByRole("button", { name: "Check my run" }).click();
  await expect(challenge.locator(".verdict")).toContainText("Solved");
  await expect(figure(page)).toHaveAttribute("settings", '{"options.read_quorum":2,"options.write_quorum":2}');
  await expect.poll(() => page.evaluate(() => history.state.attempt?.fields)).toEqual(["2", "2"]);
  await page.reload();
  await expect(figure(page)).toHaveAttribute("settings", '{"options.read_quorum":2,"options.write_quorum":2}');
  await expect(challenge.locator(".verdict")).toContainText("Solved");
  await read.fill("4");
  await read.press("Enter");
  await expect(figure(page)).toHaveAttribute("settings", '{"options.read_quorum":2,"options.write_quorum":2}');
  // The lesson goes on from its own run.
  await page.locator("#p1 .show").click();
  await settled(page);
  await expect(figure(page)).not.toHaveAttribute("settings");
});

test("a solved challenge gives a link that leads to the goal and needs nothing else", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openPage(page, LESSON);
  await settled(page);
  const challenge = page.locator(".challenge").first();
  // Another run than the challenge's own proves nothing.
  await page.locator("#p1 .show").click();
  await showAll(page);
  await challenge.getByRole("button", { name: "Start the challenge" }).click();
  await started(page);
  await solve(page);
  // Nobody asked for a check: whoever reaches the goal is told.
  await figure(page).evaluate((one) => one.step(40));
  await expect(challenge.locator(".verdict")).toContainText("Solved");
  await challenge.getByRole("button", { name: "Copy the link to my run" }).click();
  await expect(challenge.getByText("Copied.")).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await expect(challenge.getByRole("textbox")).toHaveValue(link);
  const found = await page.evaluate(async (text) => {
    const { Cluster } = await import(new URL("../../embed/cluster.js", location.href).href);
    const cluster = await Cluster.open({ link: text });
    const { step, scenario } = cluster.state().place;
    await cluster.seek(0);
    return { scenario, isIn: (await cluster.until("any node leads and any node.term >= 4", step)) !== undefined };
  }, link);
  expect(found).toEqual({ scenario: "raft/first-election", isIn: true });
  await page.goto("./learn/index.html");
  await expect(page.locator('[data-lesson="raft/1-an-election"] .solved')).toBeVisible();
  // The link is one that the page itself opens.
  await page.goto(link);
  await expect(page.locator(".narration")).toBeVisible();
});

test("a term says what it means to whoever points at it, comes to it by keyboard or taps it", async ({ page, browser, site }) => {
  await openPage(page, LESSON);
  await settled(page);
  const term = page.locator(".term").first();
  const meaning = page.locator(`#${await term.getAttribute("aria-describedby")}`);
  await expect(meaning).toBeHidden();
  await term.hover();
  await expect(meaning).toBeVisible();
  // It stays while it is read.
  await meaning.hover();
  await frames(page, 30);
  await expect(meaning).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(meaning).toBeHidden();
  await page.mouse.move(1, 1);
  await page.locator(".course a").focus();
  await page.keyboard.press("Tab");
  await expect(term).toBeFocused();
  await expect(meaning).toBeVisible();
  const results = await (await axeFor(page)).analyze();
  expect(results.violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`)).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(meaning).toBeHidden();
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/glossary\.html#/);
  const context = await browser.newContext({ hasTouch: true, isMobile: true, viewport: { width: 375, height: 667 } });
  const phone = await context.newPage();
  await phone.goto(new URL(LESSON, site.url).href);
  await phone.locator(".place.current").waitFor({ state: "attached" });
  await phone.locator(".term").first().tap();
  const shown = phone.locator(".meaning:popover-open");
  await expect(shown).toHaveCount(1);
  const box = await shown.boundingBox();
  expect(box.x >= 0 && box.x + box.width <= 375).toBe(true);
  await phone.locator(".term").first().tap();
  await expect(phone).toHaveURL(/glossary\.html#/);
  await context.close();
});

test("the sheet for a class holds every challenge, as the command-line tool knows them", { tag: "@whole" }, async ({ page }) => {
  const list = await readFile(join(folder, "learn/challenges.json"), "utf8");
  expect(list).toBe(await readFile(new URL("../../../static/challenges.json", import.meta.url), "utf8"));
  const byId = (a, b) => a.localeCompare(b);
  const challenges = JSON.parse(list).filter(({ retired }) => !retired);
  for (const lang of ["", ".zh"]) {
    await openPage(page, `./learn/sheet${lang}.html`);
    await expect(page.locator(".sheet section > ol > li")).toHaveCount(challenges.length);
    const goals = await page.locator(".sheet .goals li").allTextContents();
    expect(goals).toHaveLength(challenges.flatMap(({ steps }) => steps).length);
    if (!lang) for (const { text } of challenges.flatMap(({ steps }) => steps)) expect(goals.join("\n")).toContain(text.replaceAll("`", ""));
    const asked = challenges.map(({ id, number, file }) => `${file ? "npx " : ""}lamplight grade ${id}${number > 1 ? `#${number}` : ""} `);
    const commands = await page.locator(".sheet dd code").allTextContents();
    expect(commands.map((text) => text.replace(/\S+$/, "")).sort(byId)).toEqual(asked.sort(byId));
    // Both languages have the same markup, and the sheet is long.
    if (lang && !isSoak) continue;
    const results = await (await axeFor(page)).analyze();
    expect(results.violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`)).toEqual([]);
  }
  // On paper addresses are whole, and each course begins a page.
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(".address").first()).toHaveText(/^http.*#challenge-1$/);
  await expect(page.getByRole("button")).toHaveCount(0);
});

test("the teacher shows one thing at a time, asks for hands, and reads notes", async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.route("**/1-an-election.html", async (route) => {
    const response = await route.fetch();
    const text = (await response.text())
      .replace("</section>", '<div class="note"><strong>Notes</strong> Ask who has voted.</div></section>')
      .replace(/(data-walk="notes" aria-pressed="false") hidden/, "$1");
    await route.fulfill({ response, body: text });
  });
  await openPage(page, LESSON);
  await settled(page);
  const note = page.getByText("Ask who has voted.");
  await expect(note).toBeHidden();
  await page.getByRole("button", { name: "Projector" }).click();
  await expect(page.locator(".keys")).not.toBeEmpty();
  await expect(page.locator("article > .on:visible:not(h2)")).toHaveCount(1);
  const size = await page.locator(".place.current p").first().evaluate((one) => parseFloat(getComputedStyle(one).fontSize));
  expect(size).toBeGreaterThanOrEqual(32);
  await expect(note).toBeHidden();
  await page.keyboard.press("n");
  await expect(note).toBeVisible();
  await page.getByRole("button", { name: "Notes" }).click();
  await expect(note).toBeHidden();
  const predict = page.locator(".predict.on");
  while (!(await predict.count())) await page.keyboard.press("PageDown");
  await expect(page.locator("article > .on:visible:not(h2)")).toHaveCount(1);
  await predict.locator("summary").first().click();
  await expect(predict.locator("details[open]")).toHaveCount(0);
  await predict.getByRole("button", { name: "Reveal the answer" }).click();
  await expect(predict.locator("details[open]")).toHaveAttribute("data-right", "true");
  // At every stop all of it is in the window, and the run is where the text is.
  while (await next(page).isEnabled()) {
    await page.keyboard.press("ArrowRight");
    const low = await page.evaluate(() => {
      const top = document.querySelector(".walk").getBoundingClientRect().top;
      return [...document.querySelectorAll("article > .on")].filter((one) => one.getBoundingClientRect().bottom > top).map((one) => one.textContent);
    });
    expect(low).toEqual([]);
  }
  await settled(page);
  await expect(page.locator(".challenge.on")).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator(".top")).toBeVisible();
});

test("a prediction answers at once, and a place has an address", async ({ page }) => {
  await openPage(page, `${LESSON}#p4`);
  await settled(page);
  await expect(current(page)).toHaveAttribute("id", "p4");
  const predict = page.locator("#predict-1");
  await predict.locator("summary").first().click();
  await expect(predict.locator("details[open] p")).toBeVisible();
});

test("without a script the text is there to be read", async ({ browser, site }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(new URL(LESSON, site.url).href);
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  await expect(page.locator(".place").last()).toBeVisible();
  await context.close();
});

test("the workbench links to the lessons, and they link to their other language", async ({ page }) => {
  await openPage(page, "./");
  await chooseMore(page, "Help and lessons …");
  await page.getByRole("link", { name: "lessons", exact: true }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^Distributed systems in/);
  await page.getByRole("link", { name: "中文" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/^分布式系统/);
});

for (const [name, size] of Object.entries({ phone: [375, 667], desk: [1280, 800], projector: [1920, 1080] })) {
  test(`on a ${name} cluster and text are in view together, and axe finds nothing`, async ({ page }) => {
    await page.setViewportSize({ width: size[0], height: size[1] });
    await openPage(page, `${LESSON}#p1`);
    await settled(page);
    if (name === "projector") await page.getByRole("button", { name: "Projector" }).click();
    await page.getByRole("button", { name: "Next", exact: true }).press("Enter");
    await settled(page);
    await expect(figure(page)).toBeInViewport({ ratio: 0.5 });
    // The teacher's view may have come to a question, which stands there alone.
    const text = name === "projector" ? page.locator("article > .on:not(h2)") : current(page);
    await expect(text.locator("p").first()).toBeInViewport();
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(wide).toBeLessThanOrEqual(0);
    const results = await (await axeFor(page)).analyze();
    expect(results.violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target)}`)).toEqual([]);
  });
}

test("a link to a challenge shows it below the cluster on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  await openPage(page, `${LESSON}#challenge-1`);
  // Challenge 1 is retired, so its address leads to the one that replaced it.
  const heading = page.locator("#challenge-2 h3");
  const isSeen = () =>
    heading.evaluate((one) => {
      const { x, y, width, height } = one.getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2) === one;
    });
  await expect.poll(isSeen).toBe(true);
});

test("a lesson in Firefox, in Chinese, on a phone, by keyboard", async ({ firefox, site }) => {
  const problems = [];
  const page = await openInFirefox(firefox, new URL("learn/raft/1-an-election.zh.html", site.url).href, problems, { width: 375, height: 667 });
  const stands = () =>
    page.evaluate(() => {
      const { step: wanted, try: tried } = document.querySelector(".place.current").dataset;
      const step = document.querySelector("lamplight-cluster").state()?.place.step;
      // A script with controls chooses its own step.
      return !document.querySelector("aside[data-moving]") && (tried === undefined ? step === Number(wanted) : step !== undefined);
    });
  await expect.poll(stands).toBe(true);
  for (let at = 0; at < 4; at += 1) {
    await page.focus('[data-walk="next"]');
    await page.keyboard.press("Enter");
    await expect.poll(stands).toBe(true);
  }
  const told = await page.evaluate(() => document.querySelector("lamplight-cluster").shadowRoot.querySelector(".sentence").textContent);
  expect(told).toMatch(/[\u4e00-\u9fff]/);
  expect(problems).toEqual([]);
});

test("on paper a lesson is a text: what was not opened is read, and nothing is there to be pressed", async ({ page }) => {
  await openPage(page, LESSON);
  await settled(page);
  await page.emulateMedia({ media: "print" });
  const replies = page.locator(".predict details p");
  for (let at = 0; at < (await replies.count()); at += 1) await expect(replies.nth(at)).toBeVisible();
  await expect(page.locator("button:visible")).toHaveCount(0);
  await expect(figure(page)).toBeVisible();
  const tops = await page.evaluate(() => ["aside", "h1"].map((name) => document.querySelector(name).getBoundingClientRect().top));
  expect(tops[0]).toBeLessThan(tops[1]);
});
