// @ts-check
// How to reach each screen of which the manual shows a picture. `scripts/screenshots.mjs` takes the pictures.

import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { escape } from "../src/tools/site/html.mjs";
import { readLab } from "../src/tools/site/labs/content.mjs";
import { drop } from "../tests/e2e/support/drop.js";

/**
 * @typedef {any} Page A Playwright page. Its types are not installed when the linters run.
 * @typedef {object} Screen
 * @property {string} [address] Where it starts, relative to the site.
 * @property {{ width: number, height: number }} [viewport]
 * @property {(page: Page, say: (en: string, zh: string) => string) => Promise<unknown>} reach `say` picks the text of the page's language.
 * @property {true} [hasExampleEngine] Whether the site has the engine of docs/examples/register.
 * @property {string} [crop] A selector for the only element to show.
 */

const TALL = { width: 1366, height: 820 };

/** @type {(page: Page, name: string) => Promise<void>} */
const press = (page, name) => page.getByRole("button", { name, exact: true }).first().click();

/** @type {(page: Page) => Promise<void>} */
const stageDrawn = (page) => page.locator(".stage .party").first().waitFor();

/**
 * The workbench at the point of a built-in scenario.
 * @param {{ id: string, point: number }} scenario
 * @returns {Screen}
 */
export const scenarioScreen = ({ id, point }, query = "") => ({
  address: `${query}#${id}?step=${point}`,
  async reach(page) {
    await page.locator(".transport-figures strong", { hasText: String(point) }).waitFor();
    await stageDrawn(page);
  },
});

/** The rows that the package's `grade --class` prints for the first task of docs/guides/TEACHING.md. */
function gradeTwoStudents() {
  const command = join(process.env.LAMPLIGHT_PACKAGE ?? "target/package", "bin/lamplight.mjs");
  if (!existsSync(command)) throw new Error(`${command} is missing. Run \`make package\`, or set LAMPLIGHT_PACKAGE.`);
  const { text, reference } = readLab("echo");
  const folder = mkdtempSync(join(tmpdir(), "lamplight-grades-"));
  try {
    writeFileSync(join(folder, "ada.js"), text.en.starter);
    writeFileSync(join(folder, "bo.js"), reference);
    const env = { ...process.env, LC_ALL: "en_US.UTF-8" };
    const { status, stdout, stderr } = spawnSync(process.execPath, [command, "grade", "lab/echo", "--class", folder], { encoding: "utf8", env });
    if (status !== 1) throw new Error(`The starter code should fail, but grade exited with ${status}: ${stderr}`);
    return stdout.trim().split(/\r?\n/).map((line) => [...line.matchAll(/"((?:[^"]|"")*)"/g)].map(([, cell]) => cell.replaceAll('""', '"')));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** @type {Record<string, Screen | undefined>} */
export const SCREENS = {
  workbench: {
    address: "#raft/calm?step=71",
    async reach(page, say) {
      await page.locator(".headline", { hasText: "n1" }).waitFor();
      await page.locator(".stage [data-key=n1]").click();
      await page.getByRole("menuitem", { name: say("Crash", "崩溃"), exact: true }).click();
      await page.locator(".headline", { hasText: say("leads term 2", "任期 2 的领导者") }).waitFor();
      await press(page, say("Why?", "为什么？"));
      await page.locator(".source .is-marked").first().waitFor({ state: "attached" });
    },
  },
  verdict: {
    address: "?tour=raft&stop=10",
    async reach(page, say) {
      await page.locator('html[data-activity="idle"]').waitFor();
      for (const name of ["n1", "n2", "n4"]) {
        await page.locator(`.stage [data-key=${name}]`).first().click();
        await page.getByRole("menuitem", { name: say("Crash", "崩溃"), exact: true }).click();
        await page.locator(`.stage [data-key=${name}].is-down`).first().waitFor();
      }
      await page.locator(".offers .repair").nth(2).waitFor();
    },
  },
  inspect: { ...scenarioScreen({ id: "raft/leader-crash", point: 183 }, "?view=inspect"), viewport: TALL },
  "own-engine": { ...scenarioScreen({ id: "register/missed-write", point: 21 }), hasExampleEngine: true },
  story: {
    address: "#raft/calm",
    viewport: TALL,
    async reach(page) {
      await stageDrawn(page);
      await page.keyboard.press("a");
      await page.getByRole("checkbox", { name: "vote_twice" }).check();
      await press(page, "Find a counterexample");
      await press(page, "Read the story");
      await page.locator(".passage.is-failure svg").last().waitFor();
    },
  },
  experiment: {
    address: "#raft/first-election",
    viewport: { width: 1366, height: 1000 },
    crop: "dialog[open]",
    async reach(page) {
      await stageDrawn(page);
      await page.keyboard.press("a");
      await press(page, "Chaos experiment …");
      await page.getByRole("combobox", { name: "Preset" }).selectOption({ label: "Crash the leader" });
      for (const name of ["Warm-up", "Tolerated outage"]) await page.getByRole("textbox", { name }).fill("400ms");
      await page.getByRole("textbox", { name: "Seeds" }).fill("100");
      await press(page, "Run the experiment");
      await page.getByRole("dialog").getByRole("status").getByText(/\d+ passed/).waitFor();
    },
  },
  history: {
    address: "#raft/calm",
    crop: "dialog[open]",
    async reach(page) {
      await stageDrawn(page);
      await drop(page, "history.ndjson", /```ndjson.*\n([^`]+)/.exec(readFileSync("docs/guides/HISTORIES.md", "utf8"))?.[1]);
      await page.locator(".history-track rect").first().waitFor();
    },
  },
  tape: {
    address: "#raft/calm",
    async reach(page) {
      await stageDrawn(page);
      await drop(page, "broadcast.tape.json", readFileSync("tests/programs/lost-value.tape.json", "utf8"));
      await press(page, "Show the story");
      await page.locator(".passage.is-failure svg").last().waitFor();
    },
  },
  "lab-failure": {
    address: "#lab/echo",
    async reach(page, say) {
      await page.locator("lamplight-lab[data-program]").waitFor();
      await press(page, say("Run checks", "运行检查"));
      await page.locator(".lab-summary", { hasText: say("checks pass", "通过") }).waitFor();
      await page.locator(".passage.is-failure svg").last().waitFor();
    },
  },
  lesson: {
    address: "learn/raft/1-an-election.html#p3",
    async reach(page) {
      await page.locator("aside:not([data-moving]) .party", { hasText: "candidate" }).waitFor();
    },
  },
  element: {
    address: "embed.html#scenario=raft/leader-crash&start=n1 is down&controls=faults",
    viewport: { width: 736, height: 660 },
    crop: "lamplight-cluster",
    async reach(page, say) {
      // An embedded figure ignores the browser's language.
      await page.goto(`${page.url()}&lang=${say("en", "zh")}`);
      await page.reload();
      await page.locator(".stage .party", { hasText: "n1" }).first().waitFor();
    },
  },
  grades: {
    viewport: { width: 900, height: 650 },
    crop: "table",
    reach(page) {
      const rows = gradeTwoStudents().map((cells) => `<tr>${cells.map((cell) => `<td>${escape(cell)}`).join("")}`);
      return page.setContent(`<!doctype html><style>
        body { font: 15px/1.4 sans-serif; }
        table { border-collapse: collapse; }
        td { border: 1px solid #ccc; padding: 6px 12px; max-width: 620px; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
        tr:first-child { background: #f2f2f2; font-weight: bold; }
      </style><table>${rows.join("")}</table>`);
    },
  },
};
