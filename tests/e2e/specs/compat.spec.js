// The element's parts, CSS properties and events of releases d06d5f3 and ebd6c69. tests/compat/ covers what needs no browser.

import { serveDocs } from "../support/docs.js";
import { expect, test as base } from "../support/lamplight.js";

const test = base.extend({
  figure: async ({ page, site }, use) => {
    const body = `<lamplight-cluster scenario="raft/figure-8-broken" loading="manual" controls="faults" views="stage sentence table"
      caption="A caption." challenge="violated" point="n1"></lamplight-cluster>`;
    const docs = await serveDocs({ body, script: `${site.url}embed/lamplight.js` });
    await page.goto(docs.url);
    await use(page.locator("lamplight-cluster"));
    await docs.close();
  },
});

test("every released part exists", async ({ figure }) => {
  await figure.evaluate((element) => element.ready());
  for (const part of "figure stage sentence challenge bar faults more caption button play step back milestone reset scrubber open".split(" ")) {
    await expect(figure.locator(`[part~=${part}]`).first()).toBeAttached();
  }
});

test("every released CSS property changes the figure", async ({ figure }) => {
  await figure.evaluate((element) => element.step(3));
  await figure.locator("[part~=step]").focus();
  const colours = ["paper", "raised", "ink", "muted", "edge", "mesh", "focus", "accent"].map((name, at) => [name, `rgb(1, 2, ${at})`]);
  const unused = (element, properties) => {
    for (const [name, value] of properties) element.style.setProperty(`--lamplight-${name}`, value);
    const used = [...element.shadowRoot.querySelectorAll("*")]
      .map((part) => getComputedStyle(part))
      .flatMap((style) => ["color", "backgroundColor", "borderTopColor", "outlineColor", "accentColor", "fill", "stroke", "fontFamily"].map((name) => style[name]));
    return properties.filter(([, value]) => !used.includes(value));
  };
  const isMesh = ([name]) => name === "mesh";
  await expect.poll(() => figure.evaluate(unused, [...colours.filter((it) => !isMesh(it)), ["font", "cursive"]])).toEqual([]);
  // Raft's picture has no fixed links between machines. Its network drawing does.
  await figure.evaluate((element) => element.setAttribute("drawing", "network"));
  await expect.poll(() => figure.evaluate(unused, colours.filter(isMesh))).toEqual([]);
});

test("every released event is dispatched with its detail", async ({ figure }) => {
  const [number, string] = [expect.any(Number), expect.any(String)];
  const place = { protocol: "raft", scenario: string, seed: string, nodes: 5, clients: number, step: number, recorded: number, now_us: number };
  const expected = {
    ready: { ...place, place, stage: { headline: string } },
    play: place,
    pause: place,
    step: place,
    mark: { ...place, kind: string, time_us: number },
    violation: { ...place, kind: "violation" },
    intervention: place,
    challenge: { condition: "violated", step: number },
    error: { ...place, message: string },
  };
  await figure.evaluate(async (element, names) => {
    window.details = {};
    for (const name of names) element.addEventListener(name, ({ detail }) => (window.details[name] = detail));
    await element.play();
    await element.pause();
    await element.seek("violated");
    await element.intervene({ crash: { node: 1 } });
  }, Object.keys(expected));
  await expect.poll(() => figure.evaluate(() => Object.keys(window.details))).toContain("challenge");
  await expect(figure.evaluate((element) => element.load("raft/unknown"))).rejects.toThrow("raft/unknown");
  expect(await figure.evaluate(() => window.details)).toMatchObject(expected);
});

test("the parts that ebd6c69 added exist", { tag: ["@raft", "@balancing"] }, async ({ figure }) => {
  await figure.evaluate((element) => element.ready());
  await expect(figure.locator("[part~=messages]")).toBeAttached();
  await figure.evaluate((element) => element.load("balancing/least-connections"));
  await expect(figure.locator("[part~=sliders]")).toBeAttached();
  await figure.evaluate((element) => element.load("protocol raft\nexpect now n1 is down"));
  await expect(figure.locator("[part~=notices]")).toBeAttached();
});
