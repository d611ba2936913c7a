// Challenges: every reference solution can be clicked, the build rejects weak challenges, and the goal follows into the workbench.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { resolveAction } from "../../../src/web/lesson/solution.js";
import { checkChallenge } from "../../../src/tools/site/lessons/lesson-challenges.mjs";
import { readLesson } from "../../../src/tools/site/lessons/lesson-text.mjs";
import { expect, expectNoAxeViolations, folder, openPage, sample, settled, test } from "../support/lamplight.js";

const FAMILIES = fileURLToPath(new URL("../../../src/families/", import.meta.url));
const LESSON = "./learn/raft/1-an-election.html";

const figure = (page) => page.locator("lamplight-cluster");
const button = (page, name) => figure(page).getByRole("button", { name, exact: true });

/** The figure's state once it has done all that it was asked to. */
const stateOf = (page) => figure(page).evaluate(async (one) => (await one.ready()).borrow((cluster) => cluster.state()));

async function start(page, number) {
  const challenge = page.locator(`#challenge-${number}`);
  await page.evaluate(async (hash) => {
    if (location.hash === hash) return;
    location.hash = hash;
    await new Promise((resolve) => addEventListener("hashchange", resolve, { once: true }));
  }, `#challenge-${number}`);
  await challenge.getByRole("button", { name: "Start the challenge" }).click();
  await expect(page.locator("aside.solving:not([data-moving])")).toBeVisible();
  return challenge;
}

test("a challenge opens with its own sentence, and narrates once the run moves", { tag: "@raft" }, async ({ page }) => {
  await openPage(page, "./learn/raft/1-an-election.html");
  await start(page, 2);
  const cover = () => figure(page).locator("[part=sentence]").evaluate((one) => getComputedStyle(one, "::before").content);
  await expect.poll(cover).toContain("The challenge starts here.");
  await figure(page).evaluate((one) => one.step());
  await expect.poll(cover).toBe("none");
});

/** Performs an action of a solution with the figure's own controls. */
async function click(page, text) {
  const [verb, ...names] = text.split(" ");
  const before = await stateOf(page);
  if (verb === "set") {
    await figure(page).locator(`.sliders input[name="${names[0]}"]`).first().fill(names[1]);
    return expect.poll(async () => (await stateOf(page)).place.step, text).toBeGreaterThan(before.place.step);
  }
  const action = resolveAction(text, before.stage);
  if (verb === "heal") await button(page, "Heal the network").click();
  else if (verb === "partition") {
    await button(page, "Partition…").click();
    await expect(button(page, "Cancel")).toBeVisible();
    for (const toggle of await figure(page).locator("button[aria-pressed]").all()) {
      const wanted = String(names.includes(await toggle.getAttribute("name")));
      if ((await toggle.getAttribute("aria-pressed")) !== wanted) await toggle.click();
      await expect(toggle).toHaveAttribute("aria-pressed", wanted);
    }
    await button(page, "Cut off from the rest").click();
  } else if ("message" in action) {
    await figure(page).getByLabel("Messages in flight").selectOption(String(action.message));
    await figure(page).getByRole("button", { name: new RegExp(`^${verb}$`, "i") }).click();
  } else {
    const name = await figure(page).locator(`[part="nodes"] [value="${names[0]}"]`).textContent();
    const control = figure(page).getByRole("button", { name: new RegExp(`^${verb} ${name}\\b`, "i") });
    const drawn = figure(page).locator(`.party[data-key="${names[0]}"]`);
    // A picture leaves some machines out, and the list has them all.
    if (!(await control.count())) await ((await drawn.count()) ? drawn.locator("text").first().click() : figure(page).getByLabel("Select a node").selectOption(names[0]));
    await control.click();
  }
  expect((await stateOf(page)).place.step, text).toBeGreaterThan(before.place.step);
}

const ids = new Set(JSON.parse(readFileSync(join(FAMILIES, "../../static/challenges.json"), "utf8")).map(({ id }) => id));
const courses = [...new Set([...ids].map((id) => id.split("/")[0]))];
const allChallenges = courses.flatMap((course) => {
  const lessons = join(FAMILIES, course === "foundations" ? "../tools/lab" : course, "lessons");
  const names = readdirSync(lessons).filter((name) => ids.has(`${course}/${name.replace(".en.md", "")}`));
  return names.flatMap((name) => {
    const { parts } = readLesson(join(lessons, name), readFileSync(join(lessons, name), "utf8"));
    return parts.filter(({ is }) => is === "challenge").map((challenge) => ({ ...challenge, course, name }));
  });
});

// The build plays every solution in the engine. These tests are about the controls, which all courses share, so `make test`
// clicks the first solution of each course, and any other that needs a kind of control not used yet. `make soak` clicks all.
const controlsOf = ({ chosen, solution }) => [...solution.map(({ action }) => action.split(" ")[0]), ...(Object.keys(chosen).length ? ["option"] : [])];
const usual = courses.map((course) => allChallenges.find((challenge) => challenge.course === course));
for (const challenge of allChallenges) {
  const used = usual.flatMap(controlsOf);
  if (controlsOf(challenge).some((control) => !used.includes(control))) usual.push(challenge);
}

for (const course of courses) {
  test(`the reference solutions of the ${course} course can be clicked`, { tag: course === "foundations" ? "@lab" : `@${course}` }, async ({ page }) => {
    test.slow();
    const clicked = sample(allChallenges, (challenge) => usual.includes(challenge)).filter((challenge) => challenge.course === course);
    for (const name of new Set(clicked.map((challenge) => challenge.name))) {
      const challenges = clicked.filter((challenge) => challenge.name === name);
      await openPage(page, `./learn/${course}/${name.replace(".en.md", ".html")}`);
      for (const { number, chosen, solution } of challenges) {
        const challenge = await start(page, number);
        for (const [path, value] of Object.entries(chosen)) await challenge.locator(`input[name="${path}"]`).fill(String(value));
        if (Object.keys(chosen).length) await start(page, number);
        for (const { place, action } of solution) {
          const where = place.step ?? place.condition;
          if (where !== undefined) await figure(page).evaluate((one, to) => one.seek(to), where);
          await click(page, action);
        }
        await challenge.getByRole("button", { name: "Check my run" }).click();
        await expect(challenge.locator(".verdict"), `${name} #${number}`).toContainText("Solved");
      }
    }
    expect(clicked.flatMap(controlsOf).length).toBeGreaterThan(0);
  });
}

test("a failed attempt is told which goal it missed, and reached goals are ticked off", { tag: "@journey" }, async ({ page }) => {
  await openPage(page, LESSON);
  const challenge = await start(page, 2);
  await expect(challenge).not.toContainText("any node leads");
  await figure(page).evaluate((one) => one.seek("n1 leads"));
  await expect(challenge.locator(".goals li.reached")).toHaveCount(1);
  await challenge.getByRole("button", { name: "Check my run" }).click();
  await expect(challenge.locator(".verdict")).toContainText(/reaches goal 1 at step \d+, but not the next one: Later, there is no leader/);
  await expect(challenge.locator(".hand")).toBeHidden();
  await challenge.getByText("For coursework").click();
  await expect(challenge.getByLabel("Your name or number")).toBeVisible();
  await challenge.getByRole("button", { name: "Start the challenge again" }).click();
  await expect(challenge.locator(".goals li.reached")).toHaveCount(0);
});

test("a reload keeps an unsolved challenge's run, with its variant and its moves", async ({ page }) => {
  const linkOf = () => figure(page).evaluate(async (one) => (await one.ready()).borrow((cluster) => cluster.link()));
  const savedLink = () => page.evaluate(() => history.state.attempt?.run.link);
  await openPage(page, `${LESSON}?student=42`);
  const challenge = await start(page, 2);
  await challenge.getByLabel("Your name or number").fill("43");
  await challenge.getByLabel("Your name or number").press("Enter");
  await expect(challenge.locator(".verdict")).toHaveText("The figure shows your variant.");
  await expect(page.locator("aside.solving:not([data-moving])")).toBeVisible();
  await figure(page).evaluate((one) => one.seek("any node leads"));
  await click(page, "isolate n1");
  await figure(page).evaluate((one) => one.pause());
  const link = await linkOf();
  await expect.poll(savedLink).toContain(link);

  await page.reload();
  await expect.poll(linkOf).toBe(link);
  await expect(page.locator("aside.solving")).toBeVisible();
  await expect(challenge.getByLabel("Your name or number")).toHaveValue("43");
  await button(page, "Undo").click();
  await expect.poll(async () => (await stateOf(page)).stage.cuts).toEqual([]);
  await page.locator("#p1 .show").click();
  await expect.poll(savedLink).toBeUndefined();
});

test("cuts add up, and a partition can be drawn", async ({ page }) => {
  await openPage(page, LESSON);
  await start(page, 2);
  const cuts = async () => (await stateOf(page)).stage.cuts.map(({ from, to }) => [from.node, to.node].sort().join("-")).sort();
  await click(page, "isolate n1");
  await click(page, "isolate n2");
  expect(await cuts()).toEqual(["0-1", "0-2", "1-2"]);
  await click(page, "heal");
  // n1 is at the top of the ring, so a horizontal line just below it cuts it off.
  const [stage, top] = await Promise.all([".stage", '.party[data-key="n1"] > .body'].map((part) => figure(page).locator(part).boundingBox()));
  await page.mouse.move(stage.x + stage.width - 10, top.y + top.height + 20);
  await page.mouse.down();
  await page.mouse.move(stage.x + 10, top.y + top.height + 20, { steps: 4 });
  await page.mouse.up();
  await expect.poll(cuts).toEqual(["0-1", "0-2"]);
});

test("a message is held, released and dropped by keyboard", async ({ page }) => {
  await openPage(page, LESSON);
  await start(page, 2);
  await figure(page).evaluate((one) => one.seek("sends RequestVote"));
  const fates = async () => (await stateOf(page)).stage.messages.filter(({ fate }) => fate !== "lost").map(({ fate }) => fate).sort();
  await figure(page).getByLabel("Messages in flight").press("ArrowDown");
  await button(page, "Hold").press("Enter");
  expect(await fates()).toEqual(["flying", "held"]);
  await button(page, "Release").press("Enter");
  expect(await fates()).toEqual(["flying", "flying"]);
  await expectNoAxeViolations(page, "aside");
  await button(page, "Drop").press("Enter");
  expect(await fates()).toEqual(["flying"]);
});

test("the workbench keeps a challenge's goal, checks the run, and links to the lesson", async ({ page }) => {
  await openPage(page, LESSON);
  await start(page, 2);
  const open = figure(page).getByRole("link", { name: "Open in the workbench" });
  const follow = async () => {
    await open.focus();
    const step = (await stateOf(page)).place.step;
    await expect.poll(() => open.getAttribute("href")).toMatch(step > 3 ? /challenge=.*#run=/ : /challenge=.*#raft/);
    const workbench = await page.context().newPage();
    await openPage(workbench, await open.getAttribute("href"));
    const bar = workbench.getByRole("region", { name: "Challenge" });
    await expect(bar).toContainText("A first leader is elected.");
    return { workbench, bar, check: () => bar.getByRole("button", { name: "Check my run" }).click() };
  };
  const first = await follow();
  await first.check();
  await expect(first.bar.getByRole("status")).toContainText("Not yet");
  await expectNoAxeViolations(first.workbench, "lamplight-goal");
  await expect(first.workbench.getByRole("link", { name: "Lesson", exact: true })).toHaveAttribute("href", LESSON);
  await first.workbench.locator(".scenario select").selectOption("raft/lossy");
  await settled(first.workbench);
  await expect(first.bar.getByRole("status")).toBeEmpty();
  await first.check();
  await expect(first.bar.getByRole("status")).toContainText("not the challenge's scenario");
  await first.workbench.close();

  await figure(page).evaluate((one) => one.seek("n1 leads"));
  for (const action of ["crash n1", "crash n2"]) await click(page, action);
  await figure(page).evaluate((one) => one.seek("n3.term >= 4"));
  await click(page, "restart n2");
  const second = await follow();
  await second.check();
  await expect(second.bar.getByRole("status")).toContainText("Solved");
});

test("a figure's own goal is shown in the workbench as text", async ({ page }) => {
  await openPage(page, `./?${new URLSearchParams({ goal: "n1 leads" })}#raft/calm`);
  const bar = page.getByRole("region", { name: "Challenge" });
  await bar.getByRole("button", { name: "Check my run" }).click();
  await expect(bar.getByRole("status")).toContainText("Solved");
  await openPage(page, `./?${new URLSearchParams({ goal: "<b>x</b>" })}#raft/calm`);
  await expect(bar).toContainText("<b>x</b>");
});

test("the build rejects a challenge that is trivial, unsolved, or needs one exact step", async () => {
  const { Cluster } = await import(pathToFileURL(join(folder, "embed/cluster.js")).href);
  const head = ["---", "title: T", "summary: S", "scenario: raft/calm", "minutes: 1", "source: R", "---", "@challenge 1", "Task.", "@allow any"];
  const check = (...lines) => {
    const [challenge] = readLesson("a.md", [...head, ...lines].join("\n")).parts;
    return checkChallenge(challenge, () => Cluster.open({ scenario: "raft/first-election" }), (_, message) => {
      throw new Error(message);
    });
  };
  const failover = ["@goal n1 leads | A.", "@goal n1 is down and any node.term = 2 | B.", "@do until n1 leads | crash n1"];
  await expect(check(...failover)).resolves.toMatchObject({ start: 3 });
  await expect(check(...failover, "@never n1 is down | C.")).rejects.toThrow('breaks "@never n1 is down"');
  await expect(check("@goal n1 leads | A.", "@do now | crash n2")).rejects.toThrow("doing nothing solves this");
  await expect(check("@goal n3 leads | A.", "@do now | crash n1")).rejects.toThrow(/trivial strategy .* crash n1/);
  await expect(check("@goal n1.term = 9 | A.", "@do now | crash n1")).rejects.toThrow("does not reach");
  await expect(check(...failover, "@trivial crash n2 | why")).rejects.toThrow("does not win");
  await expect(check("@goal n1 is down and step = 25 | A.", "@do step 24 | crash n1")).rejects.toThrow('"Next milestone" does not stop here');
});
