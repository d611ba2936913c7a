// Where Next milestone leads.

import type { Cluster } from "./lamplight.d.ts";

/** Finds the next step after `step` at which a challenge makes progress or is lost. It may move the cursor. */
export type GoalFinder = (cluster: Cluster, step: number) => Promise<number | undefined>;

/** For a figure's `challenge` attribute. */
export const conditionFinder = (condition: string): GoalFinder => async (cluster) => ((await cluster.holds(condition)) ? undefined : cluster.until(condition));

/**
 * Moves to the next milestone. After the last one it moves to the next goal, which may be only a matter of time, or else to
 * the figure's end. Returns whether the cursor has moved.
 */
export async function toNextMilestone(cluster: Cluster, end: number | undefined, findGoal: GoalFinder | undefined): Promise<boolean> {
  const { step } = cluster.state().place;
  const next = (await cluster.milestone()) ?? (await findGoal?.(cluster, step)) ?? end ?? step;
  return (await cluster.seek(Math.max(step, Math.min(next, end ?? next)))) > step;
}
