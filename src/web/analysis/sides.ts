// The table of settings in which the two sides of a distribution differ.

import { html } from "../embed/dom.ts";
import type { DistributionForm, SettingValue } from "../../view/search/api/properties.d.ts";
import { button, field, row, select, textInput, wholeNumber } from "./controls.ts";
import { say } from "./page.ts";

type Setting = DistributionForm["settings"][number];
type Control = HTMLInputElement | HTMLSelectElement;

const SIDES = ["A", "B"];

function controlFor({ value }: Setting): Control {
  if (typeof value !== "boolean") return Object.assign(textInput(String(value)), { inputMode: typeof value === "number" ? "numeric" : "text" });
  return Object.assign(select([["true", say("On", "开")], ["false", say("Off", "关")]]), { value: String(value) });
}

function valueOf({ value }: Setting, control: Control): SettingValue {
  if (control instanceof HTMLSelectElement) return control.value === "true";
  return typeof value === "number" ? wholeNumber(control, 0, Number.MAX_SAFE_INTEGER) : control.value.trim();
}

export class Sides {
  readonly element: HTMLElement;
  readonly #body = html("tbody");
  readonly #rows = new Map<Setting, Control[]>();
  readonly #choice: HTMLSelectElement;

  constructor(settings: Setting[]) {
    this.#choice = select(settings.map(({ path, label }) => [path, label]));
    const head = html("tr", {}, ...[say("Setting", "设置"), ...SIDES].map((name) => html("th", { scope: "col" }, name)), html("td"));
    const add = button(say("Add", "添加"), () => this.add(settings[this.#choice.selectedIndex])[1].focus());
    this.element = html("div", {}, html("table", { className: "analysis-sides" }, html("thead", {}, head), this.#body), row(field(say("Another setting to vary", "添加要对比的设置"), this.#choice), add));
  }

  /** Adds a row unless it exists, and returns its control for each side. */
  add(setting: Setting): Control[] {
    const existing = this.#rows.get(setting);
    if (existing) return existing;
    const controls = SIDES.map((side) => Object.assign(controlFor(setting), { ariaLabel: `${setting.label}, ${side}` }));
    const remove = () => {
      this.#rows.delete(setting);
      line.remove();
      this.#choice.focus();
    };
    const close = Object.assign(button("×", remove, "quiet"), { ariaLabel: say(`Remove ${setting.label}`, `移除${setting.label}`) });
    const line = html("tr", {}, html("th", { scope: "row", title: setting.path }, setting.label), ...[...controls, close].map((control) => html("td", {}, control)));
    this.#rows.set(setting, controls);
    this.#body.append(line);
    return controls;
  }

  /** The changes of each side. Throws if a field is invalid. */
  read() {
    return SIDES.map((_, side) => ({ changes: Object.fromEntries([...this.#rows].map(([setting, controls]) => [setting.path, valueOf(setting, controls[side])])) }));
  }
}
