// @ts-check
// Decides whether a run solves a challenge. The lesson page, the workbench and the lesson build use this, and
// `lamplight grade` (src/tools/cli/grade.rs) applies the same rule.

import { firstForbidden } from "./controls.js";

/** @import { Cluster } from "../embed/lamplight.d.ts" */

/**
 * @typedef {{ condition: string, text: string }} Clause
 * @typedef {object} Goals
 * @property {number} [start] The step from which the run is judged. Before it the nodes are still starting.
 * @property {Clause[]} steps The goals, which must come true in this order.
 * @property {Clause[]} [never] What must not hold at any step until the last goal is reached.
 * @property {import("./controls.js").Controls} [controls] Without them, any intervention is allowed.
 * @typedef {object} Verdict
 * @property {number[]} reached The step at which each goal came true, for as many as did.
 * @property {{ rule: number, step: number }} [broken] The first rule that was broken.
 * @property {number} [forbiddenAt] The step of an intervention that is not allowed, if the run is not solved before it.
 * @property {number} [solvedAt]
 */

/** How far beyond the cursor "Check my run" looks. */
export const AHEAD_STEPS = 5_000;

/** How far `lamplight grade` looks. */
export const GRADED_STEPS = 20_000;

/**
 * Judges the run up to the step `end`. Moves the cursor.
 * @param {Cluster} cluster
 * @param {Goals} goals
 * @param {number} end
 * @returns {Promise<Verdict>}
 */
export async function judge(cluster, goals, end) {
  const forbiddenAt = goals.controls && firstForbidden(goals.controls, await cluster.file());
  if (forbiddenAt === undefined || forbiddenAt > end) return judgeGoals(cluster, goals, end);
  const verdict = await judgeGoals(cluster, goals, forbiddenAt - 1);
  return verdict.solvedAt === undefined && !verdict.broken ? { ...verdict, forbiddenAt } : verdict;
}

/** @type {typeof judge} */
async function judgeGoals(cluster, { start = 0, steps, never = [] }, end) {
  /** @type {number[]} */
  const reached = [];
  if (end < start) return { reached };
  let step = await cluster.seek(start);
  for (const goal of steps) {
    const either = [goal, ...never].map(({ condition }) => `(${condition})`).join(" or ");
    const found = (await cluster.holds(either)) ? step : await cluster.until(either, end - step);
    if (found === undefined) return { reached };
    step = found;
    for (const [rule, { condition }] of never.entries()) {
      if (await cluster.holds(condition)) return { reached, broken: { rule, step } };
    }
    reached.push(step);
  }
  return { reached, solvedAt: step };
}

/**
 * A verdict as a sentence: where the challenge was solved, or what the attempt lacked.
 * @param {Goals} goals
 * @param {Verdict} verdict
 * @param {string} lang
 * @param {number} cursor The step that the reader sees. A check also looks beyond it.
 */
export function explain({ steps, never = [] }, { reached, broken, forbiddenAt, solvedAt }, lang, cursor = Infinity) {
  const isChinese = lang.startsWith("zh");
  if (solvedAt !== undefined) return isChinese ? `挑战成功：你在第 ${solvedAt} 步达成了目标。` : `Solved: your run reaches the goal at step ${solvedAt}.`;
  if (forbiddenAt !== undefined) {
    return isChinese ? `还没有完成。第 ${forbiddenAt} 步使用了本挑战不允许的操作。` : `Not yet. Step ${forbiddenAt} uses a control that this challenge does not allow.`;
  }
  if (broken) {
    const { text } = never[broken.rule];
    if (broken.step > cursor) {
      return isChinese ? `还没有完成。如果不再操作，第 ${broken.step} 步将违反规则“${text}”` : `Not yet. Without another move, your run will break this rule at step ${broken.step}: “${text}”`;
    }
    return isChinese ? `还没有完成。第 ${broken.step} 步违反了规则“${text}”` : `Not yet. Your run breaks this rule at step ${broken.step}: “${text}”`;
  }
  const { text } = steps[reached.length];
  const last = reached.at(-1);
  if (last === undefined) return isChinese ? `还没有完成。这个目标尚未达成：${text}` : `Not yet. Your run does not reach this goal: ${text}`;
  return isChinese
    ? `还没有完成。你在第 ${last} 步达成了目标 ${reached.length}，但之后没有达成下一个：${text}`
    : `Not yet. Your run reaches goal ${reached.length} at step ${last}, but not the next one: ${text}`;
}
