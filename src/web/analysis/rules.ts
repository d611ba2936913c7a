// The rules that can be broken, as a filtered list of sentences by topic. It opens with the main rules, if the protocol
// names any. The list is one tab stop, and the arrow keys move in it.

import { html } from "../embed/dom.ts";
import type { Rule, RuleTopic } from "../../view/search/api/search.d.ts";
import { textInput } from "./controls.ts";
import { say } from "./page.ts";

export class RuleList {
  readonly element: HTMLElement;
  readonly #filter = textInput();
  readonly #summary = html("p", { className: "hint", role: "status" });
  /** In display order. */
  readonly #items: { box: HTMLInputElement; item: HTMLElement; text: string; isBasic: boolean }[] = [];
  readonly #showAll = html("button", { type: "button", className: "boxed", onclick: () => this.#unfold() });
  readonly #topics: { element: HTMLElement; items: HTMLElement[] }[] = [];

  constructor(rules: Rule[], topics: RuleTopic[]) {
    const grouped = new Set(topics.flatMap((topic) => topic.rules));
    const list = html(
      "ul",
      { className: "analysis-rules" },
      ...topics.filter((topic) => topic.is_basic).map((topic) => this.#addTopic(topic, rules)),
      ...rules.filter(({ name }) => !grouped.has(name)).map((rule) => this.#addRule(rule)),
      ...topics.filter((topic) => !topic.is_basic).map((topic) => this.#addTopic(topic, rules)),
    );
    this.#filter.ariaLabel = this.#filter.placeholder = say("Filter the rules", "筛选规则");
    this.#showAll.textContent = say(`Show all ${rules.length} rules`, `显示全部 ${rules.length} 条规则`);
    this.#showAll.hidden = !this.#items.some(({ isBasic }) => isBasic);
    this.#filter.oninput = () => this.#update();
    this.element = html(
      "fieldset",
      { hidden: !rules.length, onkeydown: (event) => this.#onKey(event) },
      html("legend", {}, say("Rules to break", "要破坏的规则")),
      this.#filter,
      list,
      this.#showAll,
      this.#summary,
    );
    this.#update();
  }

  /** The names of the checked rules, including those that the filter hides. */
  get broken() {
    return this.#items.filter(({ box }) => box.checked).map(({ box }) => box.value);
  }

  /** The filter also matches the title of the rule's topic. */
  #addRule({ name, text }: Rule, topic = "", isBasic = false) {
    const box = html("input", { type: "checkbox", value: name, onchange: () => this.#update(), onfocus: () => this.#setTabStop(box) });
    const item = html("li", {}, html("label", {}, box, html("span", {}, text, " ", html("code", {}, name))));
    this.#items.push({ box, item, text: `${topic} ${text} ${name}`.toLowerCase(), isBasic });
    return item;
  }

  #addTopic({ title, rules: names, is_basic }: RuleTopic, rules: Rule[]) {
    const unlisted = names.filter((name) => this.#items.every(({ box }) => box.value !== name));
    const items = unlisted.flatMap((name) => rules.filter((rule) => rule.name === name)).map((rule) => this.#addRule(rule, title, is_basic));
    const heading = html("p", { className: "analysis-rule-topic", ariaHidden: "true" }, title);
    const element = html("li", {}, html("div", { role: "group", ariaLabel: title }, heading, html("ul", {}, ...items)));
    this.#topics.push({ element, items });
    return element;
  }

  get #visible() {
    return this.#items.filter(({ item }) => !item.hidden).map(({ box }) => box);
  }

  #unfold() {
    this.#showAll.hidden = true;
    this.#update();
    this.#items.find(({ item, isBasic }) => !isBasic && !item.hidden)?.box.focus();
  }

  #update() {
    const words = this.#filter.value.toLowerCase().split(/\s+/);
    // The filter searches all rules.
    const isFolded = !this.#showAll.hidden && !this.#filter.value.trim();
    for (const { box, item, text, isBasic } of this.#items) {
      item.hidden = (isFolded && !isBasic && !box.checked) || !words.every((word) => text.includes(word));
    }
    for (const { element, items } of this.#topics) element.hidden = items.every((item) => item.hidden);
    const visible = this.#visible;
    this.#setTabStop(visible.find((box) => box === document.activeElement) ?? visible[0]);
    const [shown, total, names] = [visible.length, this.#items.length, this.broken.join(say(", ", "、"))];
    this.#summary.textContent =
      say(`Rules shown: ${shown} of ${total}. `, `共 ${total} 条规则，显示 ${shown} 条。`) +
      (names ? say(`Selected: ${names}.`, `已选择：${names}。`) : say("None is selected.", "尚未选择规则。"));
  }

  #setTabStop(stop?: HTMLInputElement) {
    for (const { box } of this.#items) box.tabIndex = box === stop ? 0 : -1;
  }

  #onKey(event: KeyboardEvent) {
    const stops = [this.#filter, ...this.#visible];
    const at = stops.indexOf(event.target as HTMLInputElement);
    const move = event.key === "ArrowUp" ? -1 : Number(event.key === "ArrowDown" || (event.key === "Enter" && at === 0));
    if (!move || at < 0 || event.isComposing) return;
    event.preventDefault();
    stops[at + move]?.focus();
  }
}
