// `npx lamplight grade`: grades labs, and the challenges that run programs. The package has it as `bin/grade.mjs`.

import { normalizeEncoding } from "@exodus/bytes/encoding-browser.js";
import { challengeAssignment } from "../../web/lesson/grade.ts";
import { lang } from "../site/package/npx/messages.mjs";
import { type Assignment, EXIT_STATUS, markOf } from "./grade/assignment.ts";
import { type ClassOptions, gradeClass } from "./grade/class.ts";
import { openLink, openPath } from "./grade/hand-in.ts";
import { type GradedLab, labAssignment } from "./grade/lab.ts";
import { hasLink } from "./grade/links.ts";
import { oneLine, say } from "./grade/text.ts";

/** Defined by `src/tools/site/package/package-site.mjs`. */
declare const LABS: GradedLab[];

interface Options extends ClassOptions {
  class?: string;
  variants?: string;
  seeds?: string;
  script?: string[];
}

const SEEDS_MAX = 10_000;

/** `7`, `1..50` without its end, or a list of those. */
function parseSeeds(text: string): number[] | undefined {
  const seeds: number[] = [];
  for (const part of text.split(",")) {
    const [, first, end] = /^(\d{1,15})(?:\.\.(\d{1,15}))?$/.exec(part.trim()) ?? [];
    const length = end === undefined ? 1 : Number(end) - Number(first);
    if (first === undefined || length < 1 || seeds.length + length > SEEDS_MAX) return undefined;
    seeds.push(...Array.from({ length }, (_, offset) => Number(first) + offset));
  }
  return seeds;
}

/** The lab or challenge, or what is wrong with the arguments. */
async function assignmentOf(name: string, options: Options): Promise<Assignment | string> {
  if (name.includes("/") && !name.startsWith("lab/")) {
    const flag = (["seeds", "script"] as const).find((it) => options[it] !== undefined);
    return flag ? say(`--${flag} is only for labs.`, `--${flag} 仅适用于实验。`) : challengeAssignment(name, lang);
  }
  const lab = LABS.find(({ id }) => name === `lab/${id}`);
  const names = LABS.map(({ id }) => `lab/${id}`).join(", ");
  if (!lab) return say(`Name one of these labs: ${names}.`, `请指定以下实验之一：${names}。`);
  const seeds = options.seeds === undefined ? [] : parseSeeds(options.seeds);
  return seeds ? labAssignment(lab, options.script ?? [], seeds) : say("Write up to 10,000 seeds like 7,100..150.", "种子的写法如 7,100..150，最多 10,000 个。");
}

/** Returns the exit status, or what is wrong with the arguments. Throws if the class or a script cannot be read. */
export async function grade([name = "", ...submissions]: string[], options: Options): Promise<number | string> {
  const { encoding } = options;
  const assignment = await assignmentOf(name, options);
  if (typeof assignment === "string") return assignment;
  if (options.variants !== undefined) return say("Labs and foundations challenges have no variants. Omit --variants.", "实验和基础课程的挑战没有专属题目，请去掉 --variants。");
  if (encoding !== undefined && !normalizeEncoding(encoding)) return say(`Unknown encoding "${encoding}".`, `未知编码“${encoding}”。`);
  if (Boolean(options.class) === submissions.length > 0) return say("Give either files and links, or --class.", "请给出文件或链接，或使用 --class，二者选其一。");
  if (options.class) return gradeClass(assignment, options.class, options);
  if (options.links !== undefined) return say("--links needs --class.", "--links 需要与 --class 一起使用。");

  const print = (...fields: string[]) => options.json || console.log(fields.map(oneLine).join("\t"));
  const results = [];
  let status = 0;
  for (const submission of submissions) {
    const { verdict, reason, checks, warnings } = await markOf(hasLink(submission) ? openLink(assignment, submission) : openPath(assignment, submission, encoding));
    results.push({ verdict, reason: oneLine(reason), checks: checks?.map(([status, id, ...details]) => ({ status, id, details: details.map(oneLine) })) });
    if (name.startsWith("lab/")) print(verdict, submission, checks ? `${checks.filter(([it]) => it === "passed").length}/${checks.length}` : reason);
    else print(verdict, reason);
    for (const check of checks ?? []) print("", ...check);
    for (const text of warnings ?? []) console.error(oneLine(say(`warning: ${text}`, `警告：${text}`)));
    status = Math.max(status, EXIT_STATUS[verdict]);
  }
  if (options.json) console.log(JSON.stringify(results, null, 2));
  return status;
}
