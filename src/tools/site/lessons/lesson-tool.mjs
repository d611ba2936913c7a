// @ts-check
// A lesson author's tools. They use the engines of a built site (`SITE`, by default dist). See docs/guides/LESSONS.md.
//
//   scripts/lesson check COURSE[/LESSON] [--en] [--quick]
//   scripts/lesson core
//   scripts/lesson story SCENARIO FROM TO [seed=7 nodes=3 …] ['until n1 leads | crash n1' …] [--panels]
//   scripts/lesson shots COURSE/LESSON [--phone] [--zh] [--dark]
//   scripts/lesson stops FILE [--phone] [--steps]
//   scripts/lesson try FILE

import { cpSync, mkdirSync, readFileSync, readdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { goTo, perform } from "../../../web/lesson/solution.js";
import { checkGame } from "../package/figures/game.mjs";
import { trySettings } from "../package/figures/settings.mjs";
import { tableNames } from "./lesson-panels.mjs";
import { offeredParts } from "./lesson-parts.mjs";
import { sourceOf } from "./lesson-play.mjs";
import { contactSheets } from "./lesson-shots.mjs";
import { readMove, readScenario } from "./lesson-text.mjs";
import { buildLessons, checkCore, readAll } from "./lessons.mjs";
import { stopSheet } from "./stop-sheet.mjs";

/** @import { Drawable } from "./lesson-panels.mjs" */
/** @import { Table } from "../../../web/embed/lamplight.d.ts" */

const site = process.env.SITE ?? "dist";
const flags = process.argv.filter((word) => word.startsWith("--"));
const [command, subject, ...rest] = process.argv.slice(2).filter((word) => !word.startsWith("--"));

/**
 * Builds a course or a lesson in a copy of the site, which leaves the site itself whole.
 * @param {string[]} langs
 */
async function build(langs) {
  const folder = join("target/lesson-tool", subject.split("/")[0]);
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(site).filter((name) => /^(engine-|embed$|early|favicon)/.test(name))) {
    cpSync(join(site, name), join(folder, name), { recursive: true });
  }
  const [course] = await buildLessons(folder, { only: subject, langs, isQuick: command === "shots" || flags.includes("--quick") });
  if (!course?.lessons.length) throw new Error(`No lesson matches "${subject}".`);
  return { folder, lessons: course.lessons };
}

const engine = async () => (await import(pathToFileURL(resolve(site, "embed/cluster.js")).href)).Cluster;

async function story() {
  const [from, to, ...words] = rest;
  const Cluster = await engine();
  /** @type {Drawable} */
  const cluster = await Cluster.open(sourceOf(readScenario("story", 1, [subject, ...words.filter((word) => !word.includes("|"))].join(" ")), {}));
  console.log(`The run opens at step ${cluster.state().place.step}.`);
  for (const word of words.filter((word) => word.includes("|"))) {
    const { place, action } = readMove("story", 1, ...word.split("|").map((half) => half.trim()));
    await goTo(cluster, place);
    await perform(cluster, action);
    console.log(`Step ${cluster.state().place.step}: ${action}`);
  }
  const stops = new Set();
  await cluster.seek(Math.max(0, Number(from) - 1));
  for (let stop; (stop = await cluster.milestone()) !== undefined && stop <= Number(to); ) stops.add(stop);
  for (let step = Number(from); step <= Number(to) && (await cluster.seek(step)) === step; step += 1) {
    const { place, sentence } = cluster.state();
    console.log(`${stops.has(step) ? "*" : " "} ${step} ${(place.now_us / 1_000).toFixed(1)} ms  ${sentence?.text ?? ""}`);
  }
  if (flags.includes("--panels")) {
    console.log(`\nparts: ${(await offeredParts(cluster)).join(" ")}`);
    for (const [position, name] of tableNames(cluster.state().place.protocol).entries()) {
      /** @type {Table} */
      const { note, columns, rows } = JSON.parse(await cluster.draw({ picture: "table", table: position }));
      console.log(`\n${name} (${note})\n${["", ...columns].join(" | ")}`);
      for (const row of rows) console.log([row.name, ...row.cells.map((cell) => (cell?.settled ? `[${cell.text}]` : cell?.text))].join(" | "));
    }
    console.log(`\nfields of node:n1: ${(await cluster.node(0))?.fields.map(({ key, value }) => `${key} = ${value}`).join("; ")}`);
    for (const [party, facts] of Object.entries(await cluster.facts())) console.log(party, JSON.stringify(facts));
  }
  cluster.close();
}

try {
  if (command === "check" && subject) await build(flags.includes("--en") ? ["en"] : ["en", "zh"]);
  else if (command === "core") {
    checkCore(readAll({ langs: ["en"], checksCourses: false }));
    console.log("The core path stands alone.");
  } else if (command === "story" && rest.length >= 2) await story();
  else if (command === "stops" && subject) await stopSheet(subject, await engine(), { isPhone: flags.includes("--phone"), printsSteps: flags.includes("--steps") });
  else if (command === "try" && subject) {
    const file = readFileSync(subject, "utf8");
    const run = await (await engine()).open({ file, carrier: "thread", lang: flags.includes("--zh") ? "zh" : "en" });
    for (const { setting, outcome, caption } of await trySettings(run)) console.log(`${setting}\n  ${outcome}: ${caption}`);
    for (const { name, mood, outcome, caption } of await checkGame(run, file)) console.log(`${name}\n  ${outcome} (${mood}): ${caption}`);
  } else if (command === "shots" && subject) {
    const isChinese = flags.includes("--zh");
    const { folder, lessons } = await build(isChinese ? ["en", "zh"] : ["en"]);
    const pages = lessons.map((/** @type {{ course: string, slug: string }} */ { course, slug }) => `${course}/${slug}${isChinese ? ".zh" : ""}`);
    await contactSheets(folder, pages, { isPhone: flags.includes("--phone"), isDark: flags.includes("--dark") });
  } else throw new Error("Usage: scripts/lesson check|core|story|try|shots|stops …; see docs/guides/LESSONS.md.");
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exit(1);
}
