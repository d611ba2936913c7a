// The protocol's parameters, as range inputs. One drag, or one burst of key presses, becomes one action.

import type { Action, Slider } from "./actions.js";
import { html } from "./dom.ts";

/** A change by keyboard is sent once no other has followed for this long, in ms. */
const SETTLE_MS = 300;

/** Performs an action, and resolves once its result is shown. It never rejects. */
type Act = (action: Action) => Promise<unknown>;

/** Shows the value at the cursor, except while the reader moves it. */
class SliderInput {
  readonly #label = html("span");
  readonly #text = html("b", { ariaHidden: "true" });
  readonly #input = html("input", { type: "range" });
  readonly element = html("label", {}, this.#label, this.#text, this.#input);
  readonly #act: Act;
  #slider: Slider;
  #isMoving = false;
  /** The number of changes that have been sent and are not shown yet. */
  #pending = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(slider: Slider, act: Act) {
    this.#slider = slider;
    this.#act = act;
    const commit = () => void this.#commit();
    this.#input.oninput = () => {
      this.#isMoving = true;
      clearTimeout(this.#timer);
      this.#writeValue(Number(this.#input.value));
    };
    this.#input.onchange = () => (this.#timer = setTimeout(commit, SETTLE_MS));
    this.#input.onpointerup = commit;
    this.#input.onblur = commit;
  }

  show(slider: Slider): void {
    this.#slider = slider;
    if (this.#isMoving || this.#pending) return;
    const { label, verb, min, max, step, value, nodes } = slider;
    Object.assign(this.#label, { textContent: label, title: label });
    Object.assign(this.#input, { name: verb, min, max, step, value, disabled: !nodes.length });
    this.#writeValue(value);
  }

  #writeValue(value: number): void {
    const { unit } = this.#slider;
    this.#text.textContent = `${String(value)}${/^\p{L}/u.test(unit) ? " " : ""}${unit}`;
    this.#input.setAttribute("aria-valuetext", this.#text.textContent);
  }

  async #commit(): Promise<void> {
    if (!this.#isMoving || !this.element.isConnected) return;
    this.#isMoving = false;
    const value = Number(this.#input.value);
    if (value === this.#slider.value && !this.#pending) return;
    this.#pending += 1;
    await this.#act({ verb: "set", slider: this.#slider, value });
    this.#pending -= 1;
    this.show(this.#slider);
  }
}

/** A row of sliders. Its inputs stay between steps, so that a drag and the focus survive playback. */
export class Sliders {
  readonly element = html("div", { className: "sliders", role: "group" });
  readonly #inputs: SliderInput[] = [];
  readonly #act: Act;

  constructor(act: Act) {
    this.#act = act;
    this.element.setAttribute("part", "sliders");
  }

  show(sliders: Slider[], label: string): void {
    this.element.ariaLabel = label;
    for (const { element } of this.#inputs.splice(sliders.length)) element.remove();
    for (const [at, slider] of sliders.entries()) {
      const input = (this.#inputs[at] ??= new SliderInput(slider, this.#act));
      if (!input.element.parentNode) this.element.append(input.element);
      input.show(slider);
    }
  }
}
