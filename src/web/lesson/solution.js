// @ts-check
// The actions of a challenge's reference solution, as an author writes them: `crash n1`, `drop Accept n1 n2`.

import { inFlight, interventionsOf, nameOf, nodeOf, slidersOf } from "../embed/actions.js";

/** @import { Action, NODE_VERBS, Slider } from "../embed/actions.js" */
/** @import { Cluster, Stage } from "../embed/lamplight.d.ts" */

/** @typedef {{ place: { step?: number, condition?: string }, action: string }} Move */

/** How far the place of an action is looked for. */
const STEPS_MAX = 20_000;

const SYNTAX = /^(heal|set [\w-]+ \d+|(crash|restart|wipe|pause|resume) n\d+|isolate [nc]\d+|partition( n\d+)+|(drop|hold|release) [\w-]+( [nc]\d+){2})$/;

export const ACTION_HELP =
  "crash n1, restart n1, wipe n1, pause n1, resume n1, isolate n1, partition n1 n2, heal, drop KIND n1 n2, hold KIND n1 n2, release KIND n1 n2, set SLIDER VALUE";

/** @param {string} text */
export const isAction = (text) => SYNTAX.test(text);

/** @param {string} kind */
const folded = (kind) => kind.toLowerCase().replace(/[-_ ]/g, "");

/**
 * The action that a text names at this moment. Throws if the figure has no button for it.
 * @param {string} text
 * @param {Stage} stage
 * @param {Slider[]} [sliders]
 * @returns {Action}
 */
export function resolveAction(text, stage, sliders = []) {
  if (!isAction(text)) throw new Error(`Unknown action "${text}". Use one of: ${ACTION_HELP}`);
  const [verb, ...words] = text.split(" ");
  if (verb === "heal") {
    if (!stage.cuts.length) throw new Error("there is no partition to heal");
    return { verb };
  }
  if (verb === "set") {
    const [slider, value] = [sliders.find((one) => one.verb === words[0]), Number(words[1])];
    if (!slider) throw new Error(`cannot ${text}; sliders: ${sliders.map((one) => one.verb).join(", ") || "none"}`);
    const { min, max, step, nodes } = slider;
    if (value < min || value > max || (value - min) % step) throw new Error(`cannot ${text}; it goes from ${min} to ${max} in steps of ${step}`);
    if (!nodes.length) throw new Error(`cannot ${text}; none of its nodes is running`);
    if (value === slider.value) throw new Error(`cannot ${text}; it has that value already`);
    return { verb, slider, value };
  }
  if (verb === "drop" || verb === "hold" || verb === "release") {
    const [kind = "", from, to] = words;
    const message = inFlight(stage)
      .filter((one) => verb === "drop" || (one.fate === "held") === (verb === "release"))
      .find((one) => nameOf(one.from) === from && nameOf(one.to) === to && ["any", folded(one.kind)].includes(folded(kind)));
    if (message) return { verb, message: message.id };
    const all = inFlight(stage).map((one) => `${one.kind} ${nameOf(one.from)} ${nameOf(one.to)}`);
    throw new Error(`cannot ${text}; in flight: ${all.join(", ") || "nothing"}`);
  }
  const parties = words.map((name) => {
    const party = stage.parties.find(({ address }) => nameOf(address) === name);
    if (!party) throw new Error(`this run has no ${name}`);
    return party;
  });
  const nodes = parties.flatMap(({ address }) => nodeOf(address) ?? []);
  if (verb === "partition") return { verb, nodes };
  if (verb === "isolate") return { verb, party: parties[0].address };
  if (verb === "wipe" && parties[0].up) throw new Error(`cannot ${text} while it is running; crash it first`);
  return { verb: /** @type {keyof typeof NODE_VERBS} */ (verb), node: nodes[0] };
}

/**
 * Performs an action at the cursor.
 * @param {Cluster} cluster
 * @param {string} text
 */
export async function perform(cluster, text) {
  const { stage } = cluster.state();
  const sliders = text.startsWith("set ") ? await slidersOf(cluster) : [];
  for (const intervention of interventionsOf(resolveAction(text, stage, sliders), stage)) await cluster.intervene(intervention);
}

/**
 * Moves to the place of an action.
 * @param {Cluster} cluster
 * @param {Move["place"]} place
 */
export async function goTo(cluster, { step, condition }) {
  if (step !== undefined) {
    if (step < cluster.state().place.step) throw new Error(`the run is already at step ${cluster.state().place.step}`);
    await cluster.seek(step);
  } else if (condition && !(await cluster.holds(condition)) && (await cluster.until(condition, STEPS_MAX)) === undefined) {
    throw new Error(`"${condition}" does not come true`);
  }
}
