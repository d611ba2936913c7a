// @ts-check
// Finds out what a student's seed changes in a challenge, for the teacher's page.

import { firstSeed, playReference } from "../../../web/lesson/variant.js";

/** @import { Cluster } from "../../../web/embed/lamplight.d.ts" */

/**
 * @typedef {"moves" | "timing" | "nothing" | "unknown"} Variety What differs between variants: the steps at which the reference
 *   solution acts, only the times of the events, or nothing. It is unknown if too few seeds have a variant.
 */

const VARIANTS_COMPARED = 4;
const SEEDS_TRIED_MAX = 24;

/**
 * Plays the reference solution under the first seeds of a student.
 * @param {Parameters<typeof playReference>[1]} challenge
 * @param {(seed: number) => Promise<Cluster>} open Opens the run with the solution's settings.
 * @returns {Promise<Variety>}
 */
export async function varietyOf(challenge, open) {
  const wins = [];
  for (let offset = 0; offset < SEEDS_TRIED_MAX && wins.length < VARIANTS_COMPARED; offset += 1) {
    const cluster = await open(firstSeed("1") + offset);
    const win = await playReference(cluster, challenge).finally(() => cluster.close());
    if (win) wins.push(win);
  }
  const differ = (/** @type {unknown[]} */ values) => new Set(values.map((value) => JSON.stringify(value))).size > 1;
  if (differ(wins.map(({ moves }) => moves.map(({ step }) => step)))) return "moves";
  if (differ(wins)) return "timing";
  return wins.length < VARIANTS_COMPARED ? "unknown" : "nothing";
}
