// A figure's `challenge` attribute: finds the first step at which the condition holds, and tells the reader and the page.

import { html } from "./dom.ts";
import type { Cluster } from "./lamplight.d.ts";
import { say } from "./words.js";

export class Challenge {
  readonly #host: HTMLElement;
  readonly #line: HTMLElement;
  #condition: string | undefined;
  /** The step up to which the condition has been looked for, and the one at which it came true. */
  #lookedTo = 0;
  #reached: number | undefined;
  #isTold = false;

  constructor(host: HTMLElement, line: HTMLElement) {
    this.#host = host;
    this.#line = line;
  }

  /** Starts to look from a step. Throws if the condition is invalid, and the figure then has no challenge. */
  async start(cluster: Cluster, condition: string | undefined, step: number): Promise<void> {
    this.drop();
    this.#lookedTo = step - 1;
    if (!condition) return;
    await cluster.holds(condition);
    this.#condition = condition;
    await this.look(cluster);
  }

  drop(): void {
    this.#condition = this.#reached = undefined;
    this.#isTold = false;
  }

  /** Forgets the steps after this one, which may have included the solution. */
  forgetAfter(step: number): void {
    if (this.#reached !== undefined && this.#reached > step) {
      this.#reached = undefined;
      this.#isTold = false;
    }
    this.#lookedTo = Math.min(this.#lookedTo, step);
  }

  /** Checks every step up to the cursor that has not been checked. */
  async look(cluster: Cluster): Promise<void> {
    const condition = this.#condition;
    const { step } = cluster.state().place;
    if (!condition || this.#reached !== undefined || step <= this.#lookedTo) return;
    const from = this.#lookedTo + 1;
    this.#lookedTo = step;
    if (from === step) {
      if (await cluster.holds(condition)) this.#reached = step;
      return;
    }
    await cluster.seek(from);
    this.#reached = (await cluster.holds(condition)) ? from : await cluster.until(condition, step - from);
    await cluster.seek(step);
  }

  /** Says that the challenge is solved, once the step that solves it is shown. */
  show(shown: number, lang: string): void {
    const condition = this.#condition;
    if (!condition) return;
    const isReached = this.#isTold || (this.#reached !== undefined && this.#reached <= shown);
    if (isReached && !this.#isTold) {
      this.#isTold = true;
      this.#host.dispatchEvent(new CustomEvent("challenge", { composed: true, detail: { condition, step: this.#reached } }));
    }
    const text: string = say(lang, isReached ? "reached" : "goal", this.#reached);
    const key = `${text} ${condition}`;
    if (this.#line.dataset.key === key) return;
    this.#line.dataset.key = key;
    this.#line.classList.toggle("reached", isReached);
    this.#line.replaceChildren(text, " ", html("code", { lang: "en", textContent: condition }));
    this.#line.lang = lang;
  }

  close(): void {
    this.#line.replaceChildren();
    this.#line.classList.remove("reached");
    delete this.#line.dataset.key;
  }
}
