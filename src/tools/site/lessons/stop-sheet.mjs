// @ts-check
// `scripts/lesson stops FILE`: checks a question, a story or any guided script, and draws all of its stops on one image.

import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { stillsOf, stopsOf, withChecked } from "../guided.mjs";
import { escape } from "../html.mjs";
import { png } from "../png.mjs";
import { STILL_SIZES, readQuestion } from "../questions/questions.mjs";
import { checkStory } from "../tours.mjs";

/** @import { Engine, Run, Still } from "../guided.mjs" */

const FOLDER = "target/lesson-tool/stops";
const SHEET_WIDTH = 1480;
const GAP = 20;
const LINE_HEIGHT = 18;
const CAPTION_HEIGHT = 5 * LINE_HEIGHT;
const CHARACTER_WIDTH = 7.2;

/** @type {(stills: Still[], width: number) => string} */
function sheetOf(stills, width) {
  const columns = Math.floor(SHEET_WIDTH / (width + GAP));
  const height = Math.max(...stills.map((still) => still.height)) + CAPTION_HEIGHT;
  const linePattern = new RegExp(`.{1,${Math.floor(width / CHARACTER_WIDTH)}}(\\s|$)`, "g");
  const cells = stills.map(({ svg, height: top, caption }, at) => {
    const lines = (`${at + 1}. ${caption}`.match(linePattern) ?? []).map((line, row) => `<text y="${top + LINE_HEIGHT * (row + 1)}" font-size="14">${escape(line)}</text>`);
    return `<g transform="translate(${(at % columns) * (width + GAP)} ${Math.floor(at / columns) * height})">${svg.slice(svg.indexOf("<svg"))}${lines.join("")}</g>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${SHEET_WIDTH}" height="${Math.ceil(stills.length / columns) * height}">${cells.join("")}</svg>`;
}

/**
 * What happens on the way to each stop of the first run.
 * @param {Run} run
 */
async function printSteps(run) {
  let from = 0;
  for (const { step, text } of await stopsOf(run)) {
    if (step < from) break;
    for (let next = from + 1; next <= step; next += 1) {
      await run.seek(next);
      console.log(`${next} ${(run.state().place.now_us / 1_000).toFixed(1)} ms  ${run.state().sentence?.text ?? ""}`);
    }
    console.log(`>>> ${text}`);
    from = step;
  }
}

/** @type {(file: string, Cluster: Engine, options: { isPhone: boolean, printsSteps: boolean }) => Promise<void>} */
export async function stopSheet(file, Cluster, { isPhone, printsSteps }) {
  const script = file.endsWith(".md") ? readQuestion(file).script : { file, line: 0, text: readFileSync(file, "utf8") };
  const [, story] = /\btours\/(.+\/.+)\.lamp$/.exec(script.file) ?? [];
  await withChecked(script, Cluster, async (run) => {
    if (story) await checkStory({ ...script, name: story }, run, Cluster);
    if (printsSteps) await printSteps(run);
    const size = STILL_SIZES[Number(isPhone)];
    const image = `${FOLDER}/${(story ?? basename(file)).replaceAll("/", ".")}${isPhone ? ".phone" : ""}.png`;
    mkdirSync(FOLDER, { recursive: true });
    writeFileSync(image, await png(sheetOf(await stillsOf(run, size), size.width), SHEET_WIDTH));
    console.log(`Every claim holds. The stops are in ${image}.`);
  });
}
