// The box around the stage's drawing. It scrolls if the picture is higher than the stage, because a picture never shrinks.

import { html } from "./dom.ts";

/** The space that is kept around a machine that is scrolled into view, in pixels. */
const MARGIN = 12;

const keyOf = (machine: Element) => machine.getAttribute("data-key") ?? machine.querySelector(".name")?.textContent ?? machine.getAttribute("transform");

/** Whether a sentence has a party's name, which is its first text. */
function mentions(sentence: string, party: Element): boolean {
  const name = party.querySelector("text")?.textContent.toLowerCase();
  // n1 is not named by n10.
  return Boolean(name && sentence.toLowerCase().split(name).slice(1).some((rest) => !/^\w/.test(rest)));
}

export class StageScroller {
  readonly element = html("div", { className: "scroller" });
  /** Identifies what was last scrolled into view. The reader's own scrolling stands until that changes. */
  #followed: string | undefined;
  #sentence = "";
  /** The highest picture that did not fit, at this width. */
  #highest = { width: 0, height: 0 };

  /** Adapts to a new drawing that is `ratio` times as high as the stage. */
  fit(ratio: number, label: string): void {
    const { element } = this;
    const { offsetWidth, offsetHeight } = element;
    const scrolls = (ratio - 1) * offsetHeight >= 1;
    const before = this.#highest.width === offsetWidth ? this.#highest.height : 0;
    this.#highest = { width: offsetWidth, height: Math.max(before, scrolls ? Math.ceil(ratio * offsetHeight) : 0) };
    element.parentElement?.style.setProperty("--_picture", `${this.#highest.height}px`);
    element.classList.toggle("scrolls", scrolls);
    // The scrollbar covers the picture's margin. If it took width, the layout and the scrollbar could change each other forever.
    element.style.setProperty("--_width", `${offsetWidth}px`);
    element.style.setProperty("--_height", `${ratio * offsetHeight}px`);
    // Without its tab stop, a focused box would lose the reader's place in the page.
    const isFocusable = scrolls || element.matches(":focus");
    for (const [name, value] of Object.entries({ tabindex: "0", role: "group", "aria-label": label })) {
      if (isFocusable) element.setAttribute(name, value);
      else element.removeAttribute(name);
    }
    this.follow(this.#sentence);
  }

  /**
   * Keeps in view the highlighted machines, the acting one and those that the sentence names, as many as fit in that order.
   * `scrollIntoView` would also scroll the page.
   */
  follow(sentence: string): void {
    const { element } = this;
    this.#sentence = sentence;
    if (!element.matches(".scrolls")) return void (this.#followed = undefined);
    const acting = element.querySelector('[data-key="step"]')?.parentElement ?? element.querySelector(".step");
    const named = [...element.querySelectorAll(".party")].filter((party) => mentions(sentence, party));
    const machines = [...element.querySelectorAll(".is-pointed"), ...(acting ? [acting] : []), ...named];
    const key = [...machines.map(keyOf), element.offsetWidth, element.offsetHeight].join(" ");
    if (key === this.#followed) return;
    this.#followed = key;
    // A reader who is using the keyboard here must keep seeing the focus.
    if (element.querySelector(":focus-visible")) return;
    const view = element.getBoundingClientRect();
    // A slide is scaled by a transform.
    const zoom = view.height / element.offsetHeight;
    // The distances to scroll at which every machine so far is in view.
    let [least, most] = [-Infinity, Infinity];
    for (const machine of machines) {
      const { top, bottom } = machine.getBoundingClientRect();
      const [from, to] = [Math.max(least, (bottom - view.bottom) / zoom), Math.min(most, (top - view.top) / zoom)];
      if (from <= to || machine === machines[0]) [least, most] = [Math.min(from, to), to];
    }
    const margin = Math.min(MARGIN, (most - least) / 2);
    if (machines.length) element.scrollTo({ top: element.scrollTop + Math.min(most - margin, Math.max(0, least + margin)) });
  }
}
