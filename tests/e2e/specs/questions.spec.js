// The pages that each answer one question.

import { readdirSync } from "node:fs";
import { openInFirefox } from "../support/firefox.js";
import { expect, expectNoAxeViolations, openPage, test } from "../support/lamplight.js";

const PAGE = "./learn/questions/majority-of-all.html";

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });

test("the first page leads to an answer, whose figure plays and takes the reader's own fault", { tag: "@journey" }, async ({ page }) => {
  await page.goto("./welcome.html");
  await page.getByRole("link", { name: /^Is it a majority of the live nodes/ }).click();
  await expect(page.getByText("It is a majority of all configured nodes")).toBeInViewport({ ratio: 1 });
  const figure = page.locator("lamplight-cluster");
  const next = figure.getByRole("button", { name: "Next", exact: true });
  await expect(next).toBeInViewport({ ratio: 1 });
  for (const text of ["still commits", "A third server crashes", "does not commit"]) {
    await next.click();
    await expect(figure.locator("[part=sentence]")).toContainText(text);
  }
  await expectNoAxeViolations(page);
  await figure.getByRole("button", { name: /^n3,/ }).click();
  await figure.getByRole("menuitem", { name: "Restart n3" }).click();
  await expect(figure.locator("[data-key=n3]")).not.toHaveClass(/is-down/);
  expect(await figure.evaluate((one) => one.comesTrue("c1.answered = 2"))).toBeGreaterThan(0);
});

test("a node's menu offers an operator's actions, and they take effect", async ({ page }) => {
  await openPage(page, "./learn/questions/resolve-by-hand.html");
  const figure = page.locator("lamplight-cluster");
  await figure.getByRole("button", { name: /^bank B/ }).click();
  await figure.getByRole("menuitem", { name: /commit/i }).click();
  await expect.poll(() => figure.evaluate(async (one) => (await one.ready()).cluster.holds("n3.heuristic = committed"))).toBe(true);
});

test("without a script, a page has its answer, its still and its preview", async ({ browser, site }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(new URL(PAGE.replace(".html", ".zh.html"), site.url).href);
  await expect(page).toHaveTitle(/^多数派是指/);
  await expect(page.locator("meta[name=description]")).toHaveAttribute("content", /^是配置中全部节点的多数/);
  await expect(page.getByRole("img", { name: /无法提交/ })).toBeVisible();
  const image = new URL(await page.locator('meta[property="og:image"]').getAttribute("content"), page.url());
  const response = await context.request.get(new URL(image.pathname.replace(/.*\/learn\//, "learn/"), site.url).href);
  expect((await response.body()).subarray(1, 4).toString()).toBe("PNG");
  await context.close();
});

test("the snippet is a whole figure", async ({ page }) => {
  await openPage(page, PAGE);
  const snippet = await page.locator(".script pre").textContent();
  const stops = await page.evaluate(async (text) => {
    const figure = document.importNode(new DOMParser().parseFromString(text, "text/html").querySelector("lamplight-cluster"), true);
    document.body.append(figure);
    await figure.ready();
    return figure.stop.count;
  }, snippet);
  expect(stops).toBe(4);
});

test("the search finds a question by a newcomer's words, in both languages", async ({ page }) => {
  for (const [index, queries] of [
    ["index.html", [["do crashed servers count toward the quorum?", "majority-of-all"], ["why 3 or 5 servers and not 4", "odd-number-of-nodes"]]],
    ["index.zh.html", [["宕机的节点还算在多数派里吗", "majority-of-all"], ["虚拟节点设多少合适", "how-many-virtual-nodes"]]],
  ]) {
    await openPage(page, `./learn/questions/${index}`);
    await page.locator(".to-search").click();
    for (const [query, slug] of queries) {
      await page.getByRole("searchbox").fill(query);
      await expect(page.getByRole("dialog").getByRole("link").first()).toHaveAttribute("href", new RegExp(`questions/${slug}\\.`));
    }
  }
});

const SLUGS = readdirSync(new URL("../../../static/questions", import.meta.url)).flatMap((name) => /^\d+-(.+)\.md$/.exec(name)?.[1] ?? []);

for (const [suffix, viewport] of [[".html", { width: 1366, height: 650 }], [".zh.html", { width: 375, height: 667 }]]) {
  test(`each recording shows what the engine shows at every stop, at ${viewport.width} px`, async ({ page }) => {
    test.slow();
    await page.setViewportSize(viewport);
    const recorded = [];
    for (const slug of SLUGS) {
      await page.goto(`./learn/questions/${slug}${suffix}`);
      const figure = page.locator("lamplight-cluster");
      await expect(figure.locator(".scroller > svg > *").first()).toBeAttached();
      await expect(figure).not.toHaveAttribute("aria-busy");
      if (await figure.evaluate((one) => Boolean(one.state()))) continue;
      recorded.push(slug);
      const scrubber = figure.locator(".stops input");
      const stops = async () => {
        const seen = [];
        for (let stop = Number(await scrubber.getAttribute("max")); stop > 0; stop--) {
          await scrubber.fill(String(stop));
          await expect(figure.locator(".bar > .count")).toHaveText(new RegExp(`^${stop} /`));
          seen.push(await figure.evaluate(({ shadowRoot }) => Array.from(shadowRoot.querySelectorAll(".sentence, .scroller > svg *"), (one) => [one.localName, one.textContent, ...one.getAttributeNames().sort().map((name) => one.getAttribute(name))].join())));
        }
        return seen;
      };
      const before = await stops();
      await figure.evaluate((one) => one.ready().then(() => undefined));
      expect(await stops(), slug).toEqual(before);
    }
    expect(recorded.length, recorded.join()).toBeGreaterThanOrEqual(SLUGS.length - 4);
  });
}

test("in Firefox, the engine takes over from a recording in the middle of a leg", async ({ firefox, site, problems }) => {
  const page = await openInFirefox(firefox, new URL(PAGE, site.url).href, problems);
  const read = (selector) => page.evaluate((it) => document.querySelector("lamplight-cluster").shadowRoot?.querySelector(it)?.textContent, selector);
  await expect.poll(() => read(".next")).toBe("Next");
  const [wasRecorded, before, after] = await page.evaluate(async () => {
    const figure = document.querySelector("lamplight-cluster");
    const find = (selector) => figure.shadowRoot.querySelector(selector);
    find(".next").click();
    while (!find(".captions .is-ahead") || !find(".message")) await new Promise(requestAnimationFrame);
    find(".play").click();
    await new Promise(requestAnimationFrame);
    const [state, before] = [figure.state(), find(".scroller").textContent];
    await figure.ready();
    const after = find(".scroller").textContent;
    find(".next").click();
    return [state === undefined, before, after];
  });
  expect([wasRecorded, after]).toEqual([true, before]);
  await expect.poll(() => read(".captions > :last-child:not(.is-ahead)")).toContain("still commits");
});
