import { html } from "../../../web/embed/dom.ts";

/** A tab list. The style sheet may hide a tab, and the arrow keys then skip it. */
export class Tabs<Name extends string> {
  readonly element = html("div", { className: "tab-list", role: "tablist", onkeydown: (event) => this.#move(event) });
  #tabs = new Map<Name, { button: HTMLButtonElement; panel: HTMLElement }>();

  constructor(panels: Record<Name, HTMLElement>) {
    for (const [name, panel] of Object.entries(panels) as [Name, HTMLElement][]) {
      const button = html("button", { type: "button", role: "tab", id: `lab-tab-${name}`, onclick: () => this.select(name) });
      Object.assign(panel, { id: `lab-${name}`, role: "tabpanel" });
      button.setAttribute("aria-controls", panel.id);
      panel.setAttribute("aria-labelledby", button.id);
      this.#tabs.set(name, { button, panel });
      this.element.append(button);
    }
  }

  label(labels: Record<Name, string>) {
    for (const [name, { button }] of this.#tabs) button.textContent = labels[name];
  }

  select(selected: Name) {
    for (const [name, { button, panel }] of this.#tabs) {
      panel.hidden = name !== selected;
      button.ariaSelected = String(name === selected);
      button.tabIndex = name === selected ? 0 : -1;
    }
  }

  #move(event: KeyboardEvent) {
    const buttons = [...this.#tabs.values()].map(({ button }) => button).filter((button) => button.offsetWidth);
    const at = buttons.indexOf(event.target as HTMLButtonElement);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    buttons.at(to % buttons.length)?.click();
    buttons.at(to % buttons.length)?.focus();
  }
}
