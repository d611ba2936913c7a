// @ts-check
// The widget draws the engine's display lists, so it shows what the workbench shows.

import { familyOf } from "../../tier.mjs";
import { serveDocs } from "../support/docs.js";
import { expect, expectNoAxeViolations, sampleProtocols, test as base } from "../support/lamplight.js";

const test = base.extend({
  /** Opens a page with one widget under the strictest policy that the docs allow, and returns the widget. */
  embed: async ({ page, site }, use) => {
    const policy = `default-src 'none'; script-src ${site.origin} 'wasm-unsafe-eval'; connect-src ${site.origin}; img-src data:`;
    const head = `<meta http-equiv="Content-Security-Policy" content="${policy}">`;
    let docs;
    await use(async (attributes) => {
      docs = await serveDocs({ head, body: `<lamplight-cluster ${attributes}></lamplight-cluster>`, script: `${site.url}embed/lamplight.js` });
      await page.goto(docs.url);
      return page.locator("lamplight-cluster");
    });
    await docs?.close();
  },
});

test("a figure with faults takes the reader's own command", async ({ embed }) => {
  const widget = await embed('scenario="two-phase-commit/commit" start="150" controls="faults" drawing="picture"');
  const amount = widget.getByRole("textbox", { name: "Amount that Alice pays Bob" });
  await amount.fill("lots");
  await amount.press("Enter");
  expect(await amount.evaluate((input) => input.validity.patternMismatch)).toBe(true);
  await expect(amount).toHaveValue("lots");
  await amount.fill("7");
  await widget.getByRole("button", { name: "Pay", exact: true }).click();
  await expect(widget.locator(".scroller")).toContainText("pay 7");
  await expectNoAxeViolations(widget.page());
});

/** Delays every engine until the returned function is called. */
async function holdEngines(page) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.context().route(/\.wasm$/, (route) => released.then(() => route.continue()));
  return release;
}

/** Steps until the engine reports a party or message with this field value, and returns it. */
const stepUntil = (widget, list, field, value) =>
  widget.evaluate(
    async (element, [list, field, value]) => {
      for (let steps = 0; steps < 500; steps += 1) {
        await element.step();
        const found = element.state().stage[list].find((one) => one[field] === value);
        if (found) return found;
      }
      throw new Error(`no ${list} with ${field} = ${value}`);
    },
    [list, field, value],
  );

const party = (widget, name) => widget.locator(`.party[data-key=${name}]`);
const strokes = (shapes) => shapes.evaluateAll((all) => all.map((shape) => getComputedStyle(shape).stroke));

async function centre(shape) {
  const { x, y, width, height } = await shape.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Checks that the stage has text, and that none of it is under 11 px or cut off. */
async function expectLegible(widget) {
  await expect(widget.locator(".stage text").first()).toBeVisible();
  const illegible = (texts) =>
    texts.flatMap((text) => {
      const size = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
      const [box, stage] = [text, text.ownerSVGElement].map((one) => one.getBoundingClientRect());
      const isCutOff = box.left < stage.left || box.right > stage.right || box.top < stage.top || box.bottom > stage.bottom;
      return text.textContent && (size < 10.95 || isCutOff) ? [`${text.textContent}: ${size} px`] : [];
    });
  await expect.poll(() => widget.locator(".stage text").evaluateAll(illegible)).toEqual([]);
}

for (const name of sampleProtocols(2)) {
  test(`${name}: on a phone, poster and stage are legible and no message covers a label`, { tag: `@${familyOf(name)}` }, async ({ page, embed }) => {
    await page.setViewportSize({ width: 356, height: 700 });
    const release = await holdEngines(page);
    const widget = await embed(`protocol="${name}"`);
    await expect(widget.getByRole("progressbar", { name: "Loading…" })).toBeVisible();
    await expectLegible(widget);
    release();
    await stepUntil(widget, "messages", "fate", "flying");
    await expect(widget.locator(".poster, .loading")).toHaveCount(0);
    await expectLegible(widget);
    const covered = await widget.evaluate(async (element) => {
      const found = [];
      for (let steps = 0; steps < 40; steps += 1) {
        await element.step();
        for (const text of element.shadowRoot.querySelectorAll(".party text")) {
          const { x, y, width, height } = text.getBoundingClientRect();
          const hits = [0.1, 0.5, 0.9].map((part) => element.shadowRoot.elementFromPoint(x + width * part, y + height / 2));
          if (width && hits.some((hit) => hit.closest(".message"))) found.push(text.textContent);
        }
      }
      return found;
    });
    expect(covered).toEqual([]);
  });
}

test("ring arcs have the colours of their nodes, and survive steps and resizing", async ({ page, embed }) => {
  const widget = await embed('scenario="consistent-hashing/ring"');
  await widget.evaluate((element) => element.step(3));
  // The servers have the colours of their ranges. n5 has not joined yet, and has a dashed outline.
  const colours = new Set(await strokes(widget.locator('[data-key=parties] [stroke^="var(--owner"]:not([stroke-dasharray])')));
  expect(colours.size).toBe(4);
  expect(new Set(await strokes(widget.locator(".ranges")))).toEqual(colours);
  const arcs = await widget.locator(".ranges").first().getAttribute("d");
  await page.setViewportSize({ width: 356, height: 700 });
  await expect(widget.locator(".ranges").first()).not.toHaveAttribute("d", arcs);
  await expectLegible(widget);
});

test("a paused node is marked, and a crashed node shows its durable log", async ({ embed }) => {
  const widget = await embed('scenario="raft/calm" start="n3.commit_index >= 1"');
  await widget.evaluate((element) => element.intervene({ pause: { node: 1 } }));
  await expect(party(widget, "n2")).toHaveClass(/is-paused/);
  // The word is in the node's lane, beside its disc.
  const word = widget.locator(".stage").getByText("paused", { exact: true });
  await expect(word).toBeVisible();
  const [disc, { y }] = [await party(widget, "n2").boundingBox(), await word.boundingBox()];
  expect(y).toBeGreaterThan(disc.y);
  expect(y).toBeLessThan(disc.y + disc.height);
  await widget.evaluate((element) => element.intervene({ resume: { node: 1 } }));
  await expect(widget.locator(".party.is-paused")).toHaveCount(0);
  await expect(party(widget, "n2").locator(".body")).toHaveCSS("stroke-dasharray", "none");
  await widget.evaluate((element) => element.intervene({ crash: { node: 2 } }));
  await expect(party(widget, "n3")).toHaveAccessibleName(/^n3, crashed/);
  // Each of the five logs still has its entry, and the bar that says that it is on disk.
  await expect(widget.locator('.stage [data-key="parties"] .value', { hasText: "no-op" })).toHaveCount(5);
  await expect(widget.locator('.stage [data-key="parties"] .on-disk')).toHaveCount(5);
  await widget.evaluate((element) => element.setAttribute("drawing", "network"));
  await expect(party(widget, "n3").locator(".log-cell").first()).toBeVisible();
});

test("a low stage shows the network, with locks and unsynced writes, unless the author asks for the picture", async ({ embed }) => {
  const widget = await embed('scenario="two-phase-commit/commit"');
  const legend = widget.locator(".legend-entry").first();
  await widget.evaluate((element) => element.ready().then(() => {}));
  await expect(legend).toHaveCount(0);
  await widget.evaluate((element) => (element.style.height = "400px"));
  await expect(legend).toBeVisible();
  for (const [field, marker] of [["is_locked", ".lock"], ["unsynced", ".unsynced"]]) {
    const { name } = await stepUntil(widget, "parties", field, true);
    await expect(party(widget, name).locator(marker)).toBeVisible();
  }
  await widget.evaluate((element) => (element.drawing = "picture"));
  await expect(legend).toHaveCount(0);
  await widget.evaluate((element) => Object.assign(element, { drawing: "network" }).style.removeProperty("height"));
  await expect(legend).toBeVisible();
});

test("a picture that is higher than its stage scrolls by keyboard, follows the highlight, and prints whole", async ({ page, embed }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  const widget = await embed('scenario="paxos/calm" drawing="picture" point="n5"');
  await widget.evaluate((element) => (element.style.height = "460px"));
  const scroller = widget.getByRole("group", { name: "Scrollable picture" });
  await expect(scroller).toBeVisible();
  await expectLegible(widget);
  await expect(party(widget, "n5")).toBeInViewport({ ratio: 0.9 });
  await widget.evaluate((element) => (element.point = "n1"));
  await expect(party(widget, "n1")).toBeInViewport({ ratio: 0.9 });
  const key = widget.locator(".key .entry").last();
  await expect(key).not.toBeInViewport();
  await scroller.press("End");
  await expect(key).toBeInViewport();
  await expectNoAxeViolations(page);
  await scroller.hover();
  await page.mouse.wheel(0, -500);
  await expect(key).not.toBeInViewport();
  await page.emulateMedia({ media: "print" });
  for (const part of [party(widget, "n1"), key]) await expect(part).toBeInViewport({ ratio: 0.9 });
});

test("a node that the picture leaves out is selected from the list", async ({ embed }) => {
  const widget = await embed('scenario="consistent-hashing/join" controls="faults"');
  await widget.getByLabel("Select a node").selectOption("n2");
  await widget.getByRole("button", { name: "Crash n2" }).click();
  await expect(widget.getByRole("button", { name: "Restart n2" })).toBeVisible();
});

test("the fault controls use role names in both languages, and the API keeps addresses", { tag: "@queue" }, async ({ embed }) => {
  const widget = await embed('scenario="queue/replication" controls="faults"');
  await widget.getByLabel("Select a node").selectOption({ label: "producer" });
  await widget.getByRole("button", { name: "Crash producer" }).click();
  await expect(widget.getByRole("button", { name: "Restart producer" })).toBeVisible();
  expect(await widget.evaluate((element) => element.state().stage.parties[3])).toMatchObject({ name: "n4", up: false });
  await widget.evaluate((element) => element.setAttribute("lang", "zh"));
  await expect(widget.getByRole("button", { name: "重启生产者" })).toBeVisible();
  await widget.getByRole("button", { name: "分区…" }).click();
  await expect(widget.getByRole("button", { name: "broker 1", exact: true })).toHaveAttribute("aria-pressed", "false");
});

test("a lost message never reaches its receiver", async ({ embed }) => {
  const widget = await embed('scenario="raft/lossy"');
  const { id, from, to } = await stepUntil(widget, "messages", "fate", "lost");
  const nameOf = ({ node, client }) => (node === undefined ? `c${client + 1}` : `n${node + 1}`);
  const [sender, receiver] = await Promise.all([from, to].map((address) => centre(party(widget, nameOf(address)).locator(".body"))));
  const left = ({ x, y }) => Math.hypot(x - receiver.x, y - receiver.y);
  const dot = widget.locator(`[data-key=m${id}] .token`);
  await expect(widget.locator(`[data-key=a${id}] .cross`)).toBeVisible();
  const positions = await dot.evaluate(async (shape) => {
    const all = [];
    await shape.getRootNode().host.play();
    while (shape.isConnected) {
      const { x, y, width, height } = shape.getBoundingClientRect();
      all.push({ x: x + width / 2, y: y + height / 2 });
      await new Promise(requestAnimationFrame);
    }
    return all;
  });
  expect(left(positions.at(-1))).toBeLessThan(left(positions[0]));
  expect(left(positions.at(-1))).toBeGreaterThan(0.4 * left(sender));
});

test("during playback, every step is drawn, and the caption is not ahead of it", async ({ embed }) => {
  const widget = await embed('scenario="raft/calm" start="5" end="35" speed="20"');
  const steps = await widget.evaluate(async (element) => {
    await element.ready();
    const all = [];
    element.addEventListener("step", () => {
      const drawn = [1, 2, 3, 4, 5].map((node) => element.shadowRoot.querySelector(`.party[data-key=n${node}]`).ariaLabel);
      all.push({ ...element.state(), drawn, said: element.shadowRoot.querySelector(".sentence").textContent });
    });
    await element.play();
    await new Promise((resolve) => element.addEventListener("pause", resolve));
    return all;
  });
  expect(steps.map(({ place }) => place.step)).toEqual(Array.from({ length: 30 }, (_, index) => index + 6));
  for (const { stage, drawn, said } of steps) {
    expect(drawn).toEqual(stage.parties.slice(0, 5).map(({ description }) => expect.stringContaining(description)));
    if (said.includes("wins term")) expect(stage.parties.map(({ role }) => role)).toContain("leader");
  }
  expect(steps.map(({ said }) => said).join()).toContain("wins term 1");
  await expect(widget.locator(".sentence")).toContainText(steps.at(-1).sentence.text);
});

test("pills and tooltips name messages", async ({ embed }) => {
  const widget = await embed('scenario="raft/calm"');
  const { id } = await stepUntil(widget, "messages", "kind", "AppendEntries");
  await expect(widget.locator(".pill").getByText("AppendEntries", { exact: true }).first()).toBeVisible();
  await expect(widget.locator(`[data-key=m${id}] > title`)).toContainText("AppendEntries");
});

test("a violation is shown from its step on", async ({ embed }) => {
  const widget = await embed('scenario="raft/figure-8-broken" start="violated"');
  const border = widget.locator("[data-key=border]");
  await expect(border).toHaveCSS("stroke", "rgb(195, 56, 33)");
  await expect(widget.locator(".sentence")).toContainText("violated");
  await widget.evaluate((element) => element.back());
  await expect(border).toHaveCount(0);
});

test("a node keeps focus and selection across steps and attribute changes", async ({ page, embed }) => {
  const widget = await embed('scenario="raft/calm" controls="faults"');
  const node = widget.getByRole("button", { name: /^n2,/ });
  await node.focus();
  await page.keyboard.press("Space");
  await expect(widget.getByRole("menuitem").first()).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(node).toHaveAttribute("aria-pressed", "true");
  await widget.evaluate((element) => element.step(40).then(() => element.setAttribute("point", "n4")));
  await expect(widget.locator(".is-pointed")).toHaveAttribute("data-key", "n4");
  await expect(node).toBeFocused();
  await expect(node.locator(".ring")).toHaveCSS("stroke", "rgb(21, 101, 184)");
  await page.keyboard.press("Enter");
  await expect(widget.getByRole("menuitem").first()).toBeFocused();
  await widget.getByLabel("Select a node").selectOption("");
  await expect(node).toHaveAttribute("aria-pressed", "false");
});

test("the diagram follows the cursor, dark mode and the public properties", async ({ embed }) => {
  const widget = await embed('scenario="raft/minority" views="diagram" theme="dark"');
  const diagram = widget.getByRole("img", { name: "Space-time diagram" });
  for (const step of [260, 20]) {
    const nowUs = await widget.evaluate((element, step) => element.seek(step).then(() => element.state().place.now_us), step);
    await expect(diagram.locator(".cursor text")).toBeInViewport({ ratio: 0.99 });
    expect(parseFloat(await diagram.locator(".cursor").textContent())).toBeCloseTo(nowUs / 1_000, 0);
  }
  const background = diagram.locator("[data-key=header] rect").first();
  await expect(background).toHaveCSS("fill", "rgb(21, 22, 26)");
  await widget.evaluate((element) => element.setAttribute("theme", "light"));
  await expect(background).toHaveCSS("fill", "rgb(250, 248, 243)");
  await widget.evaluate((element) => element.style.setProperty("--lamplight-accent", "rgb(1, 2, 3)"));
  await expect(diagram.locator(".cursor rect")).toHaveCSS("fill", "rgb(1, 2, 3)");
});

test("the diagram names messages, hides heartbeats and traces a request", async ({ embed }) => {
  const widget = await embed('scenario="raft/calm" views="diagram" start="300"');
  const heartbeats = widget.locator(".message-name", { hasText: "Heartbeat" });
  await expect(heartbeats.first()).toBeVisible();
  await widget.getByRole("button", { name: "Hide heartbeats" }).click();
  await expect(heartbeats).toHaveCount(0);
  await widget.getByRole("button", { name: "Trace a request" }).click();
  await expect(widget.locator("path.request").first()).toBeVisible();
});

test("a lesson shows a legible poster and a loading indicator until its engine is ready", async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 667 });
  const release = await holdEngines(page);
  await page.goto("./learn/hashing/4-two-versions.zh.html#p1");
  const widget = page.locator("lamplight-cluster");
  await expect(widget.getByRole("progressbar", { name: "加载中…" })).toBeVisible();
  await expectLegible(widget);
  release();
  await expect(widget.locator(".poster, .loading")).toHaveCount(0);
  await expectLegible(widget);
});

test("the welcome page shows a poster until its recording has arrived", async ({ page }) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.context().route(/posters\/first-page\/(?!.*\.svg$)/, (route) => released.then(() => route.continue()));
  await page.goto("./welcome.html");
  const poster = page.getByRole("tabpanel").locator("lamplight-cluster img");
  await expect(page.getByRole("progressbar")).toBeVisible();
  await expect(poster).toBeVisible();
  expect(await poster.evaluate((image) => image.naturalWidth)).toBeGreaterThan(0);
  release();
  await expect(poster).toBeHidden();
});

test("a shard opens and closes by keyboard without fault controls, and keeps the focus", { tag: "@transactions" }, async ({ page, embed }) => {
  const widget = await embed('scenario="transactions/transfer" start="cluster.alice = 70"');
  const button = (name) => widget.locator(".stage").getByRole("button", { name });
  await button(/^shard 1: /).focus();
  await page.keyboard.press("Enter");
  await expect(party(widget, "n7")).toHaveAccessibleName(/^shard 1b.*follower/);
  await expect(button(/^shard 1a/)).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(party(widget, "n7")).toHaveCount(0);
  await expect(button(/^shard 1: /)).toBeFocused();
  await expectNoAxeViolations(page, "lamplight-cluster");
});
