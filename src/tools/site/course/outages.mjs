// @ts-check
// Reads the pages about real outages, and runs their figures. docs/guides/LESSONS.md describes their files.

import { readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { LessonError, readFields } from "../lessons/lesson-text.mjs";

/** @import { ScriptReport } from "../../../web/embed/lamplight.d.ts" */
/** @import { Lang } from "./map.mjs" */
/**
 * @typedef {ReturnType<typeof readOutage>} OutageText
 * @typedef {{ svg: string, width: number, height: number, description: string }} Poster
 */

const FOLDER = "static/outages";
const FENCE = /^```lamplight\n([^]*?)^```$/m;

/** The text column of a laptop and of a phone. Scaling one poster would make its text illegible. */
const POSTER_WIDTHS = [720, 340];

/**
 * Prose and figures alternate in `parts`. A figure's `line` is that of its opening fence.
 * @param {string} file
 * @param {string} source
 */
export function readOutage(file, source) {
  const lines = source.split(/\r?\n/);
  const { head, next } = readFields(file, lines, ["title", "summary", "minutes", "lesson", "source"]);
  let line = next + 1;
  const parts = lines.slice(next).join("\n").split(FENCE).map((text, at) => {
    const part = { is: at % 2 ? "figure" : "prose", text, line };
    line += text.split("\n").length - (part.is === "prose" ? 1 : 0);
    return part;
  });
  const figures = parts.filter(({ is }) => is === "figure");
  if (!figures.length) throw new LessonError(file, 1, "The page needs a figure in a ```lamplight block");
  const unsafe = figures.find(({ text }) => /<\/script|<!--/i.test(text));
  if (unsafe) throw new LessonError(file, unsafe.line, "The script contains HTML that cannot be embedded in a page");
  return { file, head: { title: head.title, summary: head.summary, minutes: Number(head.minutes) }, lesson: head.lesson, source: head.source, parts, figures };
}

/** The pages as a course, which the map and the search list like any other. */
export function readOutages() {
  const id = "outages";
  const slugs = readdirSync(FOLDER).filter((name) => name.endsWith(".en.md")).map((name) => basename(name, ".en.md"));
  /** @param {string} name */
  const read = (name) => readOutage(join(FOLDER, name), readFileSync(join(FOLDER, name), "utf8"));
  return {
    id,
    en: { title: "How real outages happened", summary: "Public incidents and their fixes, each replayed by a short script that you can copy." },
    zh: { title: "真实故障是怎样发生的", summary: "用简短的脚本重现公开的事故及其修复办法，脚本可以直接复制。" },
    lessons: slugs.sort((a, b) => parseInt(a, 10) - parseInt(b, 10)).map((slug) => ({ course: id, slug, texts: { en: read(`${slug}.en.md`), zh: read(`${slug}.zh.md`) } })),
  };
}

/**
 * Checks each figure's claims, and that its translation has the same run, stops and claims. Returns each figure's posters.
 * @param {Record<Lang, OutageText>} texts
 * @param {string} protocol
 * @param {typeof import("../../../web/embed/cluster.js").Cluster} Cluster
 */
export async function playOutage(texts, protocol, Cluster) {
  const [english, chinese] = [texts.en, texts.zh].map(({ lesson, source, figures }) => [lesson, source, figures.length].join());
  if (english !== chinese) throw new LessonError(texts.zh.file, 1, "The lesson, source or number of figures differs from the English page");
  /** @type {Record<string, Poster[][]>} */
  const posters = { en: [], zh: [] };
  /** @type {string[]} */
  const runs = [];
  const cluster = await Cluster.open({ protocol, carrier: "thread" });
  try {
    for (const [lang, { file, figures }] of Object.entries(texts)) {
      await cluster.speak(lang);
      for (const [at, { text, line }] of figures.entries()) {
        /** @type {ScriptReport} */
        const { link, error, expectations, warnings } = await cluster.runScript(text);
        const failure = error ?? expectations.find(({ holds }) => !holds);
        if (failure) throw new LessonError(file, line + failure.line, error?.text ?? failure.message);
        if (warnings.length) throw new LessonError(file, line, warnings[0]);

        await cluster.load({ file: text, carrier: "thread" });
        const { stops } = JSON.parse(await cluster.draw({ picture: "guide" }));
        const run = JSON.stringify([link, stops, expectations.map((claim) => claim.text)], (key, value) => (["text", "line"].includes(key) ? undefined : value));
        if (run !== (runs[at] ??= run)) throw new LessonError(file, line, "The run, stops or claims differ from those of the English figure");

        const drawn = await Promise.all(POSTER_WIDTHS.map((width) => cluster.draw({ picture: "animation", width }))).catch(({ message }) => {
          throw new LessonError(file, line, message);
        });
        posters[lang].push(drawn.map((json) => JSON.parse(json)));
      }
    }
  } finally {
    cluster.close();
  }
  return posters;
}
