// @ts-check
// Checks a challenge while the lessons are built: its reference solution wins and can be clicked, and no trivial strategy wins.

import { nameOf, nodeOf, slidersOf } from "../../../web/embed/actions.js";
import { AHEAD_STEPS, GRADED_STEPS, judge } from "../../../web/lesson/goals.js";
import { goTo, perform } from "../../../web/lesson/solution.js";

/** @import { Cluster } from "../../../web/embed/lamplight.d.ts" */
/** @import { Clause } from "../../../web/lesson/goals.js" */

/**
 * @typedef {import("../../../web/lesson/solution.js").Move & { line: number }} Move
 * @typedef {object} Challenge
 * @property {number} line
 * @property {Clause[]} steps
 * @property {Clause[]} never
 * @property {import("../../../web/lesson/controls.js").Controls} [controls]
 * @property {{ path: string, first: number, least: number, most: number }[]} settings What the reader chooses.
 * @property {Record<string, number>} chosen What the solution chooses.
 * @property {Move[]} solution
 * @property {string[]} trivial The trivial strategies that are allowed to win.
 * @typedef {(settings: Record<string, number>) => Promise<Cluster>} Open Opens the challenge's run with the reader's settings.
 * @typedef {(line: number, message: string) => never} Refuse
 */

/** How long each trivial strategy is followed. */
const TRIVIAL_STEPS = 1_500;

/** Up to this cluster size every subset of the nodes is tried. */
const EXHAUSTIVE_NODES_MAX = 5;

/** An action between milestones must also work this many steps late. */
const SLACK_STEPS = 2;

/**
 * Every non-empty subset of a small cluster. For a larger one: single nodes, their complements, prefixes and suffixes.
 * @param {string[]} nodes
 */
function subsets(nodes) {
  const all =
    nodes.length <= EXHAUSTIVE_NODES_MAX
      ? Array.from({ length: 2 ** nodes.length - 1 }, (_, bits) => nodes.filter((_, at) => (bits + 1) & (1 << at)))
      : nodes.flatMap((node, at) => [[node], nodes.filter((other) => other !== node), nodes.slice(0, at + 1), nodes.slice(at)]);
  return [...new Map(all.map((set) => [set.join(), set])).values()].sort((a, b) => a.length - b.length);
}

/**
 * Faults at the start of a run that take no understanding of the protocol, each as a list of actions.
 * @param {string[]} nodes
 * @param {string[]} clients
 */
export function trivialStrategies(nodes, clients) {
  const sets = subsets(nodes);
  const splits = sets.filter((set) => set.length > 1 && set.length < nodes.length - 1 && set[0] === nodes[0]);
  return [
    ...sets.map((set) => set.map((node) => `crash ${node}`)),
    ...[...nodes, ...clients].map((party) => [`isolate ${party}`]),
    nodes.map((node) => `isolate ${node}`),
    ...splits.map((set) => [`partition ${set.join(" ")}`]),
    ...nodes.flatMap((node) => [[`pause ${node}`], [`crash ${node}`, `restart ${node}`], [`crash ${node}`, `wipe ${node}`, `restart ${node}`]]),
  ];
}

/**
 * Each slider and each setting at either end, and all settings together at either end.
 * @param {Challenge["settings"]} settings
 * @param {import("../../../web/embed/actions.js").Slider[]} sliders
 * @returns {{ name: string, settings?: Record<string, number>, action?: string }[]}
 */
export function extremes(settings, sliders) {
  const actions = new Set(sliders.flatMap(({ verb, min, max }) => [min, max].map((value) => `set ${verb} ${value}`)));
  const groups = [...settings.map((one) => [one]), ...(settings.length > 1 ? [settings] : [])];
  const choices = groups.flatMap((group) => [group.map(({ path, least }) => [path, least]), group.map(({ path, most }) => [path, most])]);
  return [
    ...[...actions].map((action) => ({ name: action, action })),
    ...choices.map((pairs) => ({ name: pairs.map((pair) => pair.join(" = ")).join(", "), settings: Object.fromEntries(pairs) })),
  ];
}

/** @param {Cluster} cluster */
const cursor = (cluster) => cluster.state().place.step;

/** @param {unknown} error */
const messageOf = (error) => (error instanceof Error ? error.message : String(error));

/**
 * Whether "Next milestone" stops at the cursor.
 * @param {Cluster} cluster
 */
async function isMilestone(cluster) {
  const step = cursor(cluster);
  await cluster.seek(step - 1);
  const stop = await cluster.milestone();
  await cluster.seek(step);
  return stop === step;
}

/**
 * Plays the reference solution, optionally with one action late. Returns what went wrong, if anything, and the actions
 * that are taken between milestones. `key` is the link to the solved run.
 * @param {Cluster} cluster
 * @param {Challenge} challenge
 * @param {{ move: Move, steps: number }} [late]
 */
async function playSolution(cluster, challenge, late) {
  const start = cursor(cluster);
  /** @type {Move[]} */
  const between = [];
  let delay = 0;
  // A program has no routine steps to skip, so its reader goes one step at a time.
  const isStepped = /** @type {string} */ (cluster.state().place.protocol) === "lab";
  for (const move of challenge.solution) {
    const before = cursor(cluster);
    try {
      const { step } = move.place;
      await goTo(cluster, step === undefined ? move.place : { step: step + delay });
      if (!late && !isStepped && cursor(cluster) !== before && !(await isMilestone(cluster))) between.push(move);
      if (late?.move === move) await cluster.step((delay = late.steps));
      await perform(cluster, move.action);
    } catch (error) {
      return { between, failure: { line: move.line, text: messageOf(error) } };
    }
  }
  const { reached, broken, forbiddenAt, solvedAt } = await judge(cluster, { ...challenge, start }, cursor(cluster) + AHEAD_STEPS);
  if (solvedAt !== undefined) return { between, key: await cluster.link() };
  if (forbiddenAt !== undefined) return { between, failure: { line: challenge.line, text: `@allow forbids the solution's action at step ${forbiddenAt}` } };
  const text = broken
    ? `the solution breaks "@never ${challenge.never[broken.rule].condition}" at step ${broken.step}`
    : `the solution does not reach "@goal ${challenge.steps[reached.length].condition}"`;
  return { between, failure: { line: challenge.line, text } };
}

/**
 * Checks a challenge, and returns the step at which its run starts and the link to its solution.
 * @param {Challenge} challenge
 * @param {Open} open
 * @param {Refuse} refuse
 * @param {boolean} isQuick Leaves out the trivial strategies, which take most of the time.
 */
export async function checkChallenge(challenge, open, refuse, isQuick = false) {
  const { line, trivial } = challenge;
  const first = Object.fromEntries(challenge.settings.map(({ path, first }) => [path, first]));
  /**
   * @template T
   * @param {Record<string, number>} settings
   * @param {(cluster: Cluster) => Promise<T>} use
   */
  const withRun = async (settings, use) => {
    let cluster;
    try {
      return await use((cluster = await open(settings)));
    } catch (error) {
      return refuse(line, messageOf(error));
    } finally {
      cluster?.close();
    }
  };

  const solve = (/** @type {Parameters<typeof playSolution>[2]} */ late) =>
    withRun({ ...first, ...challenge.chosen }, (cluster) => playSolution(cluster, challenge, late));
  const { between, failure, key } = await solve(undefined);
  if (failure) refuse(failure.line, failure.text);
  for (const move of between) {
    for (let steps = 1; steps <= SLACK_STEPS; steps += 1) {
      const { failure } = await solve({ move, steps });
      if (failure) refuse(move.line, `"Next milestone" does not stop here, and ${steps} step(s) later ${failure.text}`);
    }
  }

  const { start, parties, sliders, idle } = await withRun(first, async (cluster) => {
    const { place, stage } = cluster.state();
    return { start: place.step, parties: stage.parties, sliders: await slidersOf(cluster), idle: await judge(cluster, { ...challenge, start: place.step }, place.step + AHEAD_STEPS) };
  });
  if (idle.solvedAt !== undefined) refuse(line, `doing nothing solves this at step ${idle.solvedAt}`);
  if (isQuick) return { start, key };
  const names = (/** @type {boolean} */ areNodes) =>
    parties.filter(({ address }) => (nodeOf(address) !== undefined) === areNodes).map(({ address }) => nameOf(address));
  /** @type {string[]} */
  const winners = [];
  for (const actions of trivialStrategies(names(true), names(false))) {
    const { solvedAt } = await withRun(first, async (cluster) => {
      // A scenario may begin with a node that is down. The strategy is then tried without that action.
      for (const action of actions) await perform(cluster, action).catch(() => {});
      return judge(cluster, { ...challenge, start }, start + TRIVIAL_STEPS);
    });
    if (solvedAt !== undefined) winners.push(actions.join(", "));
  }
  // These change a rate or a timeout, so their effect may take as long as the solution's.
  for (const { name, settings, action } of extremes(challenge.settings, sliders)) {
    // The engine refuses some combinations of settings, and those cannot win.
    const cluster = await open({ ...first, ...settings }).catch(() => undefined);
    if (!cluster) continue;
    if (action) await perform(cluster, action).catch(() => {});
    if ((await judge(cluster, { ...challenge, start }, start + GRADED_STEPS)).solvedAt !== undefined) winners.push(name);
    cluster.close();
  }
  const unexpected = winners.filter((winner) => !trivial.includes(winner));
  if (unexpected.length) refuse(line, `a trivial strategy at the start solves this: ${unexpected.slice(0, 8).join("; ")}`);
  const unused = trivial.find((allowed) => !winners.includes(allowed));
  if (unused) refuse(line, `"@trivial ${unused}" does not win, so remove it`);
  return { start, key };
}
