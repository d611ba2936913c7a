// What a script adds to its figure: the author's stops, and the way back for a reader who has changed the run. The engine
// decides where each control leads, as it does in the workbench.

import { nameOf } from "./actions.js";
import { html } from "./dom.ts";
import { DeckFragments } from "./guide-deck.ts";
import { type GuideHandlers, GuideView, returnButton } from "./guide-view.ts";
import type { Address } from "./lamplight.d.ts";
import { scriptProtocol } from "./script-source.ts";
import type { TourAction, TourPlace, TourView } from "./tour-place.ts";
import { say } from "./words.js";

interface GuidedFigure {
  isPlaying(): boolean;
  /** False if the figure is out of view, or the reader prefers reduced motion. */
  showsMotion(): boolean;
  /** Sends an action to the engine, without drawing. */
  exchange(action: TourAction, reach: TourPlace["reach"]): Promise<TourPlace | null>;
  /** Runs `act` after the earlier commands, draws its result, and plays or pauses as that says. */
  perform(act: () => Promise<TourPlace | undefined>): Promise<unknown>;
  /** Pauses, and runs a command after the earlier ones. */
  enqueue(command: () => Promise<void>): Promise<number>;
  /** Shows a step as a still: by default, the one at the cursor. */
  moveTo(step?: number): Promise<void>;
  /** Opens the author's run again, without drawing it. */
  reopen(): Promise<void>;
  draw(request: object): Promise<string>;
  redraw(): void;
  tell(event: string, detail: object): void;
}

/** `Guide` in src/scenario/script/guide.rs. */
interface Script {
  stops: { step: number }[];
  names: { address: Address; name: string }[];
}

export class Guide {
  readonly #host: HTMLElement;
  readonly #sentence: HTMLElement;
  readonly #figure: GuidedFigure;
  #script: Script | undefined;
  #place: TourPlace | undefined;
  #captions: string[] = [];
  #view: GuideView | undefined;
  #deck: DeckFragments | undefined;
  readonly #detour = html("div", { className: "notices detour" });
  /** Where the reader first intervened. */
  #leftAt: { step: number; view: TourView | undefined } | undefined;
  /** The stop of the last `stop` event, while the figure stays there. */
  #told: number | undefined;
  #reach: TourPlace["reach"] = "end";
  /** How many actions wait for their turn, and the latest of those that come from a drag. */
  #pending = 0;
  #dragged: TourAction | undefined;
  #onPause: (() => void)[] = [];

  constructor(host: HTMLElement, sentence: HTMLElement, figure: GuidedFigure) {
    this.#host = host;
    this.#sentence = sentence;
    this.#figure = figure;
    this.#detour.setAttribute("part", "notices");
  }

  get isScript(): boolean {
    return this.#script !== undefined;
  }

  /** Undefined without stops, and while the reader has left the story. */
  get view(): TourView | undefined {
    return this.#place?.view;
  }

  /** The step of the last stop in the run that is shown. A fork of the strip has none. */
  get lastStep(): number | undefined {
    return this.view?.fork ? undefined : this.#place?.last_step;
  }

  /** The author's names, by address. */
  get names(): [string, string][] {
    return this.#script?.names.map(({ address, name }) => [nameOf(address), name]) ?? [];
  }

  /** Reads the run that was just opened from `file`, and returns the step of its first stop. */
  async read(file = ""): Promise<number | undefined> {
    this.#script = scriptProtocol(file) ? (JSON.parse(await this.#figure.draw({ picture: "guide" })) as Script) : undefined;
    this.#leftAt = this.#place = this.#told = undefined;
    this.paused();
    return this.#script?.stops.at(0)?.step;
  }

  /** Takes up the stops up to the step of the `end` attribute. */
  async endAt(end: number | undefined): Promise<void> {
    if (this.#leftAt) return;
    if (this.#script?.stops.length) await this.#send({ open: { end } });
    // While the same script opens again, the deck's keys must not leave the slide.
    if (this.#deck?.count === 2 * (this.view?.stops ?? 0) - 2) return;
    this.#deck?.close();
    this.#deck = undefined;
  }

  /** Plays to the next stop, or skips the rest of the way if it is playing there. Resolves when playback pauses. */
  async next(): Promise<void> {
    await this.act("next");
    if (this.#figure.isPlaying()) await new Promise<void>((resolve) => this.#onPause.push(resolve));
  }

  /** Every one of several quick presses counts. Resolves to whether the action was possible. */
  async act(action: TourAction | (() => TourAction)): Promise<boolean> {
    let isDone = false;
    this.#pending += 1;
    await this.#figure.perform(async () => {
      const wanted = typeof action === "function" ? action() : action;
      try {
        const place = this.#place && (await this.#send(wanted));
        isDone = place?.is_done ?? false;
        return place;
      } finally {
        this.#pending -= 1;
      }
    });
    return isDone;
  }

  /** Lets the time pass that the figure has played. */
  tick(): Promise<TourPlace | undefined> {
    return this.#send("tick");
  }

  /** Finds the stop of the step that is about to be drawn, after something else has moved the cursor. */
  async follow(): Promise<void> {
    if (this.#place) await this.#send("follow");
  }

  /** Makes playback go on through all stops. */
  playThrough(): void {
    this.#reach = "end";
  }

  /** An intervention discards the rest of the script, so its captions no longer hold. Returns whether this is the first. */
  leave(step: number): boolean {
    if (!this.#script || this.#leftAt) return false;
    this.#leftAt = { step, view: this.view };
    this.#place = undefined;
    this.paused();
    return true;
  }

  /** Shows the caption or the way back, and returns the controls that replace the ordinary ones. */
  build(lang: string, { play, open }: Record<string, HTMLElement>): HTMLElement[] | undefined {
    this.#view?.close();
    this.#view = this.view && new GuideView(this.view, this.#captions, this.#handlers(), lang);
    this.#sentence.classList.toggle("guided", Boolean(this.#view));
    this.#sentence.classList.toggle("on-slide", Boolean(this.#slide()));
    if (this.#leftAt) {
      this.#detour.lang = lang;
      this.#detour.replaceChildren(html("span", { role: "alert" }, say(lang, "left")), returnButton(lang, () => void this.#return()));
      this.#sentence.before(this.#detour);
    } else this.#detour.remove();
    return this.#view?.controls(play, open);
  }

  /** Brings the caption, the controls and the deck up to date. `narration` is shown where the author has no sentence. */
  async show(narration: (Node | string)[]): Promise<void> {
    if (!this.#view || !this.view) return;
    // A refused fault shows its reason in place of the caption, until now.
    if (!this.#view.caption.parentNode) this.#sentence.replaceChildren(this.#view.caption);
    this.#writeDeck();
    await this.#view.show(this.view, narration);
  }

  paused(): void {
    for (const resolve of this.#onPause.splice(0)) resolve();
  }

  /** Emits `stop` if what was just drawn is an arrival. */
  drawn(step: number): void {
    const { view } = this;
    const before = this.#told;
    this.#told = view && !view.is_ahead && step <= (this.lastStep ?? -1) ? view.stop : undefined;
    if (!view) return;
    this.#joinDeck(view.stops);
    if (this.#told !== undefined && this.#told !== before) this.#figure.tell("stop", { index: view.stop, count: view.stops });
  }

  /** Opens the author's run again at the place that the reader has left, but does not draw it. */
  async reopenAtStop(keepsFork = true): Promise<void> {
    const view = this.#leftAt?.view ?? this.view;
    await this.#figure.reopen();
    const cell = keepsFork ? (view?.strip?.marker ?? null) : null;
    if (view && this.#place) await this.#send(cell === null ? { stop: view.stop } : { what_if: { cell, plays: false } });
  }

  close(): void {
    this.#script = this.#place = undefined;
    this.paused();
    this.#view?.close();
    this.#deck?.close();
    this.#detour.remove();
    this.#sentence.classList.remove("guided");
  }

  async #send(action: TourAction): Promise<TourPlace | undefined> {
    this.#place = (await this.#figure.exchange(action, this.#figure.isPlaying() ? this.#reach : "paused")) ?? undefined;
    this.#captions = this.#place?.captions ?? this.#captions;
    if (this.#place && this.#place.reach !== "paused" && action !== "tick" && action !== "follow") this.#reach = this.#place.reach;
    return this.#place;
  }

  /** A drag gives many actions, of which only the latest is performed. */
  #drag(action: TourAction): void {
    const isWaiting = this.#dragged !== undefined;
    this.#dragged = action;
    if (isWaiting) return;
    void this.act(() => {
      const latest = this.#dragged ?? action;
      this.#dragged = undefined;
      return latest;
    });
  }

  #handlers(): GuideHandlers {
    return {
      draw: (request) => this.#figure.draw(request),
      redraw: () => this.#figure.redraw(),
      step: (isForward) => void this.act(isForward ? "next" : "previous"),
      jumpTo: (stop) => this.#drag({ stop }),
      seek: (seek) => this.#drag({ seek }),
      whatIf: (cell) => this.#drag({ what_if: { cell, plays: this.#figure.showsMotion() } }),
    };
  }

  async #return(): Promise<void> {
    const restore = async () => {
      if (!this.#leftAt) return;
      const { step, view } = this.#leftAt;
      await this.reopenAtStop(false);
      // A step of the strip's fork is not one of the story.
      await this.#figure.moveTo(view?.fork ? undefined : step);
    };
    await this.#figure.enqueue(restore).catch((error: unknown) => {
      if (this.#script && error instanceof Error) this.#sentence.replaceChildren(error.message);
    });
  }

  #slide(): Element | null {
    return this.#host.closest(".reveal .slides section");
  }

  /** Each later stop is two fragments, the way there and the arrival, so that a second press skips ahead as it does on Next. */
  #joinDeck(stops: number): void {
    const slide = this.#slide();
    if (this.#deck || !slide) return;
    this.#deck = new DeckFragments(this.#host, slide, 2 * stops - 2, (from, to) => {
      void (this.view ? this.act(to === from + 1 ? "next" : { stop: Math.floor(to / 2) }) : this.#return());
    });
    this.#writeDeck();
  }

  /** While an action waits, the deck is ahead of the figure. */
  #writeDeck(): void {
    if (this.view && !this.#pending) this.#deck?.write(Math.max(0, 2 * this.view.stop - Number(this.view.is_ahead)));
  }
}
