// @ts-check
// Turns a script's run into the start of a challenge. A reader's fault discards all later interventions, but not the setup's timed actions.

import { CONTROL_GROUPS } from "../../../web/lesson/controls.js";

/** These name an event by its ID, which means another event once the reader has changed the run. */
const ON_EVENTS = [...CONTROL_GROUPS.drop, ...CONTROL_GROUPS.hold, "duplicate"];

/**
 * The run that a challenge's figure shows, the same run as it is graded, and the scenario file that grading needs for a script.
 * A graded run has no names, so its goals and its solution use addresses.
 * @param {import("./lesson-play.mjs").Scenario} written
 * @param {() => Promise<import("../../../web/embed/lamplight.d.ts").Cluster>} open
 */
export async function challengeRun(written, open) {
  if (!written.script) return { shown: written, graded: written };
  const lines = written.script.split("\n").filter((line) => /^\s*[^\s#]/.test(line));
  const unnamed = lines.filter((line) => !line.startsWith("name "));
  // A built-in scenario that only has names is graded as itself, so each student can get a variant.
  const [, preset] = /^scenario (\S+)$/.exec(unnamed.join("\n")) ?? [];
  if (preset) return { shown: written, graded: { id: preset, setup: {} } };
  const cluster = await open();
  const isTimed = !JSON.parse(await cluster.file()).interventions?.length;
  const hasNames = unnamed.length < lines.length;
  if (hasNames && !isTimed) throw new Error('A challenge keeps its script\'s names only if every action is timed. Write "at 20ms: …", between two steps');
  const file = await timedFile(cluster);
  // The page tells runs apart by their IDs, and a step may show the script itself.
  const graded = { ...written, id: `${written.id}, timed`, script: JSON.stringify(file) };
  return { shown: hasNames ? written : graded, graded, file };
}

/**
 * The run as a scenario file whose actions are all timed. Moves the cursor.
 * @param {import("../../../web/embed/lamplight.d.ts").Cluster} cluster At its start.
 */
async function timedFile(cluster) {
  const cursor = cluster.state().place.step;
  const { format, protocol, seed, setup, interventions = [] } = JSON.parse(await cluster.file());
  /** @type {{ act: object | string, at_us: number, from_leader: boolean }[]} */
  const script = [...setup.script];
  for (const { act, step } of interventions) {
    await cluster.seek(step);
    script.push({ act, at_us: cluster.state().place.now_us, from_leader: false });
  }
  const verb = script.flatMap(({ act }) => Object.keys(act)).find((name) => ON_EVENTS.includes(name));
  if (verb) throw new Error(`A challenge's script cannot act on a message or timer (${verb}). Use a timed "link" or "cut" instead`);
  return { format, protocol, seed, cursor, setup: { ...setup, script: script.sort((a, b) => a.at_us - b.at_us) } };
}
