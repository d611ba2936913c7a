// `npx lamplight grade COURSE/LESSON`, for challenges that start from a script. Verdicts and exit statuses are those of `src/tools/cli/grade.rs`.

import { readFileSync } from "node:fs";
import type { Cluster } from "../embed/lamplight.d.ts";
import type { Assignment, Mark, Run } from "../../tools/lab/grade/assignment.ts";
import { GRADED_STEPS, explain, judge } from "./goals.js";
import { type Challenge, isOfChallenge } from "./task.ts";

type Lang = "en" | "zh";
type Grade = [verdict: Mark["verdict"], reason: string];

const ANOTHER = { en: "This run has another program, seed or setup than the challenge.", zh: "这次运行的程序、种子或设置与挑战不符。" };

export async function gradeRun(clusters: typeof Cluster, challenge: Challenge, saved: Run, lang: Lang): Promise<Grade> {
  let run;
  try {
    run = await clusters.open({ ...saved, lang });
    if (!(await isOfChallenge(run, clusters, challenge))) return ["not solved", ANOTHER[lang]];
    const verdict = await judge(run, challenge, run.state().place.step + GRADED_STEPS);
    const reason = explain(challenge, verdict, lang);
    if (verdict.solvedAt !== undefined) return ["solved", reason];
    // The student may have seen another run than this one, so the verdict would not be about their work.
    const notices = await run.notices();
    return notices.length ? ["replays differently", notices.join(" ")] : ["not solved", reason];
  } catch (error) {
    return ["unreadable", (error as Error).message];
  } finally {
    run?.close();
  }
}

/** The challenge of this name, or why it cannot be graded. */
export async function challengeAssignment(name: string, lang: Lang): Promise<Assignment | string> {
  const all: Challenge[] = JSON.parse(readFileSync(new URL("site/learn/challenges.json", import.meta.url), "utf8"));
  const nameOf = ({ id, number }: Challenge) => `${id}#${number}`;
  const challenge = all.find((one) => [name, `${name}#1`].includes(nameOf(one)));
  const names = all.filter(({ file }) => file).map(nameOf).join(", ");
  if (!challenge) return { en: `Name a lab, such as lab/echo, or one of these challenges: ${names}.`, zh: `请指定实验（如 lab/echo）或以下挑战之一：${names}。` }[lang];
  if (!challenge.file) return { en: "Grade this challenge with the native CLI: download it from a release, or use `cargo install` (manual/reference/cli.html#installing).", zh: "这项挑战请用原生命令行工具评分：可从发布页下载，或用 `cargo install` 安装（见 manual/reference/cli.html#installing）。" }[lang];
  const library: { Cluster: typeof Cluster } = await import(new URL("../package.js", import.meta.url).href);
  return {
    async openRun(saved) {
      const [verdict, reason] = await gradeRun(library.Cluster, challenge, saved, lang);
      if (verdict === "unreadable") throw new Error(reason);
      // Runs with the same result need not be told apart.
      return { identity: reason, mark: async () => ({ verdict, reason }) };
    },
  };
}
