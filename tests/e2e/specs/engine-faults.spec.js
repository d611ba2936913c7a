// An engine that stops, or whose file does not come: the page stands, says so in one sentence, and offers the run again.

import { readFileSync } from "node:fs";
import { expectedDigests } from "../../digests/scenario.mjs";
import { isProtocolInTier } from "../../tier.mjs";
import { addressWritten, chooseScenario, expect, expectNoAxeViolations, frames, goOn, isSoak, openPage, press, sample, settled, stepBy, stepNow, test } from "../support/lamplight.js";
import { prefersInspect } from "../support/reader.js";

/** The worker that holds the page's engine. */
const engineWorker = (page) => page.workers().find((worker) => worker.url().endsWith("/engines.js"));

/** Runs a function there; it gets the address of the script of this protocol's engine. */
async function inEngine(page, protocol, work) {
  const script = await page.locator(`#engine-${protocol}`).evaluate((place) => place.href);
  await engineWorker(page).evaluate(work, script);
}

const failure = (page) => page.locator(".failure");
const again = (page) => page.getByRole("button", { name: /^(Try again|再试一次)$/ });

test.describe("an engine that stops", () => {
  for (const [lang, sentence] of sample([
    ["en-GB", "stopped because of an internal error"],
    ["zh-CN", "因内部错误而停止"],
  ], ([lang]) => lang === "zh-CN")) {
    test(`${lang}: is replaced, and what the reader did is not lost`, async ({ browser, site, problems }) => {
      const context = await browser.newContext({ locale: lang, baseURL: site.url });
      await context.addInitScript(prefersInspect);
      const page = await context.newPage();
      page.on("pageerror", (error) => problems.push(String(error)));
      await openPage(page, "./#raft/leader-crash");
      await goOn(page, 3);
      await page.locator("[data-key=n2]").click({ button: "right" });
      await page.getByRole("menuitem", { name: /^(Crash|崩溃)$/ }).click();
      await expect(page.locator("[data-key=n2]")).toHaveClass(/is-down/);
      const step = await stepNow(page);

      // The engine cannot have any more memory, as on a small device: a long run then ends it with a trap of its own.
      await inEngine(page, "raft", async (script) => {
        const glue = await import(script);
        const { memory } = await glue.default();
        for (let pages = 32_768; pages >= 1; pages = Math.floor(pages / 2)) {
          for (;;) {
            try {
              memory.grow(pages);
            } catch {
              break;
            }
          }
        }
      });
      await page.evaluate(() => document.activeElement?.blur());
      for (let steps = 0; steps < 400 && !(await failure(page).isVisible()); steps += 1) {
        await page.keyboard.press("Shift+ArrowRight");
        if (steps % 20 === 0) await settled(page);
      }
      await expect(failure(page)).toContainText(sentence);
      // What was shown stays in view, and the page can be used.
      await expect(page.locator("[data-key=n1]")).toBeVisible();
      await expectNoAxeViolations(page);
      await page.keyboard.press("?");
      await expect(page.locator("dialog")).toBeVisible();
      await page.keyboard.press("Escape");

      await again(page).click();
      await expect(failure(page)).toHaveCount(0);
      await settled(page);
      await expect(page.locator("[data-key=n2]")).toHaveClass(/is-down/);
      expect(await stepNow(page)).toBeGreaterThanOrEqual(step);
      await stepBy(page, "ArrowRight");
      await context.close();
    });
  }
});

test.describe("an engine whose file is missing", () => {
  // The browser reports each file that it could not get.
  test.use({ errorsExpected: true });

  test("leaves what is open, and comes when it is there", async ({ page }) => {
    await openPage(page, "./#raft/calm");
    await goOn(page, 2);
    const step = await stepNow(page);
    await page.route("**/engine-paxos-*", (route) => route.abort());
    await page.locator(".protocol-picker select").selectOption("paxos");
    await expect(failure(page)).toContainText("could not be loaded");
    expect(await stepNow(page)).toBe(step);
    await page.unroute("**/engine-paxos-*");
    await again(page).click();
    await expect(failure(page)).toHaveCount(0);
    await expect(page.locator('.scenario option[value^="paxos/"]')).not.toHaveCount(0);
    await addressWritten(page);
    await page.goBack();
    await expect(page.locator(".scenario select")).toHaveValue("raft/calm");
    expect(await stepNow(page)).toBe(step);
  });

  test("leaves a tour's recording on the screen, and Try again opens the reader's stop", async ({ page }) => {
    await page.route("**/engine-raft-*", (route) => route.abort());
    await page.goto("./?tour=raft");
    await expect(failure(page)).toContainText("could not be loaded");
    await page.getByRole("button", { name: "Next" }).click();
    const caption = page.locator(".preview-caption:not(.is-ahead)");
    await expect(caption).toContainText("timer runs out first");
    await expectNoAxeViolations(page);
    await Promise.all([page.waitForEvent("requestfailed"), again(page).press("Enter")]);
    await expect(again(page)).toBeEnabled();
    await expect(again(page)).toBeFocused();
    await expect(caption).toContainText("timer runs out first");
    await page.unroute("**/engine-raft-*");
    await again(page).click();
    await expect(page.locator(".tour-place")).toContainText("2 of");
  });

  test("keeps the place in a tour that has no recording, also if its script is missing or its engine stops", async ({ page }) => {
    const place = page.locator(".tour-place");
    await openPage(page, "./?tour=raft/leader-crash");
    await page.locator(".tour-next").click();
    await expect(page).toHaveURL(/stop=2/);
    await addressWritten(page);
    const script = await page.locator('link[rel=tour][data-name="raft/leader-crash"]').evaluate(({ href }) => href);
    for (const file of ["**/engine-raft-*", script]) {
      await page.route(file, (route) => route.abort());
      await page.reload();
      await expect(failure(page)).toContainText("could not be loaded");
      await page.unroute(file);
      await again(page).click();
      await expect(place).toContainText("2 of");
      await addressWritten(page);
    }
    await inEngine(page, "raft", async (glue) => {
      const { Engine } = await import(glue);
      Engine.prototype.ask = () => {
        throw new WebAssembly.RuntimeError("unreachable");
      };
    });
    await page.locator(".tour-next").click();
    await again(page).click();
    await expect(failure(page)).toHaveCount(0);
    await expect(place).toContainText("2 of");
  });
});

test("an engine whose file is cut short is said, even on a first visit", async ({ page }) => {
  let isCut = true;
  await page.route("**/engine-raft-*_bg.wasm", async (route) => {
    if (!isCut) return route.continue();
    const response = await route.fetch();
    const body = await response.body();
    await route.fulfill({ response, body: body.subarray(0, body.length >> 1) });
  });
  await page.goto("./#raft/calm");
  await expect(failure(page)).toContainText("could not be loaded");
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  isCut = false;
  await press(again(page));
  await expect(page.locator("[data-key=n1]")).toBeVisible();
  await expect(failure(page)).toHaveCount(0);
});

test("an engine that takes long is waited for aloud, and what is done meanwhile is kept", async ({ page }) => {
  await openPage(page, "./#raft/calm");
  await goOn(page, 2);
  let letGo;
  const held = new Promise((resolve) => (letGo = resolve));
  await page.route("**/engine-paxos-*_bg.wasm", async (route) => {
    await held;
    await route.continue();
  });
  await page.locator(".protocol-picker select").selectOption("paxos");
  await expect(page.locator(".toasts")).toContainText("Loading the protocol engine");
  // The run that is open still works.
  await page.locator("[data-key=n2]").click({ button: "right" });
  await page.getByRole("menuitem", { name: "Crash", exact: true }).click();
  await expect(page.locator("[data-key=n2]")).toHaveClass(/is-down/);
  letGo();
  await expect(page.locator('.scenario option[value^="paxos/"]')).not.toHaveCount(0);
  await addressWritten(page);
  await page.goBack();
  await expect(page.locator('.scenario option[value^="raft/"]')).not.toHaveCount(0);
  await expect(page.locator("[data-key=n2]")).toHaveClass(/is-down/);
});

test("after an engine has stopped another scenario of its protocol opens in a new one", async ({ page }) => {
  await openPage(page, "./#raft/calm");
  await goOn(page, 2);
  const sentence = await page.locator(".narration p").innerText();
  await addressWritten(page);
  await inEngine(page, "raft", async (script) => {
    const { Engine } = await import(script);
    Engine.prototype.ask = () => {
      throw new WebAssembly.RuntimeError("unreachable");
    };
  });
  await page.keyboard.press("Space");
  await expect(failure(page)).toContainText("engine stopped");
  // What was shown last stays in view and stays true.
  await expect(page.locator(".narration p")).toHaveText(sentence);
  await expect(page.locator(".narration-step")).not.toHaveText("0");
  await failure(page).getByRole("button", { name: "Close" }).click();
  await expect(failure(page)).toHaveCount(0);
  await page.keyboard.press("ArrowRight");
  await expect(failure(page)).toContainText("engine stopped");
  // Nothing claims to play.
  await expect(page.getByRole("button", { name: /^Play/ })).toBeVisible();
  await chooseScenario(page, "raft", "raft/leader-crash");
  await expect(failure(page)).toHaveCount(0);
  await goOn(page, 2);
});

test("engines work beside the page, and load on demand", async ({ page }) => {
  await test.step("the page draws and answers while its engine is at work", async () => {
    await openPage(page, "./#raft/calm");
    const step = await stepNow(page);
    // The worker holds its next reply until the test releases it.
    await inEngine(page, "raft", () => {
      const { postMessage } = self;
      self.held = new Promise((resolve) => {
        self.postMessage = (...reply) => {
          self.postMessage = postMessage;
          resolve(reply);
        };
      });
    });
    await page.keyboard.press("ArrowRight");
    await frames(page, 10);
    await page.keyboard.press("?");
    await expect(page.locator("html")).toHaveAttribute("data-activity", "busy");
    expect(await stepNow(page)).toBe(step);
    // Input that came meanwhile is handled afterwards.
    await inEngine(page, "raft", () => self.held.then((reply) => self.postMessage(...reply)));
    await expect.poll(() => stepNow(page)).toBe(step + 1);
    await expect(page.getByRole("dialog")).toBeVisible();
  });

  await test.step("opening another protocol fetches its engine and nothing else", async () => {
    await page.keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toHaveCount(0);
    await settled(page);
    const fetched = new Set();
    page.on("request", (request) => {
      const name = new URL(request.url()).pathname.split("/").pop().replace(/-[0-9a-f]{16}/, "");
      // Not the lines that ran, which are read from the source, nor the icon, which the browser asks for when it likes.
      if (/\.(js|wasm|css)$/.test(name) && !/^painter/.test(name)) fetched.add(name);
    });
    await chooseScenario(page, "two-phase-commit");
    await expect(page.locator(".protocol-picker select")).toHaveValue("two-phase-commit");
    await expect(page.locator("[data-key=n1]")).toBeVisible();
    expect([...fetched].sort()).toEqual([
      "engine-two-phase-commit.js",
      "engine-two-phase-commit_bg.wasm",
      // The worker that it runs in.
      "engines.js",
    ]);
  });

  await test.step("a script uses an engine without the page's module", async () => {
    // A pending save would overwrite the link that is opened below.
    await expect(page.locator("html")).toHaveAttribute("data-activity", "idle");
    const found = await page.evaluate(async () => {
      const { default: init, Engine } = await import(document.getElementById("engine-paxos").href);
      await init();
      const engine = new Engine();
      engine.open("paxos/calm", undefined);
      const at = engine.seek(12);
      engine.act(JSON.stringify({ crash: { node: 1 } }));
      let refusal = "";
      try {
        engine.act(JSON.stringify({ crash: { node: 1 } }));
      } catch (error) {
        refusal = error.message;
      }
      const { parties } = JSON.parse(engine.stage("en"));
      return { at, refusal, up: parties[1].up, text: JSON.parse(engine.sentence("zh")).text, link: engine.link() };
    });
    expect(found).toMatchObject({ at: 12, up: false });
    expect(found.refusal).not.toBe("");
    expect(found.text).toMatch(/[\u4e00-\u9fff]/);
    // The run of the script is opened by the page, with what was done in it.
    await page.goto(`./#${found.link}`);
    await expect(page.locator("[data-key=n2]")).toHaveClass(/is-down/);
  });
});

test("a visit fetches only the engine of its run, before the page's module is there", async ({ page }) => {
  const fetched = [];
  page.on("request", (request) => fetched.push(new URL(request.url()).pathname.split("/").pop()));
  const engine = page.waitForRequest(/engine-consistent-hashing-.*_bg\.wasm$/);
  await page.route("**/lamplight-*_bg.wasm", async (route) => {
    await engine;
    await route.continue();
  });
  await openPage(page, "./#consistent-hashing/join");
  const engines = fetched.filter((name) => name.startsWith("engine-"));
  expect(new Set(engines).size).toBe(2);
  expect(engines.every((name) => name.startsWith("engine-consistent-hashing-"))).toBe(true);
});

for (const [locale, atWork, stop, stopped] of [
  ["en-GB", "still working", "Stop engine", "You stopped the engine"],
  ["zh-CN", "仍在计算", "停止引擎", "你已停止引擎"],
]) {
  test.describe(locale, () => {
    test.use({ locale });

    test("an engine that comes to no end is said to be at work, and can be stopped", async ({ page }) => {
      await openPage(page, "./#raft/calm");
      await goOn(page, 3);
      const step = await stepNow(page);
      // What the engine cannot be asked for any more has to be in the address.
      await addressWritten(page);
      await inEngine(page, "raft", async (script) => {
        const { Engine } = await import(script);
        Engine.prototype.ask = () => {
          for (;;);
        };
      });
      const diagram = await page.locator(".diagram-frame canvas").first().elementHandle();
      await page.keyboard.press("ArrowRight");
      await expect(page.getByRole("status").filter({ hasText: atWork })).toBeVisible();
      // The page around the remark stays as it is.
      expect(await diagram.evaluate((canvas) => canvas.isConnected)).toBe(true);
      await expectNoAxeViolations(page);
      await page.getByRole("button", { name: stop }).click();
      await expect(failure(page)).toContainText(stopped);
      await expect(page.getByText(atWork)).toHaveCount(0);
      expect(await diagram.evaluate((canvas) => canvas.isConnected)).toBe(true);
      await again(page).click();
      await expect(failure(page)).toHaveCount(0);
      await settled(page);
      expect(await stepNow(page)).toBe(step);
      await stepBy(page, "ArrowRight");
    });
  });
}

test("without a worker the same run is there", async ({ page }) => {
  await openPage(page, "./#raft/leader-crash");
  await goOn(page, 3);
  const sentence = await page.locator(".narration p").innerText();
  await addressWritten(page);
  await page.addInitScript(() => delete window.Worker);
  await page.reload();
  await expect(page.locator(".narration p")).toHaveText(sentence);
  expect(page.workers()).toHaveLength(0);
  await goOn(page, 1);
});

test.describe("below a policy that forbids workers", () => {
  // The browser reports each attempt to start one.
  test.use({ errorsExpected: true });

  test("the engine runs in the page's thread", async ({ page }) => {
    await page.route(/sub-path\/$/, async (route) => {
      const response = await route.fetch();
      const headers = { ...response.headers(), "content-security-policy": "worker-src 'none'" };
      await route.fulfill({ response, headers });
    });
    await openPage(page, "./#raft/leader-crash");
    await goOn(page, 2);
    expect(page.workers()).toHaveLength(0);
  });
});

const catalogue = JSON.parse(readFileSync(new URL("../../../static/catalogue.json", import.meta.url), "utf8"));
const protocols = catalogue.protocols.filter(({ name }) => isProtocolInTier(name));
// Opening the workbench costs more than the runs do, so `make test` loads all engines into one page.
for (const group of isSoak ? protocols.map((protocol) => [protocol]) : [protocols]) {
  test(`${isSoak ? group[0].name : "every protocol"}: the same runs in a worker and in the page's thread as natively`, { tag: "@each" }, async ({ page }) => {
    test.slow();
    await openPage(page, `./#${group[0].scenarios[0].id}`);
    const digests = async ([script, scenarios]) => {
      const { default: init, Engine } = await import(script);
      await init();
      const engine = new Engine();
      return scenarios.map((scenario) => {
        engine.open(scenario);
        return engine.digest();
      });
    };
    for (const { name: protocol } of group) {
      const script = await page.locator(`#engine-${protocol}`).evaluate((place) => place.href);
      // All of them run in Node (`tests/engines.mjs`), and here with `make soak`.
      const expected = expectedDigests(protocol).slice(0, isSoak ? undefined : 20);
      const scenarios = expected.map(([scenario]) => scenario);
      const wanted = expected.map(([, digest]) => digest);
      expect(await engineWorker(page).evaluate(digests, [script, scenarios]), protocol).toEqual(wanted);
      expect(await page.evaluate(digests, [script, scenarios]), protocol).toEqual(wanted);
    }
  });
}
