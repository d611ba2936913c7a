// Helpers for the tests that put the package into other tools. PACKAGE names another build than target/package.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { after } from "node:test";
import { stripVTControlCharacters } from "node:util";
import { serve } from "../../src/tools/site/serve.mjs";

const { chromium, expect: untimed } = createRequire(resolve("tests/e2e/package.json"))("@playwright/test");
const TIMEOUT_MS = 60_000;

export const expect = untimed.configure({ timeout: TIMEOUT_MS });
export const PACKAGE = resolve(process.env.PACKAGE ?? "target/package");
export const IS_SMALL = PACKAGE.endsWith("-figures");

const scratch = mkdtempSync(join(tmpdir(), "lamplight-hosts-"));
let browser;
after(async () => {
  await browser?.close();
  rmSync(scratch, { recursive: true, force: true });
});

/** A new directory outside the checkout, with a copy of `source` if that is given. */
export function temporary(source) {
  const folder = mkdtempSync(join(scratch, "case-"));
  if (source) cpSync(source, folder, { recursive: true });
  return folder;
}

export const run = (program, args, cwd, env = {}) =>
  execFileSync(program, args, { cwd, env: { ...process.env, ...env }, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });

export const filesIn = (folder) =>
  readdirSync(folder, { recursive: true })
    .filter((name) => statSync(join(folder, name)).isFile())
    .sort();

// tests/package.mjs leaves its tarball beside the package.
let packed = process.env.TARBALL ?? [`${PACKAGE}.tgz`].find(existsSync);

/** The package as `npm pack` writes it. TARBALL names one that is already packed. */
export function tarball() {
  packed ??= join(scratch, run("npm", ["pack", "--silent", "--pack-destination", scratch], PACKAGE).trim());
  return resolve(packed);
}

/** Makes `folder` an npm project with these packages, which flags may precede. */
export function npmInstall(folder, ...packages) {
  writeFileSync(join(folder, "package.json"), JSON.stringify({ name: "host", private: true, type: "module" }));
  run("npm", ["install", "--no-fund", "--no-audit", "--loglevel=error", ...packages], folder);
  return folder;
}

export function pipInstall(folder, ...packages) {
  run("python3", ["-m", "venv", "venv"], folder);
  run("venv/bin/pip", ["install", "--quiet", "--disable-pip-version-check", ...packages], folder);
}

/** Serves a folder until the test ends, and returns its URL. */
export async function host(t, folder, base = "/") {
  const site = await serve({ folder, base });
  t.after(site.close);
  return site.url;
}

/** Runs a server program until the test ends, and returns the first URL that it prints. */
export async function startServer(t, program, args, cwd) {
  // A process group of its own, because npx does not pass signals on.
  const child = spawn(program, args, { cwd, detached: true, stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(child, "exit");
  t.after(async () => {
    if (child.exitCode === null) process.kill(-child.pid);
    await exited;
  });
  for await (const line of createInterface(child.stdout)) {
    const [url] = /http:\/\/\S+/.exec(stripVTControlCharacters(line)) ?? [];
    if (!url) continue;
    child.stdout.resume();
    return url;
  }
  throw new Error(`${program} ended without printing a URL`);
}

/**
 * Opens `url` and calls `check` with the page. Fails if a script or WebAssembly module is missing, and on an uncaught error unless it
 * matches `hostError`.
 */
export async function visit(url, check, hostError) {
  const args = ["--no-sandbox", "--disable-dev-shm-usage", "--disable-background-networking"];
  browser ??= await chromium.launch({ executablePath: process.env.CHROMIUM || "/usr/bin/chromium", args });
  const context = await browser.newContext({ locale: "en-GB" });
  context.setDefaultTimeout(TIMEOUT_MS);
  const problems = [];
  context.on("weberror", (event) => problems.push(String(event.error())));
  context.on("response", (response) => {
    if (response.status() >= 400 && /\.(jsx?|wasm)(\?|$)/.test(response.url())) problems.push(`${response.status()} ${response.url()}`);
  });
  try {
    const page = await context.newPage();
    await page.goto(url);
    await check(page);
  } catch (error) {
    if (problems.length) console.error(problems.join("\n"));
    throw error;
  } finally {
    await context.close();
  }
  assert.deepEqual(problems.filter((text) => !hostError?.test(text)), []);
}

/** Steps a figure three times, and returns its state. */
export async function stepFigure(figure) {
  await figure.page().waitForFunction(() => customElements.get("lamplight-cluster"));
  await figure.scrollIntoViewIfNeeded();
  const { before, state } = await figure.evaluate(async (element) => {
    await element.ready();
    const before = element.state().place.step;
    await element.step(3);
    return { before, state: element.state() };
  });
  assert.equal(state.place.step, before + 3);
  await expect(figure.locator(".sentence")).not.toBeEmpty();
  return state;
}

/** Steps the workbench and a lesson's figure on a site. */
export async function stepSite(url) {
  await visit(`${url}#raft/calm`, async (page) => {
    await page.waitForFunction(() => ["saving", "idle"].includes(document.documentElement.dataset.activity));
    const step = page.locator(".transport-figures strong");
    const before = await step.textContent();
    await page.keyboard.press("ArrowRight");
    await expect(step).not.toHaveText(before);
  });
  await visit(`${url}learn`, async (page) => {
    await page.locator('a[href*="raft/1-"]').first().click();
    const step = () => page.locator("lamplight-cluster").evaluate((figure) => figure.state?.()?.place.step);
    await expect.poll(step).toBeDefined();
    const before = await step();
    await page.getByRole("button", { name: "Show the whole lesson" }).first().dispatchEvent("click");
    // Next first leads through the introduction, during which the figure stays at its first step.
    const next = () => page.getByRole("button", { name: "Next", exact: true }).click().then(step);
    await expect.poll(next).toBeGreaterThan(before);
  });
}
