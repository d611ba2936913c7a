// Journeys through the workbench's controls by mouse and by touch. `../CONTROLS.md` says which test covers which control.

import { readFile } from "node:fs/promises";
import { chooseItem, chooseMore, chooseScenario, drawn, expect, openMenu, openPage, settled, stepNow, test } from "../support/lamplight.js";
import { touchDrag } from "../support/touch.js";

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"] });

const softly = expect.configure({ soft: true });
const button = (within, name) => within.getByRole("button", { name, exact: true });
const tab = (page, name) => page.getByRole("tab", { name, exact: true });
const party = (page, key) => page.locator(`.stage [data-key="${key}"]`);
const sentence = (page) => page.locator(".narration p");
const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());

/** Clicks a control, and waits until the workbench has drawn the result. */
async function click(control) {
  await control.click();
  await settled(control.page());
}

/** Clicks a control, and returns the step that the cursor is at afterwards. */
async function stepAfter(control) {
  await click(control);
  return stepNow(control.page());
}

/** Clicks into a field before typing, which fails if something covers it. */
async function type(field, text) {
  await field.click();
  await field.fill(text);
}

/** Clicks a control, and returns the file that it saves. */
async function download(control) {
  const [file] = await Promise.all([control.page().waitForEvent("download"), control.click()]);
  return readFile(await file.path(), "latin1");
}

/** Follows a link, and returns the URL that it asks for. An empty response keeps the current page open. */
async function destination(link) {
  const context = link.page().context();
  const isNavigation = (request) => request.isNavigationRequest();
  const answer = (route) => (isNavigation(route.request()) ? route.fulfill({ status: 204 }) : route.fallback());
  await context.route("**", answer);
  const [response] = await Promise.all([context.waitForEvent("response", (it) => isNavigation(it.request())), link.click({ noWaitAfter: true })]);
  await context.unroute("**", answer);
  return response.url();
}

/** The point at these fractions of an element's width and height. */
async function pointIn(element, across = 0.5, down = 0.5) {
  const { x, y, width, height } = await element.boundingBox();
  return { x: x + width * across, y: y + height * down };
}

async function mouseDrag(page, from, to) {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 5 });
  await page.mouse.up();
}

/** Where the ring draws its first key. It leaves that key selected. */
async function firstKey(page) {
  await page.locator(".circle-slider").focus();
  await expect(page.locator(".circle-key")).toBeAttached();
  await settled(page);
  return pointIn(page.locator(".circle-key"));
}

/** The start of the time range that the diagram shows, in the unit that it is written in. */
const diagramStart = async (page) => parseFloat(await page.locator(".diagram .panel-note").innerText());

const closeDialog = (page) => click(button(page.getByRole("dialog"), "Close"));

test("Inspect's transport, seed, top bar and help respond to the mouse", async ({ page }) => {
  await openPage(page, "./#raft/leader-crash?step=60");
  const toast = page.locator(".toast");
  await click(button(toast, "Close"));
  expect(await toast.count()).toBe(0);

  const transport = page.locator(".transport");
  expect(await stepAfter(button(transport, "One step forward"))).toBe(61);
  expect(await stepAfter(button(transport, "One step back"))).toBe(60);
  const milestone = await stepAfter(button(transport, "Previous milestone"));
  expect(milestone).toBeLessThan(60);
  expect(await stepAfter(button(transport, "Previous milestone"))).toBeLessThan(milestone);
  expect(await stepAfter(button(transport, "Next milestone"))).toBe(milestone);
  expect(await stepAfter(button(transport, "First step"))).toBe(0);
  expect(await stepAfter(button(transport, "Last step"))).toBeGreaterThan(60);
  expect(await stepAfter(button(transport, "Start over"))).toBeLessThan(10);

  const [seed, dialog] = [transport.getByRole("button", { name: /^seed/ }), page.getByRole("dialog")];
  await seed.click();
  await type(dialog.getByLabel("Seed"), "x");
  await button(dialog, "Randomize").click();
  await expect(dialog.getByLabel("Seed")).toHaveValue(/^\d+$/);
  await dialog.getByLabel("Seed").fill("77");
  await button(dialog, "Start the run").click();
  await expect(seed).toHaveText("seed 77");
  const start = await stepNow(page);
  expect(await stepAfter(button(transport, "Next milestone"))).toBeGreaterThan(start);
  await chooseMore(page, "Start over");
  await expect.poll(() => stepNow(page)).toBe(start);

  for (const [item, title] of [["Seed …", "Run with another seed"], ["Conditions …", "Conditions"], ["Break a rule …", "Break a rule"]]) {
    await chooseMore(page, item);
    await expect(dialog).toHaveAccessibleName(title);
    await closeDialog(page);
  }
  await button(page, "Break a rule").click();
  await expect(dialog).toHaveAccessibleName("Break a rule");
  await type(dialog.getByRole("textbox", { name: "Filter the rules" }), "vote_twice");
  await expect(dialog.getByRole("checkbox")).toHaveCount(1);
  await closeDialog(page);
  await chooseMore(page, "Cluster setup …");
  await click(button(dialog, "Cancel"));
  await expect(dialog).toHaveCount(0);
  await chooseMore(page, "Presentation");
  await expect(page.locator(".diagram")).toHaveCount(0);
  await button(page, "End presentation").click();
  await expect(page.locator(".diagram")).toBeVisible();

  await chooseMore(page, "Settings …");
  await click(dialog.getByText("Play in full"));
  expect(await page.evaluate(() => localStorage.getItem("lamplight.pace"))).toBe("even");
  await closeDialog(page);

  const link = (name) => page.getByRole("link", { name, exact: true });
  await chooseMore(page, "Help and lessons …");
  expect(await destination(link("lessons"))).toMatch(/learn\/index\.html$/);
  expect(await destination(link("glossary"))).toMatch(/learn\/glossary\.html$/);
  expect(await destination(link("manual"))).toMatch(/manual\/guides\/workbench\.html$/);
  await closeDialog(page);
  expect(await destination(page.locator(".top-bar .lessons"))).toMatch(/\/learn\//);
  expect(await destination(link("Lamplight"))).toMatch(/welcome\.html$/);

  await chooseScenario(page, "raft", "raft/first-election");
  await page.getByRole("combobox", { name: "Speed" }).selectOption("1");
  await button(transport, "Play").click();
  await button(toast, "Next scenario").click();
  await expect(page.locator(".scenario select")).toHaveValue("raft/first-failover");

  // Raft has no model for an exhaustive search.
  await chooseScenario(page, "paxos");
  await chooseMore(page, "Analyze …");
  await dialog.getByRole("combobox", { name: "Method" }).selectOption("0");
  await expect(dialog).toContainText("within these bounds");
});

test("the palette and the menus of nodes, links and messages respond to the mouse", async ({ page }) => {
  await openPage(page, "./#raft/calm");
  const [dialog, palette] = [page.getByRole("dialog"), page.getByRole("toolbar", { name: "Interventions" })];
  const choose = async (key, item, told) => {
    await openMenu(page, key);
    await chooseItem(page, item);
    if (told) await expect(sentence(page)).toContainText(told);
  };

  // The first milestone is an election, so RequestVotes are in flight.
  await click(button(page, "Next milestone"));
  const message = page.locator(".message.is-flying").last();
  const key = await message.getAttribute("data-key");
  await message.locator(".token").click();
  await expect(page.locator(".fields")).toContainText("sent in step");
  await choose(key, "Hold", "is held");
  await choose(key, "Release", "is released");
  for (const delay of ["5.0 ms", "50.0 ms", "500.0 ms"]) await choose(key, `Delay by ${delay}`, `is delayed by ${delay}`);
  await choose(key, "Deliver now");
  await expect(party(page, key)).toHaveCount(0);
  // The receiver has not yet synced its vote.
  const voter = await page.locator(".stage .party.is-here").getAttribute("data-key");
  await choose(voter, "Crash and lose unsynced writes", /crashes/);
  await button(palette, "Restart").click();
  await expect(party(page, voter)).not.toHaveClass(/is-down/);
  await choose(await message.getAttribute("data-key"), "Duplicate", "is duplicated");

  await choose("n2", "Pause", "n2 is paused.");
  await choose("n2", "Resume", "n2 resumes.");
  await choose("n2", "Isolate from other nodes", "isolates n2");
  await choose("n2", "Heal the network", "The network heals.");
  await party(page, "n3").click();
  await button(palette, "Isolate").click();
  await expect(sentence(page)).toContainText("isolates n3");
  await button(palette, "Crash").click();
  await expect(party(page, "n3")).toHaveClass(/is-down/);

  // A click beside a menu closes it.
  await openMenu(page, "n2");
  await page.mouse.click(1300, 300);
  await expect(page.getByRole("menu")).toHaveCount(0);

  const chooseForLink = async (other, item, told) => {
    await choose("n2", "Links …");
    await button(dialog, `More actions for n2 and ${other}`).click();
    await chooseItem(page, item);
    await expect(sentence(page)).toContainText(told);
  };
  await chooseForLink("n3", "Heal the whole network", "The network heals.");
  await chooseForLink("n4", "Slow down n2 to n4", /from n2 to n4 changes.*50\.0 ms/);
  await chooseForLink("n4", "Drop 50% from n2 to n4", /from n2 to n4 changes.*50(\.0)? ?%/);
  await chooseForLink("n4", "Use the network's settings", "returns to the network's settings");
  await chooseForLink("n4", "Cut from n4 to n2", "from n4 to n2 is cut");
  await chooseForLink("n5", "Cut both ways", "between n2 and n5 is cut");
  await choose("n2", "Links …");
  for (const [name, told] of [["Only n1 reaches n2", "from n2 to n1 is cut"], ["n2 and n1 are disconnected", "between n2 and n1 is cut"]]) {
    await button(dialog, name).click();
    await expect(sentence(page)).toContainText(told);
  }
  await closeDialog(page);

  await choose("n1", "Adjust its clock …");
  await type(dialog.getByLabel("Drift (faster by)"), "500");
  await button(dialog, "Set the clock").click();
  await expect(sentence(page)).toContainText(/n1's clock.*fast/);

  await page.getByRole("button", { name: /^actions: / }).click();
  await dialog.getByRole("button", { name: /n2 is paused/ }).click();
  await expect(sentence(page)).toContainText("n2 is paused.");
});

test("Conditions, Command and Share respond to the mouse", async ({ page }) => {
  await openPage(page, "./#raft/stale-read?step=60");
  const dialog = page.getByRole("dialog");

  await button(page, "Conditions").click();
  const switches = dialog.getByRole("checkbox");
  await expect(switches).toHaveCount(4);
  const states = () => switches.evaluateAll((all) => all.map(({ checked }) => checked));
  const flipped = (await states()).map((isOn) => !isOn);
  for (const box of await switches.all()) await box.click();
  const values = { latency: "3", jitter: "4", loss: "5", duplication: "6", "sync-min": "7", "sync-max": "8", think: "90", keys: "10", beat: "110", victims: "1", "chaos-loss": "12", "chaos-duplication": "13", "chaos-disks": "2" };
  for (const [id, value] of Object.entries(values)) await type(dialog.locator(`#${id}`), value);
  await click(button(dialog, "Apply from this step"));
  await button(page, "Conditions").click();
  await expect.poll(states).toEqual(flipped);
  expect(await dialog.locator("input[type=text]").evaluateAll((all) => Object.fromEntries(all.map(({ id, value }) => [id, value])))).toMatchObject(values);
  await closeDialog(page);

  await button(page, "Command").click();
  await button(dialog, "c2").click();
  await expect(dialog).toHaveAccessibleName("Send a command from c2");
  await button(dialog, "Send").click();
  await expect(sentence(page)).toContainText("c2 is given a command");
  await openMenu(page, await page.locator(".party.tone-leader").getAttribute("data-key"));
  await chooseItem(page, "Operator command …");
  const example = dialog.locator(".example").last();
  const text = await example.innerText();
  await dialog.getByRole("textbox").clear();
  await example.click();
  await expect(dialog.getByRole("textbox")).toHaveValue(text);
  const before = await stepNow(page);
  expect(await stepAfter(button(dialog, "Send"))).toBeGreaterThan(before);

  await button(page, "Share run").click();
  for (const [name, field] of [["Copy link", "Link"], ["Copy element", "Element"]]) {
    await button(dialog, name).click();
    await expect.poll(() => clipboard(page)).toBe(await dialog.getByLabel(field, { exact: true }).inputValue());
  }
  await button(dialog, "Copy the sequence diagram").click();
  await expect.poll(() => clipboard(page)).toMatch(/^sequenceDiagram/);
  expect(await download(button(dialog, "Save the stage as PNG"))).toMatch(/^.PNG/);
  expect(await download(button(dialog, "Save the diagram as PNG"))).toMatch(/^.PNG/);
  expect(await download(button(dialog, "Save the trace"))).toContain(`"steps":${await stepNow(page)}`);
  expect(await download(button(dialog, "Save the metrics"))).toContain("lamplight_steps_total");
  expect(await destination(dialog.getByRole("link", { name: "Examples" }))).toContain("gallery.html");

  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), dialog.getByText("Open a scenario file …").click()]);
  await chooser.setFiles({ name: "typo.lamp", mimeType: "text/plain", buffer: Buffer.from("protocol raft\nnodes 3\nwait 20ms\nrestart n2\nwait until n1.term = 99\n") });
  await button(page, "Open what was recovered").click();
  await expect(page.locator(".stage .party[data-key^=n]")).toHaveCount(3);
});

test("Inspect's panels and the partition presets respond to the mouse", async ({ page }) => {
  await openPage(page, "./#raft/calm?step=300");
  await party(page, "n2").click();
  await expect(page.locator(".fields h2")).toContainText("n2");
  await drawn(page);
  expect(await stepAfter(button(page, "term: why this value?"))).toBeLessThan(300);
  expect(await stepAfter(button(page, "Back to where you were"))).toBe(300);

  await button(page, "Partition").click();
  for (const [preset, size] of [["Only n1", 1], ["n1 and one node", 2], ["Only n1", 1], ["Halves", 2]]) {
    await button(page, preset).click();
    await expect(page.locator(".group-0[aria-pressed=true]")).toHaveCount(size);
  }
  await closeDialog(page);

  const request = page.locator(".diagram-filters [aria-live]");
  await button(page, "Trace a request").click();
  await expect(request).toContainText("c1");
  const latest = await request.innerText();
  await button(page, "Earlier request").click();
  await expect(request).not.toHaveText(latest);
  await button(page, "Later request").click();
  await expect(request).toHaveText(latest);

  await click(tab(page, "Events"));
  const lines = await page.locator(".story-line").count();
  await button(page, "Show earlier steps").click();
  await expect.poll(() => page.locator(".story-line").count()).toBeGreaterThan(lines);

  await click(tab(page, "Pending"));
  const timer = page.locator(".pending-line", { hasText: /n4.*timer|timer.*n4/ }).first();
  await timer.click();
  await expect(party(page, "n4")).toHaveAttribute("aria-selected", "true");

  await tab(page, "Metrics").click();
  expect(await download(button(page, "Save for Prometheus"))).toContain("lamplight_steps_total 300");

  // Each crash in the past makes a branch.
  for (const node of ["n1", "n3"]) {
    await click(button(page, "Previous milestone"));
    await openMenu(page, node);
    await chooseItem(page, "Crash");
    await expect(party(page, node)).toHaveClass(/is-down/);
  }
  await click(tab(page, "Compare"));
  const [panel, other] = [page.locator(".compare"), page.locator(".compare-pair figcaption strong").last()];
  for (const label of ["original run", "branch 2"]) {
    await panel.getByRole("combobox").selectOption({ label });
    await expect(other).toHaveText(label);
  }
  await button(panel, "n3").first().click();
  await tab(page, "Inspector").click();
  await expect(party(page, "n3")).toHaveAttribute("aria-selected", "true");
  await tab(page, "Compare").click();
  await panel.getByText(/^\d+ more$/).click();
  await expect(panel.locator("details .differences")).toBeVisible();
});

test("Watch's buttons, menus and panels respond to the mouse", async ({ page }) => {
  await openPage(page, "./#raft/leader-crash?step=60");
  await button(page, "Watch").click();
  await expect(page.locator(".diagram")).toHaveCount(0);
  const [faults, dialog] = [page.locator(".fault-buttons"), page.getByRole("dialog")];

  await button(page, "Why?").click();
  const why = page.getByRole("region", { name: "Why?" });
  await why.getByText("The causes and the code").click();
  expect(await stepAfter(why.locator(".why li button").nth(1))).toBeLessThan(60);
  await button(why, "Close").click();
  await expect(why).toHaveCount(0);
  await button(page, "Why?").click();
  await why.getByText("The causes and the code").click();
  await button(page, "How did we get here?").click();
  await expect(page.getByRole("region", { name: "Story" })).toBeVisible();
  await click(button(page, "Watch"));
  await chooseMore(page, "Story of this run");
  await expect(page.getByText("No failure was found in this run")).toBeVisible();
  await click(button(page, "Watch"));

  await party(page, "n2").click();
  await chooseItem(page, "Details");
  const details = page.getByRole("region", { name: "Inspector" });
  await button(details, "Actions").click();
  await chooseItem(page, "Links …");
  await expect(dialog).toHaveAccessibleName("n2's links");
  await closeDialog(page);
  await button(details, "Close").click();
  await expect(details).toHaveCount(0);

  await button(faults, "Crash").click();
  await chooseItem(page, /^Crash n2/);
  await expect(party(page, "n2")).toHaveClass(/is-down/);
  await button(faults, "Crash or restart").click();
  await chooseItem(page, "Restart n2");
  await expect(party(page, "n2")).not.toHaveClass(/is-down/);
  await button(faults, "Partition").click();
  await button(dialog, "Apply partition").click();
  await button(faults, "Heal").click();
  await expect(button(faults, "Heal")).toHaveCount(0);
  await button(faults, "Send a command").click();
  await button(dialog, "Send").click();
  await page.getByRole("button", { name: /^actions: / }).click();
  await expect(dialog.locator(".deeds li")).toContainText(["n2 crashes", "n2 restarts", "partitioned", "heals", "is given a command"]);
});

test("a key of the ring is selected by a click on its dot or on its row", async ({ page }) => {
  await openPage(page, "./#consistent-hashing/ring?step=30");
  const title = page.locator(".fields h2");
  // A server covers the first keys.
  await firstKey(page);
  for (let number = 11; number <= 71; number += 10) {
    await page.keyboard.press("PageDown");
    await expect(page.locator(".circle-slider")).toHaveAttribute("aria-valuenow", String(number));
  }
  await settled(page);
  const [point, pointed] = [await pointIn(page.locator(".circle-key")), await title.innerText()];
  await click(tab(page, "Keys"));
  const row = page.locator(".table-frame .row-name[aria-pressed=false]").first();
  const name = await row.innerText();
  await row.click();
  await expect(title).toHaveText(`key “${name}”`);

  await page.mouse.move(point.x, point.y);
  await expect(page.locator(".stage")).toHaveClass(/is-over-key/);
  await expect(title, "hovering selects nothing").toHaveText(`key “${name}”`);
  await page.mouse.click(point.x, point.y);
  await expect(title).toHaveText(pointed);
  const empty = await pointIn(page.locator(".stage"), 0.01, 0.01);
  await page.mouse.click(empty.x, empty.y);
  await expect(page.locator(".circle-key")).toHaveCount(0);
});

test("a drag in the diagram continues beyond its edge, and a drag on a plot scrubs", async ({ page }) => {
  await openPage(page, "./#raft/calm?step=300");
  const [frame, start] = [page.locator(".diagram-frame"), await diagramStart(page)];
  await page.keyboard.down("Shift");
  await mouseDrag(page, await pointIn(frame), await pointIn(frame, 0.5, 1.1));
  await softly.poll(() => diagramStart(page), "the marked range fills the diagram").toBeGreaterThan(start);

  // macOS reports a wheel that turns with Shift as horizontal.
  const [{ x, y }, zoomed] = [await pointIn(frame), await diagramStart(page)];
  await page.mouse.move(x, y);
  await page.mouse.wheel(240, 0);
  await page.keyboard.up("Shift");
  await softly.poll(() => diagramStart(page), "the wheel zooms out").toBeLessThan(zoomed);

  await click(tab(page, "Metrics"));
  const plot = page.locator(".plot").first();
  await mouseDrag(page, await pointIn(plot, 0.1), await pointIn(plot, 0.6));
  await settled(page);
  const step = await stepNow(page);
  expect(step).toBeGreaterThan(100);
  expect(step).toBeLessThan(300);
  await plot.hover({ position: { x: 5, y: 5 } });
  await settled(page);
  expect(await stepNow(page), "hovering does not seek").toBe(step);
});

test("a dialog's submit button is enabled exactly when its visible fields are valid", async ({ page }) => {
  await openPage(page, "./#raft/calm");
  const dialog = page.getByRole("dialog");
  await button(page, "Partition").click();
  for (const node of ["n1", "n2"]) await button(dialog, `${node} in group 2`).click();
  await softly(button(dialog, "Apply partition"), "one group is not a partition").toBeDisabled();
  await closeDialog(page);

  await button(page, "Conditions").click();
  await type(dialog.getByLabel("Mean command interval"), "x");
  await expect(button(dialog, "Apply from this step")).toBeDisabled();
  await dialog.getByLabel("Steady workload").click();
  await expect(button(dialog, "Apply from this step")).toBeEnabled();
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 375, height: 667 }, hasTouch: true });

  /** Touches a point for as long as it takes the page to handle the press, as a real finger does. */
  async function slowTap(page, point) {
    const session = await page.context().newCDPSession(page);
    const timestamp = Date.now() / 1000;
    await session.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [point], timestamp });
    await settled(page);
    await session.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [], timestamp: timestamp + 0.01 });
    await session.detach();
  }

  test("a finger reaches Inspect's panels, drags the diagram and scrolls the tabs", async ({ page }) => {
    await openPage(page, "./#raft/calm?step=300");
    const frame = page.locator(".diagram-frame");
    await button(page, "Panels").tap();
    await expect(frame).toBeInViewport({ ratio: 0.5 });
    const start = await diagramStart(page);
    await touchDrag(page, await pointIn(frame, 0.5, 0.2), await pointIn(frame, 0.5, 0.6));
    await expect.poll(() => diagramStart(page)).toBeLessThan(start);

    const tabs = page.getByRole("tablist");
    await touchDrag(page, await pointIn(tabs, 0.9), await pointIn(tabs, 0.1));
    await expect.poll(() => tabs.evaluate((list) => list.scrollLeft)).toBeGreaterThan(100);
    await button(page, "Panels").tap();
    await expect(party(page, "n2")).toBeInViewport();
    await party(page, "n2").tap();
    await expect(party(page, "n2")).toHaveAttribute("aria-selected", "true");
    await party(page, "n2").tap();
    await page.getByRole("menuitem", { name: "Crash", exact: true }).tap();
    await expect(party(page, "n2")).toHaveClass(/is-down/);
  });

  test("a swipe that scrolls Inspect changes nothing, and a swipe along a plot scrubs", async ({ page }) => {
    await openPage(page, "./#raft/calm?step=300");
    const swipeUp = async (from) => {
      await touchDrag(page, from, { x: from.x, y: from.y - 80 });
      await settled(page);
    };
    await swipeUp(await pointIn(party(page, "n3")));
    softly(await party(page, "n3").getAttribute("aria-selected")).toBe("false");

    await click(tab(page, "Metrics"));
    const plot = page.locator(".plot").nth(2);
    await plot.scrollIntoViewIfNeeded();
    await swipeUp(await pointIn(plot, 0.2));
    softly(await stepNow(page)).toBe(300);
    await plot.scrollIntoViewIfNeeded();
    await touchDrag(page, await pointIn(plot, 0.1), await pointIn(plot, 0.6));
    await settled(page);
    expect(await stepNow(page)).toBeGreaterThan(100);
    expect(await stepNow(page)).toBeLessThan(300);
  });

  test("in Watch, a finger selects a key, uses the Fault menu and dismisses it", { tag: "@journey" }, async ({ page }) => {
    await openPage(page, "./?view=watch#consistent-hashing/ring?step=30");
    const details = page.getByRole("region", { name: "Inspector" });
    // On so small a ring, a server covers the first key.
    await firstKey(page);
    for (let number = 11; number <= 71; number += 10) {
      await page.keyboard.press("PageDown");
      await expect(page.locator(".circle-slider")).toHaveAttribute("aria-valuenow", String(number));
    }
    await settled(page);
    const [point, [title]] = [await pointIn(page.locator(".circle-key")), (await details.innerText()).match(/key “user:\d+”/)];
    await button(details, "Close").tap();
    await expect(details).toHaveCount(0);
    await page.touchscreen.tap(point.x, point.y);
    await expect(details).toContainText(title);
    const panel = await details.boundingBox();
    softly(panel.y > point.y || panel.y + panel.height < point.y, "the panel leaves the key in view").toBe(true);
    await button(details, "Close").tap();

    const chooseFault = async (name) => {
      await button(page, "Fault").tap();
      await page.getByRole("menuitem", { name }).tap();
    };
    await button(page, "Fault").tap();
    await expect(page.getByRole("menu")).toBeVisible();
    await slowTap(page, await pointIn(button(page, "Inspect")));
    await expect(page.getByRole("menu")).toHaveCount(0);
    await settled(page);
    expect(await button(page, "Fault").isVisible(), "a tap beside a menu only closes it").toBe(true);

    await chooseFault(/^Crash n2/);
    await chooseFault("Partition …");
    await button(page, "Apply partition").tap();
    await chooseFault("Heal the network");
    await chooseFault("Send a command …");
    await button(page, "Send").tap();
    await chooseFault("Your interventions …");
    await expect(page.locator(".deeds li")).toContainText(["n2 crashes", "partitioned", "heals", "is given a command"]);
  });
});
