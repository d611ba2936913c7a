// @ts-check
// A student's variant of a challenge: the same task under a seed that follows from their name or number.
// `src/tools/cli/grade/variant.rs` derives the same seeds, and submitted links depend on them.

import { AHEAD_STEPS, GRADED_STEPS, judge } from "./goals.js";
import { goTo, perform } from "./solution.js";

/** @import { Cluster } from "../embed/lamplight.d.ts" */

/**
 * An entry of `learn/goals.LANG.json`.
 * @typedef {import("./goals.js").Goals & { id: string, number: number, scenario: string, setup?: object, settings?: object, chosen: object,
 *   solution: import("./solution.js").Move[] }} Task
 */

const SEEDS_PER_STUDENT = 256;

/**
 * Ignores what differs between a student's typing and a spreadsheet: case, width, spaces, punctuation, leading zeros and a final `.0`.
 * @param {string} student
 */
export function firstSeed(student) {
  const folded = student.normalize("NFKC").toLowerCase().replace(/\.0\s*$/, "").replace(/[^\p{Alphabetic}\p{N}]/gu, "").replace(/^0+/, "");
  // FNV-1a.
  return (new TextEncoder().encode(folded).reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5) >>> 0) * SEEDS_PER_STUDENT;
}

/**
 * The variant in a teacher's link, if it is this student's. A site without solutions cannot find one by itself.
 * @param {string} number The challenge's.
 * @param {string} student
 */
export function linkedVariant(number, student) {
  const seed = Number(new URLSearchParams(location.search).get(`variant-${number}`) ?? NaN);
  return Number.isInteger(seed) && seed - (seed % SEEDS_PER_STUDENT) === firstSeed(student) ? { seed } : undefined;
}

/**
 * When the reference solution acts and when it wins. Undefined if it does not win.
 * @param {Cluster} cluster
 * @param {import("./goals.js").Goals & Pick<Task, "solution">} task
 */
export async function playReference(cluster, task) {
  const now = () => ({ step: cluster.state().place.step, timeUs: cluster.state().place.now_us });
  const moves = [];
  try {
    for (const { place, action } of task.solution) {
      await goTo(cluster, place);
      moves.push(now());
      await perform(cluster, action);
    }
  } catch {
    return undefined;
  }
  const { solvedAt } = await judge(cluster, task, cluster.state().place.step + AHEAD_STEPS);
  return solvedAt === undefined ? undefined : { moves, solved: now() };
}

/**
 * The student's first seed under which the reference solution wins and doing nothing does not, with the link to that solution.
 * @param {typeof Cluster} clusters
 * @param {Task} task
 * @param {string} student
 */
export async function findVariant(clusters, task, student) {
  const [{ scenario, setup, settings, chosen, start = 0 }, first] = [task, firstSeed(student)];
  const cluster = await clusters.open({ scenario });
  try {
    for (let seed = first; seed < first + SEEDS_PER_STUDENT; seed += 1) {
      await cluster.load({ scenario, seed, settings: { ...setup, ...settings, ...chosen } });
      if (!(await playReference(cluster, task))) continue;
      const key = await cluster.link();
      await cluster.load({ scenario, seed, settings: { ...setup, ...settings } });
      if ((await judge(cluster, task, start + GRADED_STEPS)).solvedAt === undefined) return { seed, key };
    }
    return undefined;
  } finally {
    cluster.close();
  }
}

/**
 * The same in a page, whose script is in `learn/`.
 * @param {string} name Such as `raft/2-a-write#2`.
 * @param {string} student
 */
export async function loadVariant(name, student) {
  /** @type {Task[]} */
  const tasks = await (await fetch(new URL("goals.en.json", import.meta.url))).json();
  const task = tasks.find(({ id, number }) => `${id}#${number}` === name);
  // `site --students` removes the solutions.
  return task?.solution && findVariant((await import(new URL("../embed/cluster.js", import.meta.url).href)).Cluster, task, student);
}
