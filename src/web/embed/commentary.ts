// What a figure shows besides its sentence: a verdict's offers, the goals of a tour, and the answer to Why?

import { html } from "./dom.ts";
import { BAD, GOOD } from "./palette.ts";
import { spansOf } from "./spans.ts";
import type { Button, Commentary, Press } from "./tour-place.ts";
import { say } from "./words.js";

// The offers and the answer lie over the figure. A row of their own would shrink the stage, or move the page around it.
export const COMMENTARY_STYLE = `
.anchor { position: relative; z-index: 1; }
.offers { position: absolute; inset: auto 0 0; display: flex; gap: 0.4rem; align-items: end; padding: 0.15rem 0.7rem 0.25rem; overflow-x: auto; scrollbar-width: none; white-space: nowrap; pointer-events: none; }
.offers:has(.repair) { align-items: center; background: var(--lamplight-paper); pointer-events: auto; }
.offers > * { flex: none; pointer-events: auto; }
.offers > span, .lead { color: var(--lamplight-muted); font-size: 0.875em; font-style: normal; }
.offers > span { padding-inline: 0.2rem; background: var(--lamplight-paper); }
.offers > span:has(~ button ~ button ~ button ~ button) { display: none; }
.repair { min-block-size: max(1.9rem, var(--_touch)); border-color: var(--lamplight-accent); font-weight: 600; }
.offers .aside, .offers .why { min-block-size: max(1.5rem, var(--_touch)); margin-inline-start: auto; font-size: 0.875em; }
.offers .aside { padding-inline: 0.2rem; border-color: transparent; border-block-start-width: max(1px, var(--_touch) - 24px); background: var(--lamplight-paper) padding-box; color: var(--lamplight-muted); text-decoration: underline; }
.answer { position: absolute; inset: auto 0 0; box-sizing: border-box; min-block-size: 7.2rem; max-block-size: 20rem; padding: 0.5rem 0.9rem; overflow: auto; border-block-start: 2px solid var(--lamplight-accent); background: var(--lamplight-raised); }
.answer p { margin: 0.2rem 0 0; }
.answer .close { float: inline-end; margin: -0.4rem -0.7rem 0 0.3rem; border: 0; color: var(--lamplight-muted); font-size: 1.2em; }
.answer .source { margin-inline-start: 0.6rem; font-size: 0.875em; font-weight: 400; }
.answer .harm { color: ${BAD}; }
.goals { display: flex; flex-wrap: wrap; gap: 0.1rem 1.2rem; margin: 0; padding: 0.5rem 0.9rem; border-block-start: 1px solid var(--lamplight-edge); font-size: 0.875em; list-style: none; }
.goals li::before { content: "○ " / ""; }
.goals .is-reached { color: ${GOOD}; }
.goals .is-reached::before { content: "✓ "; }
@container (inline-size < calc(-2px + 30rem)) {
  .repair, .answer .close { min-inline-size: 44px; min-block-size: 44px; }
  .offers > span:has(~ button) { display: none; }
}
.why[hidden] { display: none; }
@media print { .offers, .why, .answer { display: none; } }
`;

/** Replaces an element's content unless that is the same, so that its buttons keep the focus and a screen reader stays quiet. */
function rewrite(element: HTMLElement, content: unknown, children: () => Node[]): void {
  const key = JSON.stringify(content);
  if (element.dataset.key === key) return;
  element.dataset.key = key;
  element.replaceChildren(...children());
}

const isRepair = (offer: Button) => typeof offer.press === "object";

/** How many layout units at the bottom of the stage a verdict's repairs cover. */
export function repairsHeight(commentary: Commentary | null | undefined): number {
  if (!commentary?.offers.some(isRepair)) return 0;
  return matchMedia("(pointer: coarse)").matches ? 51 : 37;
}

export class CommentaryView {
  /** A guided figure has it in its bar, and any other among the offers. */
  readonly whyButton = html("button", { type: "button", className: "why", onclick: () => this.#press({ why: this.whyButton.ariaExpanded !== "true" }) });
  readonly #offers = html("div", { className: "offers", role: "group" });
  readonly #goals = html("ul", { className: "goals", ariaLive: "polite" });
  readonly #answer = html("section", { className: "answer", ariaLive: "polite" });
  readonly #offersAnchor = html("div", { className: "anchor" }, this.#offers);
  readonly #answerAnchor = html("div", { className: "anchor" }, this.#answer);
  readonly #closeButton = html("button", { type: "button", className: "close", onclick: () => this.#press({ why: false }) }, "×");
  readonly #sentence: HTMLElement;
  readonly #bar: HTMLElement;
  readonly #press: (press: Press) => void;

  constructor({ sentence, bar }: Record<string, HTMLElement>, press: (press: Press) => void) {
    this.#sentence = sentence;
    this.#bar = bar;
    this.#press = press;
    this.whyButton.setAttribute("part", "button why");
    for (const element of [this.#offers, this.#goals, this.#answer]) element.setAttribute("part", element.className);
    this.#answer.onkeydown = (event) => {
      if (event.key !== "Escape") return;
      event.stopPropagation();
      press({ why: false });
    };
  }

  show(commentary: Commentary | null | undefined, isGuided: boolean, lang: string): void {
    const { verdict, lead = "", offers = [], goals = [], why } = commentary ?? {};
    const isShown = !this.#sentence.hidden && !this.#bar.hidden;
    Object.assign(this.whyButton, { textContent: say(lang, "why"), ariaExpanded: String(Boolean(why)), hidden: Boolean(commentary?.omits_why) });
    const hasWhy = !isGuided && Boolean(verdict ?? why);
    this.#place(this.#offersAnchor, "beforebegin", this.#sentence, isShown && (Boolean(verdict) || hasWhy || offers.length > 0), lang);
    this.#offers.ariaLabel = say(lang, "offers");
    rewrite(this.#offers, [lead, offers, hasWhy], () => [
      ...(lead ? [html("span", {}, lead)] : []),
      ...offers.map((offer) => this.#button(offer, isRepair(offer) ? "repair" : "aside")),
      ...(hasWhy ? [this.whyButton] : []),
    ]);
    this.#place(this.#goals, "afterend", this.#bar, isShown && goals.length > 0, lang);
    this.#goals.ariaLabel = say(lang, "goals");
    rewrite(this.#goals, goals, () => goals.map(({ title, is_reached: isReached }) => html("li", { className: isReached ? "is-reached" : "" }, title)));
    this.#showAnswer(isShown ? why : undefined, lang);
  }

  /** The answer covers its own button, so the keyboard's focus moves between the two. */
  #showAnswer(why: Commentary["why"] | undefined, lang: string): void {
    const [wasOpen, hadFocus] = [this.#answerAnchor.isConnected, this.#answer.matches(":focus-within")];
    this.#place(this.#answerAnchor, "afterend", this.#bar, Boolean(why), lang);
    if (!why) {
      if (hadFocus) this.whyButton.focus({ preventScroll: true });
      return;
    }
    const { title, paragraphs, citation, without_rule: withoutRule } = why;
    this.#closeButton.ariaLabel = say(lang, "close");
    rewrite(this.#answer, why, () => [
      this.#closeButton,
      html("h3", {}, title, ...(citation ? [html("span", { className: "source" }, citation)] : [])),
      ...paragraphs.map((spans) => html("p", {}, ...spansOf(spans))),
      ...(withoutRule ? [html("p", {}, this.#button(withoutRule[0], "repair"), " ", html("span", { className: "harm" }, withoutRule[1]))] : []),
    ]);
    if (!wasOpen || hadFocus) this.#closeButton.focus({ preventScroll: true });
  }

  close(): void {
    for (const element of [this.#offersAnchor, this.#goals, this.#answerAnchor]) element.remove();
  }

  #place(element: HTMLElement, where: InsertPosition, beside: HTMLElement, isShown: boolean, lang: string): void {
    element.lang = lang;
    if (!isShown) element.remove();
    else if (!element.parentNode) beside.insertAdjacentElement(where, element);
  }

  #button({ label, press }: Button, className: string): HTMLButtonElement {
    const onclick = () => {
      // This button is about to disappear, and the keyboard's focus would go with it.
      this.#bar.querySelector<HTMLElement>(".next, .play")?.focus({ preventScroll: true });
      if (press) this.#press(press);
    };
    const button = html("button", { type: "button", className, onclick }, label);
    button.setAttribute("part", className === "aside" ? "button step-through" : "button");
    return button;
  }
}
