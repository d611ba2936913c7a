// The element shows the run that its attributes, properties and children ask for, whoever writes them and whenever.

import { createRequire } from "node:module";
import { join } from "node:path";
import { serveDocs } from "../support/docs.js";
import { LOADER, hostFile, openHostPage, openMarkup, placeOf } from "../support/host-pages.js";
import { expect, test } from "../support/lamplight.js";

const FILE = '<script type="application/json">{ "format": 1, "protocol": "raft", "seed": 7, "setup": { "nodes": 3 } }</script>';
const FROM_FILE = { protocol: "raft", seed: "7", nodes: 3 };
const FROM_LINK = { protocol: "paxos", step: 20 };
const OPENS_LINK = { place: FROM_LINK, method: expect.stringMatching(/^run=/) };
const corrected = (word) => [expect.stringContaining(word), expect.stringContaining(word), undefined];

/** The results of the cases in hosts/frameworks.js. Each group shares a page. */
const CASES = {
  "React 19": {
    reactLink: OPENS_LINK,
    reactLifecycle: { keptSteps: 0, changed: { scenario: "paxos/calm" }, events: 2, attributes: ["scenario"] },
    reactChangeWhileLoading: { wasLoading: true, place: { scenario: "raft/minority" } },
    reactSettings: { protocol: "raft", nodes: 3 },
    reactNewObjectOnEveryRender: { moved: 10 },
    reactAutoplay: { off: false, on: true },
    reactUnmountWhileLoading: { leftovers: 0 },
  },
  Vue: {
    vueLink: OPENS_LINK,
    vueLifecycle: { changed: { scenario: "paxos/calm" }, events: 3 },
    vueAutoplay: { off: false, on: true },
    vueKeepAlive: { moved: 2, place: { scenario: "paxos/calm" } },
  },
  "plain scripts": {
    htmlLink: OPENS_LINK,
    everyAttributeHasAProperty: { missing: [], count: 27 },
    lastWriteWins: [{ scenario: "paxos/calm" }, FROM_LINK, FROM_FILE, { scenario: "raft/duel" }],
    equalValue: { moved: 0 },
    loadBesideScenario: [FROM_FILE, { ...FROM_FILE, nodes: 4 }],
    loadWhileLoading: { scenario: "paxos/duel" },
    changeAfterIntervention: { moved: 0, failure: undefined },
    backBeforeStart: { back: 50, reset: 0 },
    inlineFileWithoutType: FROM_FILE,
  },
  "scripts that correct a bad value": {
    correctedBeforeLoading: { before: expect.stringContaining("raft/clam"), after: undefined, place: { scenario: "raft/calm" } },
    correctedAfterLoading: { scenario: corrected("clam"), challenge: corrected("shines"), end: corrected("shines"), start: corrected("shines"), place: { scenario: "raft/duel", step: 20 } },
    misspeltSetting: { before: expect.stringContaining("write_qourum"), after: undefined },
  },
};

let bundle;

async function openCases(page, markup) {
  const { buildSync } = createRequire(join(process.env.NODE_TOOLS_DIR, "package.json"))("esbuild");
  // The development builds warn about misuse, and React's mounts everything twice.
  const define = { "process.env.NODE_ENV": '"development"', __VUE_OPTIONS_API__: "true", __VUE_PROD_DEVTOOLS__: "false", __VUE_PROD_HYDRATION_MISMATCH_DETAILS__: "false" };
  bundle ??= buildSync({ entryPoints: [hostFile("frameworks.js")], bundle: true, write: false, define }).outputFiles[0].text;
  await openMarkup(page, markup);
  await page.addScriptTag({ content: bundle });
}

function collectWarnings(page) {
  const warnings = [];
  page.on("console", (message) => message.type() === "warning" && warnings.push(message.text()));
  return warnings;
}

/** Holds back the requests that match until the returned function is called. */
async function holdBack(context, pattern) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await context.route(pattern, (route) => released.then(() => route.continue()));
  return release;
}

for (const [host, cases] of Object.entries(CASES)) {
  test(`the element follows ${host}`, async ({ page }) => {
    await openCases(page, LOADER);
    for (const [name, expected] of Object.entries(cases)) {
      await test.step(name, async () => expect.soft(await page.evaluate((name) => window.cases[name](), name), name).toMatchObject(expected));
    }
  });
}

test("properties that were set before the element was defined count", async ({ page }) => {
  await openCases(page, "");
  expect(await page.evaluate(() => window.cases.beforeUpgrade())).toMatchObject({ before: FROM_FILE, after: { nodes: 7 }, challenge: "n1 leads", linked: FROM_LINK });
});

test("a scenario that changes while the engine loads is the one that is shown", async ({ page, context }) => {
  const release = await holdBack(context, /\.wasm$/);
  const requested = context.waitForEvent("request", (request) => request.url().endsWith(".wasm"));
  await openHostPage(page, "change-while-loading.html");
  await requested;
  const figure = page.locator("lamplight-cluster");
  await figure.evaluate((element) => {
    window.announced = [];
    element.addEventListener("ready", ({ detail }) => window.announced.push(detail.scenario));
    window.change();
  });
  release();
  await expect.poll(() => page.evaluate(() => window.announced)).toEqual(["paxos/calm"]);
});

test("a script runs inline and through load(), and its failures and mistakes are shown", { tag: "@journey" }, async ({ page }) => {
  const script = "# A comment\nprotocol paxos\nnodes 3\nn2 proposes tea\nexpect now n1 is down";
  await openMarkup(page, `${LOADER}<lamplight-cluster lang="en"><script type="text/lamplight">${script}</script></lamplight-cluster>`);
  const figure = page.locator("lamplight-cluster");
  expect(await placeOf(figure)).toMatchObject({ protocol: "paxos", nodes: 3, step: 3 });
  await expect(figure.locator("[part~=notices]")).toContainText("Found: n1.up = yes.");
  expect(await figure.evaluate((element) => element.comesTrue("n3 learned tea"))).toBeGreaterThan(3);
  const load = (text) => figure.evaluate((element, text) => element.load(text).then(() => element.state().place.protocol, (error) => error.message), text);
  expect(await load("protocol raft\nat 100ms: crash n1")).toBe("raft");
  expect(await load("protocol raft\ncrsh n1")).toContain("Line 2, column 1");
});

test("an eager element waits for its inline file, whether it is defined before or after the parser reaches it", async ({ page }) => {
  const markup = `<lamplight-cluster loading="eager">${FILE}</lamplight-cluster>`;
  await openMarkup(page, LOADER + markup);
  const figure = page.locator("lamplight-cluster");
  const shown = () => figure.evaluate((element) => element.state()?.place);
  await expect.poll(shown).toMatchObject(FROM_FILE);

  // The document stays open, so the parser delivers the start tag and the file in separate tasks.
  await page.evaluate(async (parts) => {
    document.open();
    window.steps = [];
    for (const part of parts) {
      document.write(part);
      await new Promise((resolve) => setTimeout(resolve));
    }
    document.querySelector("lamplight-cluster").addEventListener("step", ({ detail }) => window.steps.push(detail.nodes));
    document.close();
  }, markup.split(/(?=<script)/));
  await expect.poll(shown).toMatchObject(FROM_FILE);
  expect(await page.evaluate(() => window.steps), "no other run was drawn first").toEqual([3]);
});

test("markup that is not understood is reported", async ({ page }) => {
  const warnings = collectWarnings(page);
  await openHostPage(page, "self-closing.html");
  await expect.poll(() => warnings.join()).toContain("is </lamplight-cluster> missing?");
  const mistakes = { senario: "raft/duel", nodes: "three", speed: "99", settings: "{nodes: 3}", autoplay: "false" };
  await page.locator("lamplight-cluster").evaluate(async (element, attributes) => {
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
    await element.ready();
  }, mistakes);
  for (const text of ['attribute "senario"', 'nodes="three"', 'speed="99"', 'settings="{nodes: 3}"', 'autoplay="false"']) expect(warnings.join()).toContain(text);
});

test.describe("a failed fetch", () => {
  test.use({ errorsExpected: true });
  const FILES = { WebAssembly: /\.wasm$/, "engine's script": /\/engine-raft[^/]*\.js/, "figure's script": /\/part-\w+\.js/ };
  const body = '<lamplight-cluster scenario="raft/calm" loading="manual"></lamplight-cluster>';

  for (const [name, pattern] of Object.entries(FILES)) {
    test(`of the ${name} can be retried, in a worker and in the page's thread`, async ({ page, context, site }) => {
      const docs = await serveDocs({ body, script: `${site.url}embed/lamplight.js` });
      for (const open of [() => openMarkup(page, LOADER + body), () => page.goto(docs.url)]) {
        await open();
        await context.route(pattern, (route) => route.abort());
        await page.getByRole("button", { name: "Load the figure" }).click();
        await expect(page.getByRole("alert")).toContainText("could not be shown");
        await context.unroute(pattern);
        await page.getByRole("button", { name: "Try again" }).click();
        await expect(page.locator(".party").first()).toBeVisible();
        await expect(page.getByRole("alert")).toHaveCount(0);
        expect(await placeOf(page.locator("lamplight-cluster"))).toMatchObject({ scenario: "raft/calm" });
      }
      await docs.close();
    });
  }
});
