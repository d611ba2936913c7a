// Makes the pictures that the documentation displays: `make screenshots`.
//
//   node scripts/screenshots.mjs [FOLDER [FILE...]]
//
// FOLDER is the built site (dist/ unless named). To add a picture, display one of these files of `docs/screenshots/` on any page:
//
//   NAME.svg                  the animation of docs/scripts/NAME.lamp
//   PROTOCOL.SCENARIO.webp    Watch at that scenario's point
//   NAME.webp                 a screen of scripts/screenshot-screens.mjs
//
// NAME.zh.svg and NAME.zh.webp are the same in Chinese. The latter needs a Chinese font on the machine.
//
// With FILEs, such as `story.webp`, it makes only those. Without, it makes all, and deletes the files that no page displays.

import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { engineVersion } from "../src/tools/site/engine-version.mjs";
import { followEngines } from "../src/tools/site/package/npx/add-engines.mjs";
import { serve } from "../src/tools/site/serve.mjs";
import { exampleEngine } from "../tests/sdk/example.mjs";
import { SCREENS, scenarioScreen } from "./screenshot-screens.mjs";

const TARGET = "docs/screenshots";
const VIEWPORT = { width: 1366, height: 650 };
/** Some screens wait for a search. */
const WAIT_MS_MAX = 120_000;

const root = fileURLToPath(new URL("..", import.meta.url));
const [named, ...chosen] = process.argv.slice(2);
const folder = resolve(named ?? join(root, "dist"));
if (!existsSync(join(folder, "index.html"))) throw new Error(`There is no site in ${folder}. Run \`make build\`.`);
process.chdir(root);
const read = (path) => readFileSync(path, "utf8");

function displayedFiles() {
  const manual = ["guides", "reference", "internals"].flatMap((group) => readdirSync(`docs/${group}`, { recursive: true }).map((name) => `docs/${group}/${name}`));
  const pages = [...readdirSync(".").filter((name) => name.startsWith("README")), "docs/embedding/README.md", ...manual].filter((name) => name.endsWith(".md"));
  return [...new Set(pages.flatMap((page) => [...read(page).matchAll(/\]\([^)]*screenshots\/([\w.-]+\.(?:webp|svg))\)/g)].map(([, file]) => file)))];
}

const nameOf = (file) => file.replace(/(\.zh)?\.\w+$/, "");
const langOf = (file) => (/\.zh\.\w+$/.test(file) ? "zh" : "en");

function screenOf(file) {
  const name = nameOf(file);
  const scenarios = JSON.parse(read("static/catalogue.json")).protocols.flatMap((protocol) => protocol.scenarios);
  const scenario = scenarios.find(({ id }) => id === name.replace(".", "/"));
  const screen = scenario ? scenarioScreen(scenario) : SCREENS[name];
  if (!screen) throw new Error(`"${file}" names neither a scenario nor a screen of scripts/screenshot-screens.mjs.`);
  return screen;
}

async function animate(file) {
  const { Cluster } = await import(pathToFileURL(join(folder, "embed/cluster.js")));
  const cluster = await Cluster.open({ file: read(`docs/scripts/${nameOf(file)}.lamp`), lang: langOf(file) });
  try {
    return JSON.parse(await cluster.draw({ picture: "animation", width: 800, height: 360 })).svg;
  } finally {
    cluster.close();
  }
}

/** Each screen has a context of its own, because the page remembers its view and its drafts. */
async function capture(browser, siteUrl, { address, viewport = VIEWPORT, reach, crop }, lang) {
  const context = await browser.newContext({ viewport, locale: lang === "zh" ? "zh-CN" : "en-GB", reducedMotion: "reduce", serviceWorkers: "block" });
  context.setDefaultTimeout(WAIT_MS_MAX);
  const page = await context.newPage();
  if (address) await page.goto(siteUrl + address);
  await reach(page, (en, zh) => ({ en, zh })[lang]);
  for (const close of await page.locator(".toast .quiet").all()) await close.click();
  await page.mouse.move(0, 0);
  const clip = crop && { ...(await page.locator(crop).boundingBox()), scale: 1 };
  const session = await context.newCDPSession(page);
  const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: 85, clip });
  await context.close();
  return Buffer.from(data, "base64");
}

function save(file, content) {
  writeFileSync(join(TARGET, file), content);
  console.log(file);
}

const files = chosen.length ? chosen : displayedFiles();
const screens = files.filter((file) => !file.endsWith(".svg")).map((file) => [file, screenOf(file)]);
for (const file of files.filter((file) => file.endsWith(".svg"))) save(file, await animate(file));

const { chromium } = createRequire(join(root, "tests/e2e/package.json"))("@playwright/test");
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM || "/usr/bin/chromium",
  args: ["--no-sandbox", "--disable-dev-shm-usage", "--hide-scrollbars"],
});
const siteFiles = new Map(readdirSync(folder, { recursive: true }).map((path) => [path, join(folder, path)]).filter(([, file]) => statSync(file).isFile()));
try {
  for (const [file, screen] of screens) {
    const site = await serve({ folder, overlay: screen.hasExampleEngine && followEngines(siteFiles, [exampleEngine()], engineVersion()) });
    save(file, await capture(browser, site.url, screen, langOf(file)).finally(() => site.close()));
  }
} finally {
  await browser.close();
}
if (!chosen.length) for (const file of readdirSync(TARGET).filter((file) => !files.includes(file))) rmSync(join(TARGET, file));
