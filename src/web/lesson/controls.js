// @ts-check
// The controls that a challenge allows. `src/tools/cli/grade/controls.rs` applies the same rule.

/**
 * @typedef {{ verb: string, nodes: number[], min: number, max: number }} AllowedSlider
 * @typedef {{ interventions: string[], sliders: AllowedSlider[] }} Controls Interventions have their names in scenario files.
 * @typedef {string | { operation?: { node: number, operation: Record<string, unknown> } }} Act
 */

/** The interventions behind each word of `@allow`. Some are offered only by the workbench. */
export const CONTROL_GROUPS = {
  crash: ["crash", "restart"],
  wipe: ["lose_disk"],
  pause: ["pause", "resume"],
  partition: ["partition", "cut", "mend", "heal"],
  drop: ["drop"],
  hold: ["hold", "release", "delay", "deliver_now", "choose"],
  conditions: ["network", "link", "clock", "disk", "duplicate"],
  commands: ["command"],
};

/** @type {(controls: Controls, act: Act) => boolean} */
function allows({ interventions, sliders }, act) {
  if (typeof act === "string" || !act.operation) return interventions.includes(typeof act === "string" ? act : Object.keys(act)[0]);
  const { node, operation } = act.operation;
  return sliders.some(({ verb, nodes, min, max }) => {
    const value = operation[verb];
    return nodes.includes(node) && typeof value === "number" && min <= value && value <= max;
  });
}

/**
 * The step of the first intervention that is not allowed.
 * @param {Controls} controls
 * @param {string} file The run as a scenario file.
 */
export function firstForbidden(controls, file) {
  /** @type {{ interventions?: { step: number, act: Act, skipped?: unknown }[] }} */
  const { interventions = [] } = JSON.parse(file);
  const found = interventions.find(({ act, skipped }) => skipped === undefined && !allows(controls, act));
  return found && found.step + 1;
}
