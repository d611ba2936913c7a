// A figure's clock while it plays in beats. The engine plans them; `src/wire/playback.rs` is the other end.

/** The most real time that one frame accounts for, in ms, so that a tab that has slept does not race ahead. */
const FRAME_MS_MAX = 100;

/** How far the clock runs past a shot while the next one is on its way. `src/scene/playback/mod.rs` has the same limit. */
const LAG_US = 100_000;

interface Shot {
  beat: number;
  is_fast_forward: boolean;
  /** Whether its caption says that the run only repeats itself. An engine of an earlier release does not tell. */
  repeats?: boolean;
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
const ADVANCE = Symbol.for("lamplight.advance");

interface Engine {
  [ADVANCE](request: { manner: Manner; is_fresh: boolean; elapsed_us: number }): Promise<Shot | null>;
}

export class Beats {
  /** Undefined while the figure shows one step as a still picture. */
  shot: Shot | undefined;
  screenUs = 0;
  /** Whether the shot is the first of its beat to say that the run only repeats itself. */
  startsToRepeat = false;
  #frameMs: number | undefined;

  /** Whether the engine has something new to show. */
  get isDue(): boolean {
    return !this.shot || this.screenUs >= this.shot.to.screen_us;
  }

  /** Whether the shot is a fast-forward that has nothing to say. */
  get skips(): boolean {
    return Boolean(this.shot?.is_fast_forward && !this.shot.repeats);
  }

  /** Moves the clock to an animation frame, and returns the screen time that has passed. */
  tick(nowMs: number, speed: number): number {
    const elapsedUs = 1_000 * speed * Math.min(FRAME_MS_MAX, nowMs - (this.#frameMs ?? nowMs));
    this.#frameMs = nowMs;
    if (this.shot) this.screenUs = Math.min(this.screenUs + elapsedUs, this.shot.is_fast_forward ? Infinity : this.shot.to.screen_us + LAG_US);
    return elapsedUs;
  }

  /** Gets the next shot, and returns whether there is one. */
  async advance(engine: Engine, manner: Manner): Promise<boolean> {
    const before = this.shot;
    const askedUs = this.screenUs;
    const elapsedUs = before ? Math.max(0, Math.ceil(askedUs - before.from.screen_us)) : 0;
    this.shot = (await engine[ADVANCE]({ manner, is_fresh: !before, elapsed_us: elapsedUs })) ?? undefined;
    if (this.shot) this.screenUs += this.shot.from.screen_us - askedUs;
    this.startsToRepeat = Boolean(this.shot?.repeats) && !(before?.repeats && before.beat === this.shot?.beat);
    return this.shot !== undefined;
  }

  /** Call this when anything else has moved the cursor or changed the run. */
  leave(): void {
    this.shot = undefined;
  }
}
