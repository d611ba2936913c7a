// What a figure shows besides its sentence: a verdict's offers, the goals of a tour, and the answer to Why?

import { html } from "./dom.ts";
import { BAD, GOOD } from "./palette.ts";
import type { Button, Commentary, Press, Span } from "./tour-place.ts";
import { say } from "./words.js";

export const COMMENTARY_STYLE = `
.offers { display: flex; flex: none; gap: 0.4rem; align-items: center; min-block-size: 2.5rem; padding: 0 0.9rem 0.3rem; overflow-x: auto; scrollbar-width: thin; white-space: nowrap; }
.offers > * { flex: none; }
.offers > span, .lead { color: var(--lamplight-muted); font-size: 0.875em; font-style: normal; }
.offers .repair, .answer button { border-color: var(--lamplight-accent); font-weight: 600; }
.offers .aside { border-color: transparent; background: none; color: var(--lamplight-muted); font-size: 0.875em; text-decoration: underline; }
.offers .why { margin-inline-start: auto; }
.why[aria-expanded="true"] { border-color: var(--lamplight-accent); box-shadow: inset 0 0 0 1px var(--lamplight-accent); }
.answer, .goals { flex: none; margin: 0; padding: 0.5rem 0.9rem; border-block-start: 1px solid var(--lamplight-edge); }
.answer p { margin: 0.3rem 0; }
.answer .harm { color: ${BAD}; }
.goals { display: flex; flex-wrap: wrap; gap: 0.1rem 1.2rem; font-size: 0.875em; list-style: none; }
.goals li::before { content: "○ " / ""; }
.goals .is-reached { color: ${GOOD}; }
.goals .is-reached::before { content: "✓ "; }
@container (inline-size < calc(-2px + 30rem)) {
  .offers button { min-block-size: 44px; }
  .offers > span:has(+ .repair) { display: none; }
}
@media print { .offers, .why, .answer button { display: none; } }
`;

export const spansOf = (spans: Span[]): (Node | string)[] =>
  spans.map(({ text, is_strong: isStrong, is_code: isCode }) => (isStrong || isCode ? html(isCode ? "code" : "strong", {}, text) : text));

/** Replaces an element's content unless that is the same, so that its buttons keep the focus and a screen reader stays quiet. */
function rewrite(element: HTMLElement, content: unknown, children: () => Node[]): void {
  const key = JSON.stringify(content);
  if (element.dataset.key === key) return;
  element.dataset.key = key;
  element.replaceChildren(...children());
}

export class CommentaryView {
  /** A guided figure has it in its bar, and any other among the offers. */
  readonly whyButton = html("button", { type: "button", className: "why", onclick: () => this.#press({ why: this.whyButton.ariaExpanded !== "true" }) });
  readonly #offers = html("div", { className: "offers", role: "group" });
  readonly #goals = html("ul", { className: "goals", ariaLive: "polite" });
  readonly #answer = html("section", { className: "answer", ariaLive: "polite" });
  readonly #sentence: HTMLElement;
  readonly #bar: HTMLElement;
  readonly #press: (press: Press) => void;

  constructor({ sentence, bar }: Record<string, HTMLElement>, press: (press: Press) => void) {
    this.#sentence = sentence;
    this.#bar = bar;
    this.#press = press;
    this.whyButton.setAttribute("part", "button why");
    for (const element of [this.#offers, this.#goals, this.#answer]) element.setAttribute("part", element.className);
  }

  /** The row of offers appears with the first verdict, and stays while the run is the reader's, so that nothing jumps. */
  show(commentary: Commentary | null | undefined, isGuided: boolean, lang: string): void {
    const { verdict, lead = "", offers = [], undo, goals = [], why } = commentary ?? {};
    const isShown = !this.#sentence.hidden && !this.#bar.hidden;
    Object.assign(this.whyButton, { textContent: say(lang, "why"), ariaExpanded: String(Boolean(why)) });
    const hasWhy = !isGuided && Boolean(verdict ?? why);
    this.#place(this.#offers, this.#sentence, isShown && Boolean(verdict ?? (undo && (isGuided || this.#offers.parentNode))), lang);
    this.#offers.ariaLabel = say(lang, "offers");
    rewrite(this.#offers, [lead, offers, hasWhy], () => [
      ...(lead ? [html("span", {}, lead)] : []),
      ...offers.map((offer) => this.#button(offer, typeof offer.press === "object" ? "repair" : "aside")),
      ...(hasWhy ? [this.whyButton] : []),
    ]);
    this.#place(this.#goals, this.#bar, isShown && goals.length > 0, lang);
    this.#goals.ariaLabel = say(lang, "goals");
    rewrite(this.#goals, goals, () => goals.map(({ title, is_reached: isReached }) => html("li", { className: isReached ? "is-reached" : "" }, title)));
    this.#place(this.#answer, this.#bar, isShown && Boolean(why), lang);
    if (!why) return;
    const { title, paragraphs, citation, without_rule: withoutRule } = why;
    rewrite(this.#answer, why, () => [
      html("h3", {}, title),
      ...paragraphs.map((spans) => html("p", {}, ...spansOf(spans))),
      ...(withoutRule ? [html("p", {}, this.#button(withoutRule[0], ""), " ", html("span", { className: "harm" }, withoutRule[1]))] : []),
      ...(citation ? [html("p", { className: "source" }, citation)] : []),
    ]);
  }

  close(): void {
    for (const element of [this.#offers, this.#goals, this.#answer]) element.remove();
  }

  #place(element: HTMLElement, after: HTMLElement, isShown: boolean, lang: string): void {
    element.lang = lang;
    if (!isShown) element.remove();
    else if (!element.parentNode) after.after(element);
  }

  #button({ label, press }: Button, className: string): HTMLButtonElement {
    const onclick = () => {
      // This button is about to disappear, and the keyboard's focus would go with it.
      this.#bar.querySelector<HTMLElement>(".next, .play")?.focus({ preventScroll: true });
      if (press) this.#press(press);
    };
    const button = html("button", { type: "button", className, onclick }, label);
    button.setAttribute("part", "button");
    return button;
  }
}
