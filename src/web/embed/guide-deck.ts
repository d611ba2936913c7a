// Makes a figure's stops fragments of its reveal.js slide, so that the deck's keys, arrows and swipes all go through them.

import { html } from "./dom.ts";

const indexOf = (fragment: HTMLElement) => Number(fragment.dataset.fragmentIndex ?? NaN);
const isVisible = (fragment: HTMLElement) => fragment.classList.contains("visible");

/** Empty fragments beside a figure. Its position is the number of those that the deck has shown. */
export class DeckFragments {
  readonly #slide: Element;
  readonly #own: HTMLElement[];
  readonly #observer: MutationObserver;
  #position = 0;

  /** Calls `moved` when the deck changes the position. */
  constructor(host: Element, slide: Element, count: number, moved: (from: number, to: number) => void) {
    this.#slide = slide;
    this.#own = Array.from({ length: count }, () => html("span", { className: "fragment", hidden: true }));
    const later = this.#number(host);
    host.before(...this.#own);
    this.#observer = new MutationObserver(() => {
      const from = this.#position;
      this.#position = this.#own.filter(isVisible).length;
      if (this.#position !== from) moved(from, this.#position);
    });
    for (const fragment of this.#own) {
      this.#observer.observe(fragment, { attributeFilter: ["class"] });
      // A figure may load after the presenter has passed it.
      if (slide.closest("section.past") || later.some(isVisible)) fragment.classList.add("visible");
    }
    this.#refreshDeck();
  }

  get count(): number {
    return this.#own.length;
  }

  /** Follows a figure that has moved by itself. */
  write(position: number): void {
    if (position === this.#position) return;
    this.#position = position;
    for (const [at, fragment] of this.#own.entries()) fragment.classList.toggle("visible", at < position);
    this.#refreshDeck();
  }

  close(): void {
    this.#observer.disconnect();
    for (const fragment of this.#own) fragment.remove();
  }

  /** The slide's fragments that have their place in its order. A deck numbers all of them when it starts. */
  #numbered(): HTMLElement[] {
    return [...this.#slide.querySelectorAll<HTMLElement>(".fragment[data-fragment-index]")];
  }

  /** Places the stops after the fragments that precede or contain the figure, and returns those that come later. */
  #number(host: Element): HTMLElement[] {
    const others = this.#numbered();
    if (!others.length) return [];
    const earlier = others.filter((other) => !(host.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_FOLLOWING));
    const first = Math.max(-1, ...earlier.map(indexOf)) + 1;
    const later = others.filter((other) => indexOf(other) >= first);
    for (const other of later) other.dataset.fragmentIndex = String(indexOf(other) + this.#own.length);
    for (const [at, fragment] of this.#own.entries()) fragment.dataset.fragmentIndex = String(first + at);
    return later;
  }

  /** Updates the deck's arrows and progress bar. Its message API also reaches a deck that has no global variable. */
  #refreshDeck(): void {
    const all = this.#numbered();
    const last = Math.max(...all.filter(isVisible).map(indexOf));
    // The deck would show every fragment before its last visible one, and so undo what a reader did in the figure.
    const hasGap = all.some((fragment) => indexOf(fragment) < last && !isVisible(fragment));
    if (!hasGap && this.#slide.matches(".present")) window.postMessage(JSON.stringify({ method: "navigateFragment" }), "*");
  }
}
