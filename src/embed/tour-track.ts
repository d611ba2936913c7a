// A tour's track and its what-if strip. The engine draws both, and an invisible range input lies over each.

import type { DisplayList } from "./display-list.ts";
import { html } from "./dom.ts";
import { Drawing } from "./drawing.ts";
import { type StripView, TRACK_END, type TourView } from "./tour-place.ts";
import { say } from "./words.js";

const THUMB = "appearance: none; inline-size: 24px; block-size: 44px; border: 0; opacity: 0;";

// The strip keeps its room until the tour reaches it, so that the figure's height never changes.
export const TRACK_STYLE = `
.track, .strip { position: relative; contain: size; direction: ltr; }
.track { order: -2; flex-basis: 100%; block-size: 3.75rem; margin-block: -1.4rem 0; }
.strip { block-size: 2.75rem; }
:is(.track, .strip) input { appearance: none; position: absolute; inset: 0; inline-size: 100%; block-size: 100%; margin: 0; background: none; cursor: pointer; touch-action: pan-y; }
.track input { inset-block-start: auto; block-size: 2.75rem; }
:is(.track, .strip) input::-webkit-slider-thumb { ${THUMB} }
:is(.track, .strip) input::-moz-range-thumb { ${THUMB} }
.track svg { pointer-events: none; }
.what-if { order: -1; flex-basis: 100%; display: grid; grid-template-columns: minmax(0, 1fr) auto; align-items: center; }
.what-if:not(.is-relevant) { visibility: hidden; }
.what-if > p { margin: 0; font-size: 0.93em; font-weight: 600; }
.what-if > .strip { grid-column: 1 / -1; }
.what-if > button { min-block-size: 1.5rem; border: 0; background: none; color: var(--lamplight-muted); font-size: 0.875em; text-decoration: underline; }
.what-if [popover] { max-inline-size: min(30rem, 100vw - 3rem); padding: 0.25rem 1rem; border: 1px solid var(--lamplight-edge); border-radius: 12px; background: var(--lamplight-raised); color: inherit; }
.what-if pre { white-space: pre-wrap; }
`;

export interface TrackHandlers {
  draw(request: object): Promise<string>;
  redraw(): void;
  /** Goes to the next stop, or to the previous one. */
  step(isForward: boolean): void;
  seek(position: number): void;
  whatIf(cell: number): void;
}

interface DrawnStrip {
  list: DisplayList;
  edges: number[];
  marker_x: number;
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
    this.#range = new DrawnRange("track", () => handlers.redraw(), (isForward) => handlers.step(isForward));
    const { input } = this.#range;
    input.ariaLabel = say(lang, "position");
    input.setAttribute("part", "scrubber");
    input.oninput = () => handlers.seek(input.valueAsNumber);
  }

  get element(): HTMLElement {
    return this.#range.element;
  }

  async show({ position, chapters }: TourView, count: string): Promise<void> {
    const { input, drawing } = this.#range;
    input.valueAsNumber = position;
    input.ariaValueText = `${chapters.findLast(([, start]) => start <= position)?.[0] ?? ""} ${count}`;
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
  #marker: number | null = null;
  #drawn: DrawnStrip | undefined;

  constructor(handlers: TrackHandlers, { question, assumptions, actions, cells }: StripView, lang: string) {
    this.#handlers = handlers;
    const mark = (cell: number) => {
      const nearest = Math.max(0, Math.min(cell, cells.length - 1));
      if (nearest !== this.#marker) handlers.whatIf((this.#marker = nearest));
    };
    this.#range = new DrawnRange("strip", () => handlers.redraw(), (isForward) => mark((this.#marker ?? -1) + (isForward ? 1 : -1)));
    const { input } = this.#range;
    input.ariaLabel = question;
    input.setAttribute("part", "what-if");
    input.oninput = () => {
      const x = ((this.#drawn?.list.width ?? 0) * input.valueAsNumber) / TRACK_END;
      mark((this.#drawn?.edges.filter((edge) => edge <= x).length ?? 0) - 1);
    };
    const paragraphs = assumptions.map((sentence) => html("p", {}, sentence));
    const note = html("div", { popover: "auto", tabIndex: 0, role: "note" }, ...paragraphs, html("pre", { lang: "en" }, actions.join("\n")));
    const opener = html("button", { type: "button", popoverTargetElement: note }, say(lang, "assumptions"));
    this.element = html("div", { className: "what-if" }, html("p", { ariaHidden: "true" }, question), opener, note, this.#range.element);
  }

  async show({ marker, is_relevant: isRelevant }: StripView): Promise<void> {
    const { input, drawing } = this.#range;
    this.#marker = marker;
    this.element.classList.toggle("is-relevant", isRelevant);
    if (!isRelevant) return;
    await drawing.show(undefined, async ({ width }) => {
      this.#drawn = JSON.parse(await this.#handlers.draw({ picture: "strip", width })) as DrawnStrip;
      input.valueAsNumber = (TRACK_END * this.#drawn.marker_x) / width;
      input.ariaValueText = this.#drawn.result;
      return this.#drawn.list;
    });
  }

  close(): void {
    this.#range.drawing.close();
  }
}
