// Plays a run from stop to stop. `src/scene/animation.rs` gives an animated image the same timing.

import type { Manner } from "./beats.ts";
import type { Address } from "./lamplight.d.ts";

/** How long a stop stays at least, and how much longer the last one does. */
const STOP_US = 2_000_000;
const WORD_US = 300_000;

/** A `say` line. */
export interface Stop {
  step: number;
  text: string;
  highlighted: Address[];
  parts: object | null;
}

/** What the player needs of its figure. */
export interface Transport {
  isPlaying(): boolean;
  /** False if the figure is out of view, or the reader prefers reduced motion. */
  showsMotion(): boolean;
  play(): void;
  pause(): void;
  /** Pauses, runs a command after the earlier ones, and resolves to the step that it leads to. */
  enqueue(command: () => Promise<void>): Promise<number>;
  /** Shows a step as a still. */
  moveTo(step: number): Promise<void>;
  /** Shows the next shot, and returns whether there is one. */
  advance(manner: Manner): Promise<boolean>;
}

/** Mirrors `reading_us` in src/scene/playback/captions.rs: two Chinese characters count as a word. */
function readingUs(text: string): number {
  const latin = text.split(/[ \P{ASCII}]/u).filter((word) => /[a-z\d]/i.test(word));
  const others = text.match(/(?!\p{ASCII})\p{Alphabetic}/gu) ?? [];
  return (latin.length + Math.ceil(others.length / 2)) * WORD_US;
}

/** Commands change `index` at once and the picture follows, so that every one of several quick presses counts. */
export class GuidePlayer {
  readonly stops: Stop[];
  /** The stop whose caption shows. The cursor cannot tell it, because stops may share a step. */
  index = 0;
  /** Whether the picture is still on its way to that stop. */
  isAhead = false;
  readonly #figure: Transport;
  #pausesAtStop = false;
  #pendingJumps = 0;
  /** How much of the caption's reading time has passed on the way to the stop, and at it. */
  #playedUs = 0;
  #heldUs = 0;
  #onPause: (() => void)[] = [];

  constructor(stops: Stop[], figure: Transport) {
    this.stops = stops;
    this.#figure = figure;
  }

  get stop(): Stop {
    return this.stops[this.index];
  }

  get isAtEnd(): boolean {
    return !this.isAhead && this.index === this.stops.length - 1;
  }

  /** The steps that lead to the current stop. */
  get leg(): { from: number; to: number } {
    return { from: this.index ? this.stops[this.index - 1].step : 0, to: this.stop.step };
  }

  /** Plays to the next stop, or skips the rest of the way if it is playing there. Resolves when playback pauses. */
  async next(): Promise<unknown> {
    if (this.isAtEnd || (this.isAhead && this.#figure.isPlaying())) return this.jumpTo(this.index);
    if (!this.isAhead) this.#select(this.index + 1, true);
    if (!this.#isLegAnimated()) return this.jumpTo(this.index);
    const paused = new Promise<void>((resolve) => this.#onPause.push(resolve));
    this.#figure.play();
    this.#pausesAtStop = true;
    return paused;
  }

  /** Plays to the next stop that has another picture, if this step is on the way there. Returns whether it is. */
  playPast(step: number): boolean {
    const index = this.isAhead ? this.index : this.stops.findIndex((stop) => stop.step > this.stop.step);
    if (index < 0 || step >= this.stops[index].step) return false;
    if (!this.isAhead) this.#select(index, true);
    if (!this.#figure.isPlaying()) void this.next();
    return true;
  }

  previous(): Promise<number> {
    return this.jumpTo(Math.max(0, this.index - 1));
  }

  jumpTo(index: number): Promise<number> {
    this.#select(index, false);
    const { step } = this.stop;
    this.#pendingJumps += 1;
    return this.#figure.enqueue(async () => {
      try {
        // Dragging the scrubber queues many jumps, of which only the last is drawn.
        if (this.#pendingJumps === 1) await this.#figure.moveTo(step);
      } finally {
        this.#pendingJumps -= 1;
      }
    });
  }

  /** The Play button. A reader who presses it has read the caption, and expects something to move. */
  resume(): void {
    if (this.isAtEnd) void this.jumpTo(0);
    else if (!this.isAhead) this.#heldUs = Infinity;
    this.#figure.play();
  }

  /** Makes playback go on through all stops. */
  playThrough(): void {
    this.#pausesAtStop = false;
  }

  paused(): void {
    for (const resolve of this.#onPause.splice(0)) resolve();
  }

  tick(elapsedUs: number): void {
    if (this.isAhead) this.#playedUs += elapsedUs;
    else this.#heldUs += elapsedUs;
  }

  /** Shows what is due while the figure plays: the next shot, the stop, or nothing new while its caption is read. */
  async advance(loops: boolean): Promise<void> {
    if (!this.isAhead && this.#isRead()) {
      if (!this.isAtEnd) this.#select(this.index + 1, true);
      else if (loops) {
        this.#select(0, false);
        await this.#figure.moveTo(this.stop.step);
      }
    }
    if (this.isAhead) await (this.#isLegAnimated() ? this.#figure.advance({ goal: { stop: this.leg } }) : this.#figure.moveTo(this.stop.step));
    if (!this.isAhead && (this.#pausesAtStop || (this.isAtEnd && !loops))) this.#figure.pause();
  }

  /** Finds the stop of the step that is about to be drawn, whatever has moved the cursor. */
  follow(step: number, isInBeat: boolean): void {
    if (this.#pendingJumps) return;
    const { from, to } = this.leg;
    const isLeaving = this.isAhead && step === from && (isInBeat || this.#figure.isPlaying());
    if (step !== to && !isLeaving) {
      const index = Math.min(this.stops.filter((stop) => stop.step < step).length, this.stops.length - 1);
      if (index !== this.index) this.#select(index, false);
    }
    // The last beat goes on after the cursor has arrived.
    this.isAhead = step < this.stop.step || (this.isAhead && isInBeat);
  }

  #select(index: number, isAhead: boolean): void {
    this.index = index;
    this.isAhead = isAhead;
    this.#playedUs = this.#heldUs = 0;
  }

  #isLegAnimated(): boolean {
    return this.leg.from < this.leg.to && this.#figure.showsMotion();
  }

  #isRead(): boolean {
    // A reader who watches the messages has read only a part of the caption.
    const unreadUs = Math.max(STOP_US, readingUs(this.stop.text) - this.#playedUs / 2);
    return this.#heldUs >= unreadUs + (this.isAtEnd ? STOP_US : 0);
  }
}
