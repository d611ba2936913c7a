// The buttons on a figure's diagram that hide heartbeats and trace one request.

import { html } from "./dom.ts";
import { say } from "./words.js";

/** The engine's `Filter`. */
interface Filter {
  hides_heartbeats: boolean;
  request_at: number | null;
}

/** Which filters apply to a run. */
interface Offered {
  heartbeats: boolean;
  clients: boolean;
}

export class DiagramFilters {
  readonly element = html("div", { className: "filters" });
  readonly filter: Filter = { hides_heartbeats: false, request_at: null };
  readonly #heartbeats = html("button", { type: "button" });
  readonly #request = html("button", { type: "button" });

  /** `step` returns the cursor, and `changed` is called after each press. */
  constructor(step: () => number, changed: () => void) {
    this.element.setAttribute("part", "filters");
    const toggle = (button: HTMLElement, flip: () => void) => {
      button.setAttribute("part", "button");
      button.addEventListener("click", () => {
        flip();
        this.#writePressed();
        changed();
      });
    };
    toggle(this.#heartbeats, () => (this.filter.hides_heartbeats = !this.filter.hides_heartbeats));
    toggle(this.#request, () => (this.filter.request_at = this.filter.request_at === null ? step() : null));
  }

  /** Starts again, for another run or language. */
  reset({ heartbeats, clients }: Offered, lang: string): void {
    Object.assign(this.filter, { hides_heartbeats: false, request_at: null });
    this.#heartbeats.textContent = say(lang, "hide_heartbeats");
    this.#request.textContent = say(lang, "trace_request");
    this.#writePressed();
    this.element.replaceChildren(...(heartbeats ? [this.#heartbeats] : []), ...(clients ? [this.#request] : []));
  }

  #writePressed(): void {
    this.#heartbeats.setAttribute("aria-pressed", String(this.filter.hides_heartbeats));
    this.#request.setAttribute("aria-pressed", String(this.filter.request_at !== null));
  }
}
