// What a script adds to its figure: the author's stops and names, and the way back for a reader who has changed the run.

import { nameOf } from "./actions.js";
import { html } from "./dom.ts";
import { DeckFragments } from "./guide-deck.ts";
import { GuidePlayer, type Stop, type Transport } from "./guide-player.ts";
import { GuideView } from "./guide-view.ts";
import type { Address } from "./lamplight.d.ts";
import { scriptProtocol } from "./script-source.ts";
import { say } from "./words.js";

interface GuidedFigure extends Transport {
  /** Opens the author's run again, without drawing it. */
  reopen(): Promise<void>;
  tell(event: string, detail: object): void;
}

/** `Guide` in src/scenario/script/guide.rs. */
interface Script {
  stops: Stop[];
  names: { address: Address; name: string }[];
}

export class Guide {
  /** Undefined without stops, and while the reader has left the story. */
  player: GuidePlayer | undefined;
  readonly #host: HTMLElement;
  readonly #sentence: HTMLElement;
  readonly #figure: GuidedFigure;
  #script: Script | undefined;
  #view: GuideView | undefined;
  #deck: DeckFragments | undefined;
  readonly #detour = html("div", { className: "notices detour" });
  /** Where the reader first intervened. */
  #leftAt: { step: number; index: number } | undefined;
  /** The stop of the last `stop` event, while the figure stays there. */
  #told: Stop | undefined;

  constructor(host: HTMLElement, sentence: HTMLElement, figure: GuidedFigure) {
    this.#host = host;
    this.#sentence = sentence;
    this.#figure = figure;
    this.#detour.setAttribute("part", "notices");
  }

  get isScript(): boolean {
    return this.#script !== undefined;
  }

  /** The author's names, by address. */
  get names(): [string, string][] {
    return this.#script?.names.map(({ address, name }) => [nameOf(address), name]) ?? [];
  }

  /** Reads the run that was just opened from `file`, and returns the step of its first stop. */
  async read(cluster: { draw(request: object): Promise<string> }, file = ""): Promise<number | undefined> {
    // A user's engine that was built with 0.2.0 runs scripts, but refuses this request.
    const ask = () => cluster.draw({ picture: "guide" }).then((json) => JSON.parse(json) as Script, () => ({ stops: [], names: [] }));
    this.#script = scriptProtocol(file) ? await ask() : undefined;
    this.#leftAt = undefined;
    this.#setStops([]);
    return this.#script?.stops.at(0)?.step;
  }

  /** Plays the stops up to the step of the `end` attribute, and returns the step at which the figure ends. */
  endAt(end: number | undefined): number | undefined {
    if (this.#leftAt) return end;
    const stops = this.#script?.stops.filter(({ step }) => step <= (end ?? Infinity)) ?? [];
    this.#setStops(stops);
    return end ?? stops.at(-1)?.step;
  }

  /** An intervention discards the rest of the script, so its captions no longer hold. Returns whether this is the first. */
  leave(step: number): boolean {
    if (!this.#script || this.#leftAt) return false;
    this.#leftAt = { step, index: this.player?.index ?? 0 };
    this.player?.paused();
    this.player = undefined;
    return true;
  }

  /** Shows the caption or the way back, and returns the controls that replace the ordinary ones. */
  build(lang: string, { play, open }: Record<string, HTMLElement>): HTMLElement[] | undefined {
    this.#view = this.player && new GuideView(this.player, lang);
    this.#sentence.classList.toggle("guided", Boolean(this.#view));
    this.#sentence.classList.toggle("on-slide", Boolean(this.#slide()));
    if (this.#leftAt) {
      const back = html("button", { type: "button", onclick: () => void this.#return() }, say(lang, "return"));
      back.setAttribute("part", "button return");
      this.#detour.lang = lang;
      this.#detour.replaceChildren(html("span", { role: "alert" }, say(lang, "left")), back);
      this.#sentence.before(this.#detour);
    } else this.#detour.remove();
    return this.#view?.controls(play, open);
  }

  /** Brings the caption, the controls and the deck up to date. */
  write(step: number): void {
    if (!this.#figure.isPlaying()) this.player?.paused();
    this.#view?.write(step);
    // A refused fault shows its reason in place of the caption, until now.
    if (this.#view && !this.#view.caption.parentNode) this.#sentence.replaceChildren(this.#view.caption);
    this.#writeDeck();
  }

  /** Emits `stop` if the step that was just drawn is an arrival. */
  drawn(step: number): void {
    const { player } = this;
    const before = this.#told;
    this.#told = player && !player.isAhead && player.stop.step === step ? player.stop : undefined;
    if (!player) return;
    this.#joinDeck(player.stops.length);
    if (this.#told && this.#told !== before) this.#figure.tell("stop", { index: player.index, count: player.stops.length });
  }

  /** Opens the author's run again, with the caption that the reader left selected, but does not draw it. */
  async reopenAtStop(): Promise<void> {
    const index = this.#leftAt?.index ?? this.player?.index ?? 0;
    await this.#figure.reopen();
    if (this.player?.stops[index]) this.player.index = index;
  }

  close(): void {
    this.#script = undefined;
    this.#setStops([]);
    this.#detour.remove();
    this.#sentence.classList.remove("guided");
  }

  #setStops(stops: Stop[]): void {
    this.player?.paused();
    this.player = stops.length ? new GuidePlayer(stops, this.#figure) : undefined;
    // While the same script opens again, the deck's keys must not leave the slide.
    if (this.#deck?.count === 2 * ((this.player ?? this.#script)?.stops.length ?? 0) - 2) return;
    this.#deck?.close();
    this.#deck = undefined;
  }

  async #return(): Promise<void> {
    const restore = async () => {
      if (!this.#leftAt) return;
      const { step } = this.#leftAt;
      await this.reopenAtStop();
      await this.#figure.moveTo(step);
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
      const { player } = this;
      if (!player) return void this.#return();
      void (to === from + 1 ? player.next() : player.jumpTo(Math.floor(to / 2)));
      this.#writeDeck();
    });
    this.#writeDeck();
  }

  #writeDeck(): void {
    if (this.player) this.#deck?.write(Math.max(0, 2 * this.player.index - Number(this.player.isAhead)));
  }
}
