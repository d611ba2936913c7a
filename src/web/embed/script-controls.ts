// The inputs of a script's `control` lines. The engine runs the script again with each value that the reader chooses.

import { html } from "./dom.ts";
import { CHART_STYLE, OutcomeChart } from "./outcome-chart.ts";
import { BAD, GOOD } from "./palette.ts";
import { styleSheet } from "./style.js";
import type { ControlValue, ControlView, ControlsView, FigureAction } from "./tour-place.ts";

const STYLE = `${CHART_STYLE}
.choices { position: relative; display: flex; flex-wrap: wrap; gap: 0.25rem 1.5rem; align-items: center; padding: 0.3rem 0.9rem; border-block-start: 1px solid var(--lamplight-edge); line-height: 1.2; }
.choices .control { display: flex; flex: 1 1 16rem; gap: 0 0.5rem; align-items: center; min-inline-size: 0; margin: 0; }
.choices .label { color: var(--lamplight-muted); }
.choices .slider { flex-wrap: wrap; align-items: baseline; }
.choices .slider input { flex-basis: 100%; margin: 0; touch-action: pan-y; }
.choices .options { display: flex; flex: 1 1 auto; gap: 0.25rem; }
.choices .control:has(.options) { flex-wrap: wrap; row-gap: 0.15rem; }
.choices .options label { position: relative; display: grid; flex: 1 1 auto; place-items: center; box-sizing: border-box; min-inline-size: var(--_control); min-block-size: var(--_control); padding: 0 0.4rem; border: 1px solid var(--lamplight-edge); border-radius: 7px; background: var(--lamplight-raised); text-align: center; }
.choices .options input { position: absolute; inset: -1px; inline-size: calc(100% + 2px); block-size: calc(100% + 2px); margin: 0; opacity: 0; cursor: pointer; }
.choices .options label:has(:checked) { border-color: var(--lamplight-accent); box-shadow: inset 0 0 0 1px var(--lamplight-accent); background: color-mix(in srgb, var(--lamplight-accent) 16%, var(--lamplight-raised)); }
.choices .options label:has(:focus-visible) { outline: 3px solid var(--lamplight-focus); outline-offset: 2px; }
.choices [type="checkbox"] + span::before { content: "☐ " / ""; }
.choices [type="checkbox"]:checked + span::before { content: "☑ " / ""; }
.choices [type="text"] { flex: 1 1 0; box-sizing: border-box; inline-size: 0; min-inline-size: 4em; min-block-size: var(--_control); padding: 0 0.5rem; border: 1px solid var(--lamplight-muted); border-radius: 7px; background: var(--lamplight-raised); color: inherit; font: max(16px, 1em) ui-monospace, monospace; }
.choices form button { border-color: var(--lamplight-accent); font-weight: 600; }
.outcome.good { color: ${GOOD}; }
.outcome.bad { color: ${BAD}; }
@container (inline-size < calc(-2px + 30rem)) { .choices { padding: 0.2rem 0.6rem; font-size: 0.93em; } .choices .slider input { margin-block: -0.65rem -0.25rem; outline-offset: -0.6rem; } }
@media (forced-colors: active) { .choices .options label:has(:checked) { border: 3px solid Highlight; } }
@media print { .choices { display: none; } }
`;

export interface ControlHandlers {
  /** Rejects with the engine's sentence if it refuses. */
  act(action: FigureAction): Promise<void>;
  draw(request: object): Promise<string>;
}

interface Input {
  element: HTMLElement;
  /** Shows the script's value. */
  write(value: ControlValue): void;
}

/** Resolves to the engine's sentence if it refuses the value, and otherwise to an empty one. */
type Change = (value: ControlValue) => Promise<string>;

const chosen = (value: ControlValue) => ("options" in value ? value.options : []);

function slider({ label, options }: ControlView, change: Change): Input {
  const text = html("b", { ariaHidden: "true" });
  const input = html("input", { type: "range", min: "0", max: String(options.length - 1), ariaLabel: label });
  const describe = () => input.setAttribute("aria-valuetext", (text.textContent = options[input.valueAsNumber]));
  input.oninput = () => {
    describe();
    void change({ options: [input.valueAsNumber] });
  };
  return {
    element: html("label", { className: "control slider" }, html("span", { className: "label" }, label), text, input),
    write(value) {
      input.valueAsNumber = chosen(value)[0];
      describe();
    },
  };
}

function buttons({ kind, label, options }: ControlView, name: string, change: Change): Input {
  const inputs = options.map(() => html("input", { type: kind === "choice" ? "radio" : "checkbox", name }));
  const list = html("span", { className: "options" }, ...options.map((option, at) => html("label", {}, inputs[at], html("span", {}, option))));
  list.onchange = () => void change({ options: inputs.flatMap(({ checked }, at) => (checked ? [at] : [])) });
  return {
    element: html("div", { className: "control", role: kind === "choice" ? "radiogroup" : "group", ariaLabel: label }, html("span", { className: "label", ariaHidden: "true" }, label), list),
    write: (value) => inputs.forEach((input, at) => (input.checked = chosen(value).includes(at))),
  };
}

function field({ kind, label }: ControlView, lang: string, change: Change): Input {
  const input = html("input", { type: "text", ariaLabel: label, maxLength: 32, inputMode: kind === "number" ? "numeric" : "text", spellcheck: false, autocomplete: "off", autocapitalize: "off" });
  input.oninput = () => input.setCustomValidity("");
  const submit = async () => {
    // A phone's keyboard would cover the run.
    if (matchMedia("(pointer: coarse)").matches) input.blur();
    input.setCustomValidity(await change({ text: input.value.normalize("NFKC").trim() }));
    input.reportValidity();
  };
  const element = html("form", { className: "control" }, html("span", { className: "label", ariaHidden: "true" }, label), input, html("button", {}, lang.startsWith("zh") ? "发送" : "Send"));
  element.onsubmit = (event) => {
    event.preventDefault();
    void submit();
  };
  let written: string | undefined;
  return {
    element,
    write(value) {
      // What the reader has typed stays until the script has another value.
      if ("text" in value && value.text !== written) input.value = written = value.text;
    },
  };
}

export class ScriptControls {
  readonly #element = html("div", { className: "choices" });
  readonly #stage: HTMLElement;
  readonly #handlers: ControlHandlers;
  readonly #chart: OutcomeChart;
  #inputs: Input[] = [];
  #view: ControlsView | undefined;
  /** The controls and the language that the inputs were made for. */
  #built = "";
  /** The latest value of each control that waits for its turn. A drag gives more values than the engine can run. */
  readonly #waiting = new Map<number, ControlValue>();
  #changes = Promise.resolve("");
  #pending = 0;

  constructor(stage: HTMLElement, handlers: ControlHandlers) {
    this.#stage = stage;
    this.#handlers = handlers;
    this.#chart = new OutcomeChart(stage, handlers);
    this.#element.setAttribute("part", "choices");
    const [root, sheet] = [stage.getRootNode() as ShadowRoot, styleSheet(STYLE)];
    if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  }

  show(view: ControlsView, isPlaying: boolean, lang: string): void {
    const built = JSON.stringify([view.controls.map((control) => ({ ...control, value: undefined })), lang]);
    this.#view = view;
    if (built !== this.#built) {
      this.#built = built;
      this.#inputs = view.controls.map((control, position) => this.#input(control, position, lang));
      this.#element.replaceChildren(...this.#inputs.map(({ element }) => element));
      this.#element.lang = lang;
    }
    if (!this.#inputs.length) this.#element.remove();
    else if (!this.#element.parentNode) this.#stage.after(this.#element);
    this.#writeValues();
    this.#chart.show(view, isPlaying, lang);
  }

  close(): void {
    this.#element.remove();
    this.#chart.close();
  }

  #input(control: ControlView, position: number, lang: string): Input {
    const change: Change = (value) => this.#change(position, value);
    if (control.kind === "slider") return slider(control, change);
    return control.options.length ? buttons(control, `control-${String(position)}`, change) : field(control, lang, change);
  }

  #writeValues(): void {
    if (!this.#pending) this.#view?.controls.forEach(({ value }, at) => this.#inputs[at].write(value));
  }

  async #change(position: number, value: ControlValue): Promise<string> {
    const send = async () => {
      const latest = this.#waiting.get(position);
      this.#waiting.delete(position);
      if (latest) await this.#handlers.act({ control: { position, value: latest } });
      return "";
    };
    this.#waiting.set(position, value);
    this.#pending += 1;
    this.#changes = this.#changes.then(send).catch((error: unknown) => (error as Error).message);
    const refusal = await this.#changes;
    this.#pending -= 1;
    this.#writeValues();
    return refusal;
  }
}
