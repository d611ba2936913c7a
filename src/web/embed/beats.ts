// A figure's clock while it plays in beats. The engine plans them; `src/view/wire/playback.rs` is the other end.

import type { Place } from "./tour-place.ts";

/** The most real time that one frame accounts for, in ms, so that a tab that has slept does not race ahead. */
const FRAME_MS_MAX = 100;

/** How far the clock runs past a shot while the next one is on its way. `src/view/scene/playback/mod.rs` has the same limit. */
const LAG_US = 100_000;

interface Shot {
  beat: number;
  is_fast_forward: boolean;
  /** Whether its caption says that the run only repeats itself. */
  repeats: boolean;
  has_unrecorded_loss: boolean;
  caption: { action: string; outcome: string };
  from: { screen_us: number };
  to: { screen_us: number };
}

interface Steps {
  from: number;
  to: number;
}

export interface Manner {
  goal?: { end: Steps } | { paragraph: Steps } | { stop: Steps };
  is_still?: boolean;
  shows_every_step?: boolean;
  omits_streams?: boolean;
}

/** A symbol keeps the method out of the public API of `Cluster`. */
export const ADVANCE = Symbol.for("lamplight.advance");

export type Reply = Place & { shot: Shot | null };

export interface Engine {
  [ADVANCE](request: object): Promise<Reply>;
}

export class Beats {
  /** Undefined while the figure shows one step as a still picture. */
  shot: Shot | undefined;
  screenUs = 0;
  /** Whether the shot is the first of its beat to say that the run only repeats itself. */
  startsToRepeat = false;
  #frameMs: number | undefined;
  /** The screen time that has passed without a shot since the last request. */
  #heldUs = 0;

  /** Whether the engine has something new to show. */
  get isDue(): boolean {
    return !this.shot || this.screenUs >= this.shot.to.screen_us;
  }

  /** Whether the shot is a fast-forward that has nothing to say. */
  get skips(): boolean {
    return Boolean(this.shot?.is_fast_forward && !this.shot.repeats);
  }

  /** Moves the clock to an animation frame. */
  tick(nowMs: number, speed: number): void {
    const elapsedUs = 1_000 * speed * Math.min(FRAME_MS_MAX, nowMs - (this.#frameMs ?? nowMs));
    this.#frameMs = nowMs;
    if (this.shot) this.screenUs = Math.min(this.screenUs + elapsedUs, this.shot.is_fast_forward ? Infinity : this.shot.to.screen_us + LAG_US);
    else this.#heldUs += elapsedUs;
  }

  /** Sends a request with the time that has passed, and takes over the shot of the reply. */
  async exchange(engine: Engine, request: object): Promise<Place> {
    const before = this.shot;
    const askedUs = this.screenUs;
    const elapsedUs = Math.max(0, Math.ceil(before ? askedUs - before.from.screen_us : this.#heldUs));
    this.#heldUs = 0;
    const reply = await engine[ADVANCE]({ ...request, is_fresh: !before, elapsed_us: elapsedUs });
    this.shot = reply.shot ?? undefined;
    // A reply to a mere question has the same shot, whose clock must not be set back.
    if (this.shot && this.shot.from.screen_us !== before?.from.screen_us) this.screenUs += this.shot.from.screen_us - askedUs;
    this.startsToRepeat = Boolean(this.shot?.repeats) && !(before?.repeats && before.beat === this.shot?.beat);
    return reply;
  }

  /** Call this when anything else has moved the cursor or changed the run. */
  leave(): void {
    this.shot = undefined;
  }
}
