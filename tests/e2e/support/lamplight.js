// What every spec imports instead of "@playwright/test".
//
//   import { expect, expectNoAxeViolations, openPage, test } from "../support/lamplight.js";
//
// The page is served below a sub-path, as a project page would be; `page.goto("./")` opens it. A test fails
// when the page logs an error, throws one, breaks its content security policy or asks for a missing file, even
// if everything that the test looks for is there.

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import AxeBuilder from "@axe-core/playwright";
import { test as base, expect } from "@playwright/test";
import { serve } from "../../../src/tools/site/serve.mjs";
import { startFirefox } from "./firefox.js";
import { beenHere, frames, prefersInspect, settled } from "./reader.js";

/** The built page; `PAGE=target/dev-page` tries another build. */
export const folder = decodeURIComponent(new URL(`../../../${process.env.PAGE || "dist"}`, import.meta.url).pathname);

/** The names of all protocols. */
export const protocols = JSON.parse(readFileSync(new URL("../../../static/catalogue.json", import.meta.url), "utf8")).protocols.map(({ name }) => name);

export { expect, frames, settled };

/** Whether everything runs, as `make soak` wants it: in each language, way and size, and with every seed. */
export const isSoak = Boolean(process.env.SOAK);

/** All variants in `make soak`; in `make test`, those that `isUsual` accepts. */
export const sample = (variants, isUsual) => (isSoak ? variants : variants.filter(isUsual));

/** All protocols in `make soak`; in `make test`, one of each family. Callers with different `turn`s get different members. */
export function sampleProtocols(turn) {
  const root = new URL("../../../src/families/", import.meta.url);
  const families = readdirSync(root).map((family) => protocols.filter((name) => existsSync(new URL(`${family}/tests/digests/${name}.txt`, root))));
  const omitted = families.flatMap((members) => members.filter((_, at) => at !== turn % members.length));
  return sample(protocols, (name) => !omitted.includes(name));
}

export const test = base.extend({
  /** Firefox is slow to start, so tests share one. The configuration gives one worker all tests with "Firefox" in their title. */
  sharedFirefox: [
    async ({}, use) => {
      const browser = await startFirefox();
      await use(browser);
      await browser.close();
    },
    { scope: "worker", timeout: 150_000 },
  ],

  /** A context of that Firefox with its own storage, for `openInFirefox`. */
  firefox: async ({ sharedFirefox }, use) => {
    const context = await sharedFirefox.createBrowserContext();
    await use(context);
    await context.close();
  },

  /**
   * Of a test in both languages, by pointer and by key, `make test` runs one, always the same; which one differs from test to test.
   * `complete-reporter.js` sees to it that each has run.
   */
  oneOfEach: [
    async ({}, use, testInfo) => {
      const { title, titlePath } = testInfo;
      const variant = titlePath.map((name) => /^(\w\w)-[A-Z]{2}(?:, by (pointer|key))?$/.exec(name)).find(Boolean);
      const sum = [...title].reduce((sum, letter) => sum + letter.codePointAt(0), 0);
      const [lang, way] = [["en", "zh"][sum % 2], ["pointer", "key"][(sum >> 1) % 2]];
      const isIt = !variant || (variant[1] === lang && (variant[2] ?? way) === way);
      testInfo.skip(!isSoak && !isIt, "runs in another language or way; in this one with `make soak`");
      await use();
    },
    { auto: true },
  ],

  /** One server for each worker process: `{ url, origin }`, of which `url` ends with the sub-path. */
  site: [
    async ({}, use) => {
      const site = await serve({ folder, base: "/some/sub-path/" });
      await use(site);
      await site.close();
    },
    { scope: "worker" },
  ],

  baseURL: async ({ site }, use) => use(site.url),

  /** For a test that provokes errors on purpose: `test.use({ errorsExpected: true })`. */
  errorsExpected: [false, { option: true }],

  /** The errors so far, which must be none at the end. */
  problems: async ({ errorsExpected }, use) => {
    const problems = [];
    await use(problems);
    if (errorsExpected) expect(problems, "errors in the page").not.toEqual([]);
    else expect(problems, "errors in the page").toEqual([]);
  },

  /** Whether somebody comes for the first time, and so to the first page if no link leads them. */
  isNew: [false, { option: true }],

  /** Whether the workbench starts in Inspect instead of its default, Watch. */
  startsInInspect: [true, { option: true }],

  // Every page of the test is watched, those that a link or a script opens included.
  context: async ({ context, problems, isNew, startsInInspect }, use) => {
    if (startsInInspect) await context.addInitScript(prefersInspect);
    if (!isNew) await context.addInitScript(beenHere);
    // A machine that is so many times slower finds tests that look too soon: `SLOWER=4 make test-all STAGES=e2e`.
    const slower = Number(process.env.SLOWER ?? 1);
    if (slower > 1) {
      context.on("page", async (page) => {
        // A page may be closed before it could be slowed down.
        const session = await context.newCDPSession(page).catch(() => null);
        await session?.send("Emulation.setCPUThrottlingRate", { rate: slower }).catch(() => {});
      });
    }
    // Workers that answer so many ms late find tests that do not wait for the engine: `LATENCY=30 scripts/e2e`.
    if (process.env.LATENCY) {
      await context.addInitScript((latency) => {
        const { postMessage } = Worker.prototype;
        Worker.prototype.postMessage = function (...message) {
          setTimeout(() => postMessage.apply(this, message), latency);
        };
      }, Number(process.env.LATENCY));
    }
    context.on("console", (message) => {
      if (message.type() === "error") problems.push(`console: ${message.text()}`);
    });
    context.on("weberror", (error) => problems.push(`uncaught: ${error.error()}`));
    context.on("response", (response) => {
      if (response.status() >= 400) problems.push(`${response.status()}: ${response.url()}`);
    });
    await use(context);
  },
});

/** Opens the page at `address`, relative to where it is served, and waits until it has taken over the body. */
export async function openPage(page, address = "./") {
  await page.goto(address);
  await expect(page.locator("body > .skeleton")).toHaveCount(0);
  // Lessons and the welcome page are not the workbench.
  if (await page.locator("link#wasm").count()) await settled(page);
}

/**
 * Starts a built-in scenario afresh in the open workbench, which costs far less than loading the page. Notices and the focus are
 * cleared. Settings, the speed and the selected tabs stay.
 */
export async function openRunAgain(page, run = "raft/calm") {
  // A pending save would overwrite the new address.
  await expect(page.locator("html")).toHaveAttribute("data-activity", "idle");
  await page.evaluate(async (hash) => {
    for (const close of document.querySelectorAll(".toast .quiet")) close.click();
    // Assigning the current fragment would fire no event.
    history.replaceState(history.state, "", "#");
    location.hash = hash;
    await new Promise((resolve) => addEventListener("hashchange", resolve, { once: true }));
  }, run);
  await frames(page, 1);
  await settled(page);
  await expect(page.locator(".scenario select")).toHaveValue(run.split("?")[0]);
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await page.evaluate(() => document.activeElement?.blur());
}

/** Chooses a built-in scenario by what the protocol and the scenario are called, or by the values of the lists. */
export async function chooseScenario(page, protocol, scenario) {
  const picker = page.locator(".protocol-picker select");
  if (await picker.isHidden()) {
    // A phone has one list for all protocols.
    const first = await page.locator(`.scenario option[value^="${protocol}/"]`).first().getAttribute("value");
    await page.locator(".scenario select").selectOption(scenario ?? first);
    await expect(picker).toHaveValue(protocol);
    return settled(page);
  }
  const [name] = await picker.selectOption(protocol);
  // The engine of another protocol has to be fetched first.
  await expect(page.locator(`.scenario option[value^="${name}/"]`)).not.toHaveCount(0);
  await settled(page);
  if (scenario === undefined) return;
  await page.locator(".scenario select").selectOption(scenario);
  await settled(page);
}

/** The address holds the run as it is now: it is written a short time after the last step. */
export async function addressWritten(page) {
  await expect(page.locator("html")).toHaveAttribute("data-activity", "idle");
  await expect(page).toHaveURL(/#run=/);
}

const axeScript = createRequire(import.meta.resolve("@axe-core/playwright")).resolve("axe-core/axe.min.js");

/** An axe scan that reports only violations, for a page without frames. */
export async function axeFor(page, options = {}) {
  // By default, every scan sends and compiles axe's unminified source twice. Once for each document is enough.
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(`${readFileSync(axeScript, "utf8")}\n;undefined`);
  // Without frames, axe needs no second page to put its findings together.
  return new AxeBuilder({ page, axeSource: "undefined" }).setLegacyMode(true).options({ resultTypes: ["violations"], ...options });
}

/**
 * Fails with the rule, the elements and what to do about it for each accessibility violation that axe finds, in the
 * whole page or within one part of it, which is quicker; of these rules only, if some are named.
 */
export async function expectNoAxeViolations(page, within, rules) {
  const axe = await axeFor(page, {
    // What is written on a control is part of its name, so that it can be spoken to; axe does not ask by itself.
    rules: { "label-content-name-mismatch": { enabled: true } },
  });
  if (rules) axe.withRules(rules);
  const { violations } = await (within ? axe.include(within) : axe).analyze();
  const place = ({ target, html }) => `  ${target.flat().join(" ")} ${html.slice(0, 160)}`;
  const found = violations.map(({ id, help, nodes }) => `${id}: ${help}\n${nodes.map(place).join("\n")}`);
  expect(found, "accessibility violations").toEqual([]);
}

/**
 * Fails where what is written cannot be told from what lies behind it, as WCAG 1.4.3 computes it. axe leaves that open
 * wherever parts lie over each other, and for all that is written in a picture.
 */
export async function expectContrast(page) {
  const found = await page.evaluate(() => {
    // Everything is asked for by place, also what lets presses through.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync("* { pointer-events: auto !important; transition: none !important; }");
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    const canvas = document.createElement("canvas");
    [canvas.width, canvas.height] = [1, 1];
    const to = canvas.getContext("2d", { willReadFrequently: true });
    const known = new Map();
    /** Red, green, blue and opacity of a colour, however it is written. */
    const read = (colour) => {
      if (!known.has(colour)) {
        to.clearRect(0, 0, 1, 1);
        to.fillStyle = colour;
        to.fillRect(0, 0, 1, 1);
        const [red, green, blue, alpha] = to.getImageData(0, 0, 1, 1).data;
        known.set(colour, [red, green, blue, alpha / 255]);
      }
      return known.get(colour);
    };
    const over = (top, alpha, ground) => top.slice(0, 3).map((part, at) => part * alpha + ground[at] * (1 - alpha));
    const opacity = (element) => {
      let all = 1;
      for (let at = element; at; at = at.parentElement) all *= Number(getComputedStyle(at).opacity);
      return all;
    };
    const luminance = (colour) => {
      const [red, green, blue] = colour.map((part) => (part / 255 <= 0.04045 ? part / 255 / 12.92 : ((part / 255 + 0.055) / 1.055) ** 2.4));
      return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
    };
    const isInPicture = (element) => element instanceof SVGElement && element.tagName !== "svg";
    const faults = [];
    // What a dialog lies over is not to be read now.
    const shown = document.querySelector("dialog[open]") ?? document.body;
    const walker = document.createTreeWalker(shown, NodeFilter.SHOW_TEXT);
    for (let text = walker.nextNode(); text; text = walker.nextNode()) {
      const element = text.parentElement;
      if (!text.data.trim() || element.closest(":disabled, .visually-hidden, option, script, template, [display=none]")) continue;
      if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
      const range = document.createRange();
      range.selectNodeContents(text);
      const box = range.getClientRects()[0];
      if (!box?.width) continue;
      const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
      if (x < 0 || y < 0 || x > innerWidth || y > innerHeight) continue;
      // A picture that is higher than its frame is scrolled.
      const frame = element.closest(".stage-frame")?.getBoundingClientRect();
      if (frame && (y < frame.top || y > frame.bottom)) continue;
      const behind = document.elementsFromPoint(x, y);
      const at = behind.findIndex((part) => part === element || part.contains(element));
      // Something lies over it, or it is scrolled away.
      if (at < 0 || (!isInPicture(element) && behind[0] !== element && !behind[0].contains(element) && !element.contains(behind[0]))) continue;
      const style = getComputedStyle(element);
      let ground = [255, 255, 255];
      for (const part of behind.slice(at).reverse()) {
        const look = getComputedStyle(part);
        if (isInPicture(part)) {
          if (!/^(rect|circle|path|polygon|ellipse)$/.test(part.tagName) || look.fill === "none") continue;
          const fill = read(look.fill);
          ground = over(fill, fill[3] * Number(look.fillOpacity) * opacity(part), ground);
        } else {
          const fill = read(look.backgroundColor);
          ground = over(fill, fill[3], ground);
        }
      }
      const ink = read(isInPicture(element) ? style.fill : style.color);
      const shown = over(ink, ink[3] * opacity(element), ground);
      const [darker, lighter] = [luminance(ground), luminance(shown)].sort((a, b) => a - b);
      const ratio = (lighter + 0.05) / (darker + 0.05);
      const size = parseFloat(style.fontSize);
      const isLarge = size >= 24 || (size >= 18.66 && Number(style.fontWeight) >= 700);
      if (ratio < (isLarge ? 3 : 4.5)) faults.push(`${ratio.toFixed(2)}: “${text.data.trim().slice(0, 30)}” in ${element.getAttribute("class") ?? element.tagName}, ${style.fill} ${style.color} on ${ground.map(Math.round)}`);
    }
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((one) => one !== sheet);
    return [...new Set(faults)];
  });
  expect(found, "contrast").toEqual([]);
}

/** The number of the current step, as the transport shows it. */
export async function stepNow(page) {
  return Number((await page.locator(".transport-figures strong").textContent()).match(/\d+/)[0]);
}

/** Presses a key that moves the cursor, and waits until stage and transport show another step. */
export async function stepBy(page, key) {
  const before = await stepNow(page);
  await page.keyboard.press(key);
  await expect.poll(() => stepNow(page), { intervals: [30, 60, 120, 240] }).not.toBe(before);
}

/** Waits until the panels, which are drawn after the stage, have followed. */
export async function drawn(page) {
  await settled(page);
  await expect(page.locator(".column[aria-busy]")).toHaveCount(0);
}

/** How many steps stand for a milestone where a run has no further one. */
const STEPS_INSTEAD = 8;

/**
 * Goes on to the next milestone so many times, and by some steps instead where there is none; the focus is nowhere, so that no
 * widget keeps the keys.
 */
export async function goOn(page, milestones) {
  // A dialog that is still open would get the keys.
  await expect(page.getByRole("dialog")).toHaveCount(0);
  await settled(page);
  await page.evaluate(() => document.activeElement?.blur());
  const end = page.locator(".toast").filter({ hasText: /No more milestones|没有更多关键步骤/ });
  for (let done = 0; done < milestones; done += 1) {
    const before = await stepNow(page);
    await page.keyboard.press("Shift+ArrowRight");
    const isDone = async () => (await end.count()) > 0 || (await stepNow(page)) !== before;
    await expect.poll(isDone, { intervals: [30, 60, 120, 240] }).toBe(true);
    if ((await end.count()) === 0) continue;
    await end.locator(".quiet").click();
    await expect(end).toHaveCount(0);
    await page.evaluate(() => document.activeElement?.blur());
    for (let steps = (milestones - done) * STEPS_INSTEAD; steps > 0; steps -= 1) await stepBy(page, "ArrowRight");
    break;
  }
  await settled(page);
}

/** What a canvas shows at this moment; while something moves on it, it never comes to rest. */
export function shown(page, selector) {
  return page.locator(selector).evaluate((canvas) => {
    // It is painted by a worker, so that it can only be copied.
    const copy = document.createElement("canvas");
    [copy.width, copy.height] = [canvas.clientWidth, canvas.clientHeight];
    copy.getContext("2d").drawImage(canvas, 0, 0, copy.width, copy.height);
    return copy.toDataURL();
  });
}

/** What a canvas shows when it has come to rest, to be compared with what it shows later. */
export async function painted(page, selector) {
  await settled(page);
  // The painter is a worker, and can be a few frames behind.
  for (let last = await shown(page, selector); ; ) {
    await frames(page, 6);
    const now = await shown(page, selector);
    if (now === last) return now;
    last = now;
  }
}

/** Waits until earlier input has taken effect, so that a closing menu or dialog cannot take the focus afterwards. */
async function readyForInput(page) {
  await page.waitForFunction(() => {
    const isPlaying = /Pause|暂停/.test(document.querySelector(".play")?.ariaLabel);
    return isPlaying || document.documentElement.dataset.activity !== "busy";
  });
}

/** Opens the menu of a node, a client or a message of the stage, by pointer or by key. */
export async function openMenu(page, key, by = "pointer") {
  await readyForInput(page);
  const item = page.locator(`.stage [data-key="${key}"]`);
  // The box of a message reaches back to where it came from: its disc is what one presses.
  const place = /^m\d/.test(key) ? item.locator(".disc, .token") : item;
  if (by === "pointer") await place.click({ button: "right" });
  else {
    await item.focus();
    await page.keyboard.press("Enter");
  }
  // Until then a key is not for the menu.
  await expect(page.getByRole("menuitem").first()).toBeFocused();
}

/** Drags a line across the whole stage, between a node and one that is drawn lower. */
export async function dragLineBetween(page, upper, lower) {
  const boxOf = (selector) => page.locator(selector).boundingBox();
  const [stage, above, below] = await Promise.all([".stage", `.stage [data-key=${upper}] > .body`, `.stage [data-key=${lower}] > .body`].map(boxOf));
  const y = (above.y + above.height + below.y) / 2;
  await page.mouse.move(stage.x + 3, y);
  await page.mouse.down();
  await page.mouse.move(stage.x + stage.width - 3, y, { steps: 8 });
  await page.mouse.up();
}

/** Opens the menu of the first wall on the stage. */
export async function openWallMenu(page) {
  const { x, y } = await page.locator(".stage-frame .wall").first().evaluate((wall) => {
    const point = wall.getPointAtLength(wall.getTotalLength() / 2).matrixTransform(wall.getScreenCTM());
    return { x: point.x, y: point.y };
  });
  await page.mouse.click(x, y, { button: "right" });
}

/** Chooses a line of the open menu, by pointer or with the arrow keys. */
export async function chooseItem(page, name, by = "pointer") {
  const line = page.getByRole("menuitem", { name, exact: true });
  const more = page.getByRole("menuitem", { name: /^(More …|更多……)$/ });
  await expect(line.or(more).first()).toBeVisible();
  // A node's operations arrive with the menu, so a line that is missing now is folded.
  if (!(await line.count())) await chooseItem(page, await more.innerText(), by);
  if (by === "pointer") return line.click();
  await expect(line).toBeVisible();
  const lines = await page.getByRole("menuitem").count();
  for (let pressed = 0; pressed < lines; pressed += 1) {
    if (await line.evaluate((element) => element === document.activeElement)) break;
    await page.keyboard.press("ArrowDown");
  }
  await expect(line).toBeFocused();
  await page.keyboard.press("Enter");
}

/** Chooses an item of the top bar's More menu. */
export async function chooseMore(page, name, by = "pointer") {
  await press(page.locator(".top-bar .more"), by);
  await expect(page.getByRole("menuitem").first()).toBeFocused();
  await chooseItem(page, name, by);
}

/** Presses a button, by pointer or by key. */
export async function press(button, by = "pointer") {
  await readyForInput(button.page());
  if (by === "pointer") await button.click();
  else await button.press("Enter");
}

/** Presses a key that moves the cursor, until this part of the page says that. */
export async function until(page, key, selector, text) {
  const part = page.locator(selector).first();
  // Tabs and fields keep the arrow keys to themselves while they have the focus.
  await page.evaluate(() => document.activeElement?.blur());
  for (let times = 0; times < 80; times += 1) {
    await stepBy(page, key);
    await drawn(page);
    if (text.test(await part.evaluate((element) => element.innerText ?? element.textContent))) return;
  }
  await expect(part).toContainText(text);
}

/** What stands in a table when it has come to rest: one list of words for each row. */
export async function rows(page, name) {
  const tab = page.getByRole("tab", { name, exact: true });
  await tab.click();
  await expect(tab).toHaveAttribute("aria-selected", "true");
  await settled(page);
  // A long table fills its window of rows in the next frame.
  await frames(page, 2);
  return page.locator(".table-frame tbody tr").evaluateAll((lines) =>
    lines.map((line) => [...line.querySelectorAll("th, td")].map((cell) => cell.innerText.trim())),
  );
}
