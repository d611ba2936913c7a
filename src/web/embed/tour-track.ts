// A tour's track and its what-if strip. The engine draws both, and an invisible range input lies over each.

import type { DisplayList } from "./display-list.ts";
import { html } from "./dom.ts";
import { Drawing } from "./drawing.ts";
import { type Press, type StripView, TRACK_END, type TourView } from "./tour-place.ts";
import { say } from "./words.js";

const THUMB = "appearance: none; inline-size: 24px; block-size: 44px; border: 0; opacity: 0;";

// The strip keeps its room until the tour reaches it, so that the figure's height never changes. `--_pinned` is a recording's width.
export const TRACK_STYLE = `
.track, .strip { position: relative; contain: size; direction: ltr; }
.track, .what-if { --_side: max(0px, (100cqi - var(--_pinned, 100cqi)) / 2); flex-basis: calc(100% - 2 * var(--_side)); margin-inline: var(--_side); }
.track.replaces-dots { --_side: 0px; }
.track { order: -2; block-size: 3.75rem; }
.strip { block-size: max(2.75rem, var(--_touch)); }
:is(.track, .strip) input { appearance: none; position: absolute; inset: 0; inline-size: 100%; block-size: 100%; margin: 0; background: none; cursor: pointer; touch-action: pan-y; }
.track input { inset-block-start: auto; block-size: max(2.75rem, var(--_touch)); }
:is(.track, .strip) input::-webkit-slider-thumb { ${THUMB} }
:is(.track, .strip) input::-moz-range-thumb { ${THUMB} }
.track svg { pointer-events: none; }
.what-if { order: -1; display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: center; }
.what-if:not(.is-relevant) { visibility: hidden; }
.what-if > p { margin: 0; font-size: 0.93em; font-weight: 600; }
.what-if > .strip { grid-column: 1 / -1; }
.what-if > button { min-block-size: max(1.5rem, var(--_touch)); border: 0; background: none; color: var(--lamplight-muted); font-size: 0.875em; text-decoration: underline; }
.what-if [popover] { max-inline-size: min(30rem, 100vw - 3rem); padding: 0.25rem 1rem; border: 1px solid var(--lamplight-edge); border-radius: 12px; background: var(--lamplight-raised); color: inherit; }
.what-if pre { white-space: pre-wrap; }
`;

export interface TrackHandlers {
  draw(request: object): Promise<string>;
  redraw(): void;
  press(press: Press): void;
  /** Of the presses that pile up during a drag, only the latest counts. */
  drag(press: Press): void;
}

export interface DrawnStrip {
  list: DisplayList;
  position: number;
  result: string;
}

/** A picture with an input over it. The arrow keys go by stops or cells, which a thousandth of the range would not leave. */
class DrawnRange {
  readonly input = html("input", { type: "range", min: "0", max: String(TRACK_END) });
  readonly element: HTMLElement;
  readonly drawing: Drawing;

  constructor(className: string, resized: () => void, step: (isForward: boolean) => void) {
    this.element = html("div", { className });
    this.drawing = new Drawing(this.element, "none", { resized });
    this.element.append(this.input);
    this.input.onkeydown = (event) => {
      const isForward = { ArrowRight: true, ArrowUp: true, ArrowLeft: false, ArrowDown: false }[event.key];
      if (isForward === undefined) return;
      event.preventDefault();
      step(isForward);
    };
  }
}

export class Track {
  readonly #range: DrawnRange;
  readonly #handlers: TrackHandlers;

  constructor(handlers: TrackHandlers, lang: string) {
    this.#handlers = handlers;
    this.#range = new DrawnRange("track", () => handlers.redraw(), (isForward) => handlers.press(isForward ? "next" : "back"));
    const { input } = this.#range;
    input.ariaLabel = say(lang, "position");
    input.setAttribute("part", "scrubber");
    input.oninput = () => handlers.drag({ seek: input.valueAsNumber });
  }

  get element(): HTMLElement {
    return this.#range.element;
  }

  async show({ position }: TourView, spoken: string): Promise<void> {
    const { input, drawing } = this.#range;
    input.valueAsNumber = position;
    input.ariaValueText = spoken;
    await drawing.show(undefined, async ({ width }) => JSON.parse(await this.#handlers.draw({ picture: "track", width })) as DisplayList);
  }

  close(): void {
    this.#range.drawing.close();
  }
}

export class Strip {
  readonly element: HTMLElement;
  readonly #range: DrawnRange;
  readonly #handlers: TrackHandlers;
  #width = 0;

  constructor(handlers: TrackHandlers, { question, assumptions, actions }: StripView, lang: string) {
    this.#handlers = handlers;
    this.#range = new DrawnRange("strip", () => handlers.redraw(), (forward) => handlers.press({ move_marker: { forward } }));
    const { input } = this.#range;
    input.ariaLabel = question;
    input.setAttribute("part", "what-if");
    input.oninput = () => handlers.drag({ drag_marker: { position: input.valueAsNumber, width: this.#width } });
    const paragraphs = assumptions.map((sentence) => html("p", {}, sentence));
    const note = html("div", { popover: "auto", tabIndex: 0, role: "note" }, ...paragraphs, html("pre", { lang: "en" }, actions.join("\n")));
    const opener = html("button", { type: "button", popoverTargetElement: note }, say(lang, "assumptions"));
    this.element = html("div", { className: "what-if" }, html("p", { ariaHidden: "true" }, question), opener, note, this.#range.element);
  }

  async show({ is_relevant: isRelevant }: StripView): Promise<void> {
    const { input, drawing } = this.#range;
    this.element.classList.toggle("is-relevant", isRelevant);
    if (!isRelevant) return;
    await drawing.show(undefined, async ({ width }) => {
      const { list, position, result } = JSON.parse(await this.#handlers.draw({ picture: "strip", width })) as DrawnStrip;
      this.#width = list.width;
      Object.assign(input, { valueAsNumber: position, ariaValueText: result });
      return list;
    });
  }

  close(): void {
    this.#range.drawing.close();
  }
}
