// A text field for a condition, as an ARIA combobox that completes the word at the caret.

import { html } from "../embed/dom.ts";
import type { Word } from "../../view/search/api/search.d.ts";
import { field, newId, textInput } from "./controls.ts";
import { say } from "./page.ts";
import { type Suggestion, suggest } from "./suggestions.ts";

export class ConditionField {
  readonly element: HTMLElement;
  readonly input: HTMLInputElement;
  readonly #list = html("ul", { id: newId(), role: "listbox", tabIndex: -1, ariaLabel: say("Suggestions", "建议") });
  #suggestions: Suggestion[] = [];
  #active = -1;

  constructor(
    label: string,
    readonly words: Word[],
    value = "",
  ) {
    this.input = Object.assign(textInput(value, "code"), { role: "combobox", ariaAutoComplete: "list" });
    this.input.setAttribute("aria-controls", this.#list.id);
    this.input.oninput = () => this.#open();
    this.input.onblur = this.input.onclick = () => this.#show([]);
    this.input.onkeydown = (event) => this.#onKey(event);
    // The field keeps the focus when a suggestion is clicked.
    this.#list.onmousedown = (event) => event.preventDefault();
    this.element = field(label, this.input, html("div", { className: "analysis-combobox" }, this.input, this.#list));
    this.#show([]);
  }

  get value() {
    return this.input.value.trim();
  }

  get #caret() {
    return this.input.selectionStart ?? 0;
  }

  #open() {
    this.#show(suggest(this.words, this.input.value.slice(0, this.#caret)));
  }

  #show(suggestions: Suggestion[]) {
    this.#suggestions = suggestions;
    const options = suggestions.map((one, index) => html("li", { id: `${this.#list.id}-${index}`, role: "option", onclick: () => this.#accept(one) }, one.text));
    this.#list.replaceChildren(...options);
    this.#list.hidden = !options.length;
    this.input.ariaExpanded = String(options.length > 0);
    this.#activate(-1);
  }

  #activate(index: number) {
    this.#active = index;
    const active = this.#list.children[index];
    for (const option of this.#list.children) option.ariaSelected = String(option === active);
    if (active) this.input.setAttribute("aria-activedescendant", active.id);
    else this.input.removeAttribute("aria-activedescendant");
    active?.scrollIntoView({ block: "nearest" });
  }

  #accept({ text, start }: Suggestion) {
    this.input.setRangeText(text, start, this.#caret, "end");
    this.#show([]);
  }

  #onKey(event: KeyboardEvent) {
    if (event.isComposing) return;
    if (event.key === "ArrowDown" && !this.#suggestions.length) this.#open();
    const total = this.#suggestions.length;
    if (!total) return;
    if (event.key === "ArrowDown") this.#activate((this.#active + 1) % total);
    else if (event.key === "ArrowUp") this.#activate((Math.max(this.#active, 0) + total - 1) % total);
    else if (event.key === "Enter" && this.#active >= 0) this.#accept(this.#suggestions[this.#active]);
    else if (event.key === "Escape") this.#show([]);
    else return void (["Enter", "ArrowLeft", "ArrowRight", "Home", "End"].includes(event.key) && this.#show([]));
    event.preventDefault();
  }
}
