// @ts-check
// Reads the questions that people ask, and draws their figures. docs/guides/LESSONS.md describes their files.

import { readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { findEngines } from "../../../../scripts/families.mjs";
import { protocolOf, stillsOf, withChecked } from "../guided.mjs";
import { LessonError, readFields } from "../lessons/lesson-text.mjs";
import { png } from "../png.mjs";
import { readTour } from "../tours.mjs";
import { recordScript } from "../recorder.mjs";

/** @import { Lang } from "../course/map.mjs" */
/** @import { Engine, Script, Still } from "../guided.mjs" */
/** @typedef {ReturnType<typeof readQuestion>} Question */

const FOLDER = "static/questions";
const FENCE = /^```lamplight\n([^]*?)^```$/m;
const SECTION = /^# (.+)\n\n((?:.+\n)+)\n((?:> .+\n)+)/gm;

/** The stage of a laptop and of a phone. */
export const STILL_SIZES = [{ width: 720, height: 380 }, { width: 340, height: 400 }];
/** The stages that `styles/question.css` gives on a laptop and on two phones, in layout units. */
const RECORDED_SIZES = [{ width: 690, height: 419 }, { width: 375, height: 400 }, { width: 360, height: 375 }];
const PREVIEW_WIDTH = 1200;

/** @param {string} file */
export function readQuestion(file) {
  const source = `${readFileSync(file, "utf8").replaceAll("\r\n", "\n").trimEnd()}\n`;
  const { head } = readFields(file, source.split("\n"), ["lesson", "still", "words_en", "words_zh"], ["story", "covers", "featured", "decision"]);
  const fence = FENCE.exec(source);
  const [en, zh, ...surplus] = [...source.replace(FENCE, "").matchAll(SECTION)].map(([, title, answer, task], at) => ({
    title,
    answer: answer.trim(),
    task: task.replace(/^> /gm, "").trim(),
    words: (at ? head.words_zh : head.words_en).split(/\s*[;；]\s*/),
  }));
  if (!zh || surplus.length) throw new LessonError(file, 1, 'A question has an English and a Chinese section, each with a "# " title, an answer and a "> " task');
  if (Boolean(fence) === Boolean(head.story)) throw new LessonError(file, 1, "A question needs either a `story` or a ```lamplight block");
  /** @type {Script | undefined} */
  const script = fence ? { file, line: source.slice(0, fence.index).split("\n").length, text: fence[1] } : readTour(head.story);
  if (!script) throw new LessonError(file, 1, `The scenario ${head.story} has no story`);
  const protocol = protocolOf(script);
  const family = findEngines().find((engine) => engine.protocol === protocol)?.family;
  if (!family) throw new LessonError(script.file, script.line + 1, `Unknown protocol ${protocol}`);
  return {
    file,
    slug: basename(file, ".md").replace(/^\d+-/, ""),
    texts: { en, zh },
    script,
    protocol,
    family,
    lesson: head.lesson,
    decision: head.decision ? Number(head.decision) : undefined,
    still: Number(head.still),
    covers: [head.story ?? [], head.covers?.split(/\s+/) ?? []].flat(),
    isFeatured: head.featured === "yes",
  };
}

/** In the order of the numbers that their file names start with. */
export function readQuestions() {
  const names = readdirSync(FOLDER).filter((name) => name.endsWith(".md"));
  return names.sort((a, b) => parseInt(a, 10) - parseInt(b, 10)).map((name) => readQuestion(join(FOLDER, name)));
}

/**
 * Checks the figure's claims, and draws the stop that answers the question: in each language and size, and as a preview.
 * It also records the figure.
 * @param {Question} question
 * @param {Engine} Cluster
 */
export function playQuestion({ file, script, still }, Cluster) {
  return withChecked(script, Cluster, async (run) => {
    /** @type {Record<Lang, Still[]>} */
    const stills = { en: [], zh: [] };
    for (const [lang, drawn] of Object.entries(stills)) {
      await run.speak(lang);
      for (const size of STILL_SIZES) {
        const all = await stillsOf(run, size);
        if (!all[still - 1]) throw new LessonError(file, 1, `still takes the number of a stop, from 1 to ${all.length}`);
        drawn.push(all[still - 1]);
      }
    }
    /** @param {Lang} lang */
    const recordIn = (lang) => recordScript(run, { script: script.text, lang, sizes: RECORDED_SIZES, hasLink: true });
    return { stills, recordings: { en: await recordIn("en"), zh: await recordIn("zh") }, preview: await png(stills.en[0].svg, PREVIEW_WIDTH) };
  });
}
