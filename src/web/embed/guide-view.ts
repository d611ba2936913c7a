// The caption and the controls of a guided figure.

import { html } from "./dom.ts";
import { iconButton } from "./icon-button.ts";
import { type Button, TRACK_END, type TourView } from "./tour-place.ts";
import { Strip, TRACK_STYLE, Track, type TrackHandlers } from "./tour-track.ts";
import { say } from "./words.js";

const THUMB = "appearance: none; box-sizing: border-box; inline-size: 16px; block-size: 16px; border: 3px solid var(--lamplight-accent); border-radius: 50%; background: var(--lamplight-raised);";

// In fog, whatever shows or leads to the whole cluster is hidden.
// All captions lie in one grid cell, so the longest one sets the height. The minimum heights are those of a figure that is loading.
export const GUIDE_STYLE = `${TRACK_STYLE}
figure .sentence.guided { block-size: auto; min-block-size: 3.1em; }
figure .sentence.guided.on-slide { min-block-size: 2.9em; }
.captions { display: grid; font-size: 1.07em; overflow-wrap: anywhere; }
.captions code { font: 0.9em ui-monospace, monospace; }
.captions > * { grid-area: 1 / 1; }
.captions > [data-text]::before { content: attr(data-text); visibility: hidden; }
.captions .is-ahead { color: var(--lamplight-muted); }
.next { min-inline-size: 5.5em; font-weight: 600; }
.next[aria-disabled="false"] { border-color: var(--lamplight-accent); background: var(--lamplight-accent); color: var(--lamplight-raised); }
.previous ~ button.play { border-color: var(--lamplight-edge); }
.previous ~ .open { border-color: transparent; background: none; color: var(--lamplight-muted); font-size: 0.875em; text-decoration: underline; }
.stops { display: grid; flex: 1 1 4rem; align-items: center; margin-inline: 0.5rem; direction: ltr; }
.stops > * { grid-area: 1 / 1; }
.stops input { appearance: none; min-inline-size: 44px; inline-size: 100%; margin: 0; background: none; cursor: pointer; z-index: 0; touch-action: pan-y; }
.stops input::-webkit-slider-thumb { ${THUMB} }
.stops input::-moz-range-thumb { ${THUMB} }
.dots { display: flex; justify-content: space-between; contain: inline-size; margin-inline: 4px; background: linear-gradient(to right, var(--lamplight-accent) var(--_played), var(--lamplight-edge) 0) center / calc(100% - 8px) 2px no-repeat; }
.dots > * { flex: 0 1 8px; box-sizing: border-box; block-size: 8px; border: 1px solid var(--lamplight-muted); border-radius: 50%; background: var(--lamplight-paper); }
.dots > .is-passed { border-color: var(--lamplight-accent); background: var(--lamplight-accent); }
.where.count { min-inline-size: 3.6em; text-align: center; white-space: nowrap; direction: ltr; }
.track ~ .why { margin-inline-start: auto; }
.is-fogged > :is([part="faults"], .more), .is-fogged .open { visibility: hidden; }
.bar > .return { border-color: var(--lamplight-accent); }
.detour { display: flex; gap: 0.6rem; align-items: center; justify-content: space-between; }
.detour button { flex: none; border-color: var(--lamplight-accent); }
@container (inline-size >= calc(-2px + 30rem)) {
  .bar > .track.replaces-dots { order: 0; flex: 1 1 4rem; margin-block: -0.9rem -0.6rem; }
  .replaces-dots ~ .open { padding: 0; font-size: 0; text-decoration: none; }
  .replaces-dots ~ .open::after { content: "↗" / ""; font-size: 1.1rem; }
}
@container (inline-size < calc(-2px + 30rem)) {
  figure .sentence.guided { min-block-size: 4.65em; }
  .previous, .previous ~ button { min-inline-size: 44px; min-block-size: 44px; }
  .next { min-inline-size: 4em; }
  .stops { flex-basis: 2rem; margin-inline: 0.1rem; }
  .stops ~ .count { display: none; }
  .bar:has(> .stops) { column-gap: 0.25rem; }
  :is(.stops, .replaces-dots) ~ .why { padding: 0; font-size: 0; }
  :is(.stops, .replaces-dots) ~ .why::after { content: "?" / ""; font-size: 1.1rem; }
  .next:has(~ .track) { flex: 1 1 0; min-inline-size: 4em; }
  .track ~ .open { flex-basis: 100%; min-block-size: max(1.75rem, var(--_touch)); }
  .bar > .replaces-dots { flex: 1 1 calc(100% - 90px - 0.8rem * 1); }
  .replaces-dots ~ :is(.why, .open) { order: -2; }
  :is(.stops, .replaces-dots) ~ .open { flex: none; min-inline-size: 44px; min-block-size: 44px; padding: 0; font-size: 0; text-decoration: none; }
  :is(.stops, .replaces-dots) ~ .open::after { content: "↗" / ""; font-size: 1.1rem; }
}
@media print { .detour button { display: none; } }
`;

export type GuideHandlers = TrackHandlers;

export function returnButton(label: string, onclick: () => void): HTMLButtonElement {
  const button = html("button", { type: "button", className: "return", onclick }, label);
  button.setAttribute("part", "button return");
  return button;
}

/** One evenly spaced dot for each stop, because stops may share a step or lie thousands of steps apart. */
class Dots {
  readonly element: HTMLElement;
  readonly #dots: HTMLElement;
  readonly #scrubber: HTMLInputElement;

  constructor(stops: number, handlers: GuideHandlers, lang: string) {
    this.#dots = html("span", { className: "dots" }, ...Array.from({ length: stops }, () => html("span")));
    this.#scrubber = html("input", { type: "range", min: "1", max: String(stops), ariaLabel: say(lang, "position") });
    this.#scrubber.setAttribute("part", "scrubber");
    this.#scrubber.oninput = () => handlers.drag({ stop: this.#scrubber.valueAsNumber - 1 });
    this.element = html("span", { className: "stops" }, this.#dots, this.#scrubber);
  }

  show({ stop, position }: TourView, count: string): void {
    this.#scrubber.valueAsNumber = stop + 1;
    this.#scrubber.setAttribute("aria-valuetext", count);
    this.#dots.style.setProperty("--_played", `${String((100 * position) / TRACK_END)}%`);
    for (const [at, dot] of [...this.#dots.children].entries()) dot.classList.toggle("is-passed", at < stop);
  }
}

export class GuideView {
  readonly #lang: string;
  readonly #text = html("span", { dir: "auto" });
  readonly #count = html("span", { className: "where count" });
  readonly #previous: HTMLButtonElement;
  readonly #next: HTMLButtonElement;
  /** Leads to the tour or to the reader's run. It is in the bar, so that the strip stays under the pointer. */
  readonly #swap: HTMLButtonElement;
  #swapped: Button | null = null;
  readonly #track: Track;
  /** They take the track's place while a figure without chapters is on its script. */
  readonly #dots: Dots;
  #position: Track | Dots;
  readonly #strip: Strip | undefined;
  readonly caption: HTMLElement;

  constructor(view: TourView, captions: string[], handlers: GuideHandlers, lang: string) {
    this.#lang = lang;
    const spacers = captions.map((text) => {
      const spacer = html("span");
      spacer.dataset.text = text;
      return spacer;
    });
    this.caption = html("span", { className: "captions" }, ...spacers, this.#text);
    this.#previous = iconButton("previous", lang, () => handlers.press("back"));
    this.#next = html("button", { type: "button", className: "next", onclick: () => handlers.press("next") });
    this.#next.setAttribute("part", "button next");
    // keys.ts finds the buttons by these.
    this.#previous.setAttribute("aria-keyshortcuts", "ArrowLeft");
    this.#next.setAttribute("aria-keyshortcuts", "ArrowRight");
    this.#swap = returnButton("", () => {
      this.#next.focus({ preventScroll: true });
      if (this.#swapped?.press) handlers.press(this.#swapped.press);
    });
    this.#track = new Track(handlers, lang);
    this.#dots = new Dots(view.stops, handlers, lang);
    this.#position = view.has_track ? this.#track : this.#dots;
    this.#track.element.classList.toggle("replaces-dots", !view.script_has_track);
    this.#strip = view.strip ? new Strip(handlers, view.strip, lang) : undefined;
  }

  /** The content of the bar, with three of the figure's other controls. */
  controls(play: HTMLElement, why: HTMLElement, open: HTMLElement): HTMLElement[] {
    return [this.#previous, play, this.#next, this.#position.element, ...(this.#strip ? [this.#strip.element] : []), this.#count, why, open];
  }

  async show(view: TourView, caption: (Node | string)[], isAhead: boolean, spoken: string): Promise<void> {
    const { stop, stops, back, next, swap, strip } = view;
    const text = html("span", {}, ...caption);
    // A screen reader would repeat a text that is written again.
    if (this.#text.textContent !== text.textContent) this.#text.replaceChildren(...text.childNodes);
    this.#text.classList.toggle("is-ahead", isAhead);
    this.#previous.setAttribute("aria-disabled", String(!back.press));
    this.#next.setAttribute("aria-disabled", String(!next.press));
    if (this.#next.textContent !== next.label) this.#next.textContent = next.label;
    this.#count.textContent = [stop + 1, stops].join(" / ");
    this.#swapped = swap;
    if (swap && this.#swap.textContent !== swap.label) this.#swap.textContent = swap.label;
    if (swap) this.#count.replaceWith(this.#swap);
    else this.#swap.replaceWith(this.#count);
    const position = view.has_track ? this.#track : this.#dots;
    if (position !== this.#position) this.#position.element.replaceWith(position.element);
    this.#position = position;
    await position.show(view, view.has_track ? spoken : say(this.#lang, "stop_of", stop + 1, stops));
    if (strip) await this.#strip?.show(strip);
  }

  close(): void {
    this.#track.close();
    this.#strip?.close();
  }
}
