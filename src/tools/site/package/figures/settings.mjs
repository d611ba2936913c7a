// @ts-check
// Runs a script with every setting of its controls, so that no reader is the first to find one that fails.

/** @import { Reply } from "../../../../web/embed/beats.ts" */
/** @import { ControlValue, ControlView, FigureAction } from "../../../../web/embed/tour-place.ts" */

const SETTINGS_MAX = 256;
/** Beyond every script's last stop. */
export const LAST_STOP = 1_000;

/**
 * Sends a figure's actions to a `Cluster`, without playback.
 * @type {(run: object) => (action: FigureAction) => Promise<Reply>}
 */
export function askerOf(run) {
  const setting = { reach: "paused", glides: false, loops: false, holds_moves: false };
  return (action) => Reflect.get(run, Symbol.for("lamplight.advance")).call(run, { action, setting, is_fresh: true, elapsed_us: 0 });
}

/**
 * A field has only its own value.
 * @type {(control: ControlView) => ControlValue[]}
 */
function valuesOf({ kind, options, value }) {
  const positions = options.map((_, at) => at);
  if (kind === "switches") return Array.from({ length: 2 ** options.length }, (_, bits) => ({ options: positions.filter((at) => bits & (1 << at)) }));
  return options.length ? positions.map((at) => ({ options: [at] })) : [value];
}

/** @type {(control: ControlView, value: ControlValue) => string} */
const describe = ({ label, options }, value) => `${label} = ${"text" in value ? value.text : value.options.map((at) => options[at]).join(" + ") || "-"}`;

/**
 * Each setting in words, with its outcome and its last caption. Of very many settings, it tries the first.
 * It throws if the script fails with one. Otherwise the run has its own setting again afterward.
 * @param {object} run A `Cluster` that has opened a script.
 */
export async function trySettings(run) {
  const ask = askerOf(run);
  const { controls = [] } = (await ask({ open: { end: undefined } })).controls ?? {};
  /** @type {{ setting: string, outcome: string, caption: string }[]} */
  const results = [];
  const values = controls.map(({ value }) => value);
  const words = () => controls.map((control, at) => describe(control, values[at])).join(", ");

  /** @type {(position: number, value: ControlValue) => Promise<unknown>} */
  function choose(position, value) {
    values[position] = value;
    return ask({ control: { position, value } }).catch((/** @type {Error} */ error) => Promise.reject(new Error(`${error.message} (${words()})`)));
  }

  /** @param {number} position */
  async function visit(position) {
    if (position === controls.length) {
      const { controls: view, commentary } = await ask({ press: { stop: LAST_STOP } });
      const outcome = view?.outcomes.find((_, at) => at === view.shown)?.label ?? "";
      results.push({ setting: words(), outcome, caption: commentary?.caption.map(({ text }) => text).join("") ?? "" });
      return;
    }
    for (const value of valuesOf(controls[position])) {
      if (results.length === SETTINGS_MAX) break;
      await choose(position, value);
      await visit(position + 1);
    }
    await choose(position, controls[position].value);
  }

  if (controls.length) await visit(0);
  return results;
}
