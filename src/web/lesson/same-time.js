// @ts-check
// Two runs that are shown side by side have one cursor: the virtual time.

/** Bounds the search of a run that is far busier than the other. */
const STEPS_MAX = 50_000;

/**
 * Moves to the last step at or before a time, and returns it.
 * @param {import("../embed/lamplight.d.ts").Cluster} cluster
 * @param {number} timeUs
 */
export async function seekTime(cluster, timeUs) {
  const from = cluster.state().place.now_us > timeUs ? await cluster.seek(0) : cluster.state().place.step;
  const after = await cluster.until(`time > ${timeUs}us`, STEPS_MAX);
  return cluster.seek(after === undefined ? from + STEPS_MAX : after - 1);
}
