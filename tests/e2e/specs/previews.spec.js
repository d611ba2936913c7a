// What a chat program shows for the links that people send.

import { button } from "../support/figure.js";
import { expect, openPage, settled, test } from "../support/lamplight.js";

test.use({ startsInInspect: false, reducedMotion: "reduce", viewport: { width: 1366, height: 650 } });

const PAGES = [
  ["", "@raft"],
  ["welcome.html", "@raft"],
  ["welcome.zh.html", "@raft"],
  ["tours/raft.html", "@raft"],
  ["tours/paxos.zh.html", "@paxos"],
  ["tours/two-phase-commit.html", "@commit"],
  ["tours/consistent-hashing.html", "@hashing"],
  ["learn/games/raft-1.html", "@raft"],
];

for (const [path, tag] of PAGES) {
  test(`/${path} has a title, a description and an image without any script`, { tag }, async ({ request, site }) => {
    const html = await (await request.get(site.url + path)).text();
    const tags = Object.fromEntries([...html.matchAll(/property="og:(\w+)" content="(.+?)"/g)].map((match) => match.slice(1)));
    expect(Object.keys(tags)).toEqual(["title", "description", "image"]);
    const image = tags.image.replace(process.env.SITE_URL ?? "\0", site.url);
    expect((await (await request.get(new URL(image, site.url + path).href)).body()).subarray(1, 4).toString()).toBe("PNG");
  });
}

test("a tour's static address opens it, and Share gives that address with the reader's stop", { tag: ["@journey", "@raft"] }, async ({ page, site }) => {
  await page.goto("./tours/raft.html");
  await expect(page).toHaveURL(`${site.url}?tour=raft`);
  await openPage(page, "./?tour=raft&stop=4");
  await settled(page);
  const caption = await page.locator(".caption").textContent();
  await button(page, "Share run").click();
  const link = await page.locator("#share-link").inputValue();
  expect(link).toContain(`${site.url}tours/raft.html?`);
  await page.goto(link);
  await expect(page).toHaveURL(/\/\?tour=raft.*stop=4/);
  await expect(page.locator(".caption")).toHaveText(caption);
});
