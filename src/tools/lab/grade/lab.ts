// Marks a program with a lab's checks, and with a teacher's scripts and seeds.

import { readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { lang } from "../../site/package/npx/messages.mjs";
import { runCheck } from "../runtime/checks.ts";
import { TOO_LARGE, isTooLarge } from "../runtime/source-file.ts";
import { tallyText } from "../runtime/tally.ts";
import type { Check, Lab } from "../runtime/types.ts";
import type { Assignment, Mark } from "./assignment.ts";
import { entriesOf } from "./hand-in.ts";
import { readText, say } from "./text.ts";

export type GradedLab = Pick<Lab, "id" | "checks" | "reference">;
type Engine = typeof import("../runtime/engine.ts");

const SCRIPT_SEEDS = [1, 2, 3];

function scriptsAt(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  const scripts = entriesOf(path).filter(({ name }) => name.endsWith(".lamp")).map(({ name }) => join(path, name));
  if (!scripts.length) throw new Error(say(`${path} has no .lamp files.`, `${path} 中没有 .lamp 文件。`));
  return scripts;
}

function summarize(checks: string[][]): Mark {
  const others = checks.filter(([status]) => status !== "passed");
  const passed = checks.length - others.length;
  // A spreadsheet would take "4/5" for a date.
  const score = say(`${passed} of ${checks.length} checks pass.`, `${passed} 项检查通过，共 ${checks.length} 项。`);
  const verdict = others.some(([status]) => status === "failed") ? "failed" : others.length ? "inconclusive" : "passed";
  // One mistake usually fails several checks with the same evidence, so only the check that decides the verdict is explained.
  const decisive = others.find(([status]) => status === verdict);
  const notes = others.map((check) => `${check[1]} (${check[0]}, ${check[2]})${check === decisive ? `: ${check[3]}` : "."}`);
  return { verdict, checks, reason: [score, ...notes].join(" ") };
}

/** Throws if a script is unusable. */
export async function labAssignment(lab: GradedLab, scripts: string[], seeds: number[]): Promise<Assignment> {
  // These paths start from the package's `bin/grade.mjs`.
  const engine: Engine = await import(new URL("../engines/lab.js", import.meta.url).href);
  await engine.default({ module_or_path: readFileSync(new URL("../engines/lab_bg.wasm", import.meta.url)) });

  async function run(program: string, check: Check) {
    await engine.ready();
    return runCheck({ grade: engine.grade, options: { workload: lab.id, playground: false, program }, lang }, { ...check, seeds: [...new Set([...check.seeds, ...seeds])] });
  }

  const checks = [...lab.checks];
  for (const path of new Set(scripts.flatMap(scriptsAt))) {
    const id = `private/${basename(path, ".lamp")}`;
    const script = await readText(path).catch((error: Error) => Promise.reject(new Error(`${path}: ${error.message}`)));
    if (!script.trim()) throw new Error(say(`${path} is empty.`, `${path} 是空文件。`));
    const check = { id, title: { en: id, zh: id }, script, seeds: SCRIPT_SEEDS };
    // A mistake in the script must not cost every student a mark.
    const { outcome, seed } = await run(lab.reference, check);
    if (outcome.status !== "passed") throw new Error(say(`${path}: The reference solution does not pass this script under seed ${seed}. `, `${path}：参考答案在种子 ${seed} 下未能通过此脚本。`) + outcome.text);
    checks.push(check);
  }

  async function mark(program: string): Promise<Mark> {
    const rows = [];
    for (const check of checks) {
      const { outcome, seed, passed } = await run(program, check);
      const tried = outcome.status === "passed" && outcome.tally ? [tallyText(passed, outcome.tally, lang)] : [];
      const details = outcome.status === "passed" ? tried : [`seed ${seed}`, outcome.text, outcome.link ? `#${outcome.link}` : ""];
      rows.push([outcome.status === "unreached" ? "inconclusive" : outcome.status, check.id, ...details]);
    }
    return { ...summarize(rows), warnings: engine.grade<string[]>({ warnings: { program } }, lang) };
  }

  /** Throws if the link's checksum is wrong, which reading its options does not notice. */
  async function verify(link: string) {
    await engine.ready();
    const opened = new engine.Engine() as { open(link: string): void; free(): void };
    try {
      opened.open(link);
    } finally {
      opened.free();
    }
  }

  return {
    openSource(source) {
      if (isTooLarge(source)) throw new Error(TOO_LARGE[lang]);
      return { identity: source.trim(), mark: () => mark(source) };
    },
    async openRun(saved) {
      const damaged = new Error("link" in saved ? say("The link is damaged, or is not from a lab.", "链接已损坏，或不是实验的链接。") : say("The saved run is damaged, or is not from a lab.", "保存的运行已损坏，或不是实验的运行。"));
      const options = engine.grade<{ program?: string[] } | null>({ options: { link: "link" in saved ? saved.link : saved.file } }, lang);
      if (!options) throw damaged;
      const program = options.program?.join("\n");
      if (!program?.trim()) throw new Error(say("The run has no program.", "这次运行不包含程序。"));
      return {
        identity: program.trim(),
        async mark() {
          const result = await mark(program);
          // Damage to a link can change the program inside it.
          if (result.verdict !== "passed" && "link" in saved) await verify(saved.link).catch(() => Promise.reject(damaged));
          return result;
        },
      };
    },
  };
}
