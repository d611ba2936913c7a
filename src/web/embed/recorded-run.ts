// Replaces a figure's `Cluster` until the engine runs. It serves requests from a recording while the reader only steps, and
// hands everything else to the engine. `src/view/scene/player/touring.rs` has the rules that it follows.

import { ADVANCE, type Engine, type Reply } from "./beats.ts";
import { stillPicture } from "./drawing.ts";
import { type Frame, type Recording, ask, listOf, nextShot } from "./recording.ts";
import type { Printed } from "./stills.ts";
import type { FigureAction, Place } from "./tour-place.ts";

export interface LiveRun extends Engine {
  seek(step: number): Promise<number>;
  draw(request: object): Promise<string>;
}

interface Request {
  action: FigureAction;
  setting: { reach: Place["reach"]; glides: boolean; loops: boolean };
  elapsed_us: number;
}

interface DrawRequest {
  picture: string;
  selected?: number;
  message?: number;
  event?: number;
  pointed?: string[];
}

export class RecordedRun {
  readonly #recording: Recording;
  /** Resolves to the engine at the same place, or to undefined if it cannot be loaded. */
  readonly #handOver: () => Promise<LiveRun | undefined>;
  #stop = 0;
  /** The frame of the leg that leads to that stop. Undefined at the stop. */
  #shot: number | undefined;
  #heldUs = 0;

  constructor(recording: Recording, handOver: () => Promise<LiveRun | undefined>) {
    this.#recording = recording;
    this.#handOver = handOver;
  }

  get lang(): string {
    return this.#recording.lang;
  }

  get #current() {
    return this.#recording.stops[this.#stop];
  }

  get #frame(): Frame {
    return this.#shot === undefined ? this.#current.frame : this.#current.leg[this.#shot];
  }

  state(): Frame["state"] {
    return this.#frame.state;
  }

  node = (index: number) => Promise.resolve({ title: this.#current.titles[index] });
  address = () => Promise.resolve(this.#recording.links.slice(0, this.#stop + 1).at(-1) ?? "");
  notices = () => Promise.resolve([]);
  /** No playback event fires before the engine runs, so nothing needs the marks. */
  tape = () => Promise.resolve({ marks: [] });
  close = () => undefined;

  async seek(step: number): Promise<number> {
    const here = this.state().place.step;
    return step === here ? here : ((await (await this.#handOver())?.seek(step)) ?? here);
  }

  async draw(request: DrawRequest): Promise<string> {
    const { picture, selected, message, event, pointed = [] } = request;
    if (picture === "guide") return this.#recording.guide;
    if (picture === "sliders") return "[]";
    const { list, track, strip } = this.#frame;
    if (picture === "track" && track) return JSON.stringify(listOf(this.#recording, track));
    if (picture === "strip" && strip) return JSON.stringify({ ...strip, list: listOf(this.#recording, strip.list) });
    const isOwnMark = (selected ?? message ?? event) !== undefined || pointed.length !== this.#frame.reply.commentary?.highlighted.length;
    const engine = picture !== "stage" || isOwnMark ? await this.#handOver() : undefined;
    if (engine) return engine.draw(request);
    return picture === "stage" ? JSON.stringify(listOf(this.#recording, list)) : "[]";
  }

  async [ADVANCE](request: Request): Promise<Reply> {
    const [before, run] = [this.#frame, this.#current.run];
    const reach = this.#perform(request);
    const engine = reach ? undefined : await this.#handOver();
    if (engine) return engine[ADVANCE](request);
    const changes = { is_changed: this.#frame !== before, is_another_run: this.#current.run !== run };
    return { ...this.#frame.reply, ...changes, captions: this.#recording.captions, reach: reach ?? "paused" };
  }

  /** Brings an engine that has just opened the same script to this place. */
  async replayIn(engine: LiveRun): Promise<void> {
    await ask(engine, { open: { end: undefined } });
    await ask(engine, { press: { stop: this.#stop - Number(this.#shot !== undefined) } });
    if (this.#shot === undefined) return;
    let reply = await ask(engine, { press: "next" });
    for (let shot = 0; shot < this.#shot; shot++) reply = await nextShot(engine, reply);
  }

  /** Every stop, for a printer. */
  printed(): Printed[] {
    return this.#recording.stops.map(({ frame }) => {
      const picture = stillPicture(listOf(this.#recording, frame.list));
      picture.classList.add("palette");
      return { picture, caption: frame.reply.commentary?.caption.map(({ text }) => text).join("") ?? "" };
    });
  }

  /** Returns how far playback goes on, or undefined if only the engine can do this. */
  #perform({ action, setting, elapsed_us: elapsedUs }: Request): Place["reach"] | undefined {
    const { reach, glides } = setting;
    if (action === "tick") return this.#tick(setting, elapsedUs);
    if (action === "follow" || "open" in action) return reach;
    if (!("press" in action)) return undefined;
    const { press } = action;
    const [isAhead, isLast] = [this.#shot !== undefined, this.#stop === this.#recording.stops.length - 1];
    if (press === "back") return this.#jump(this.#stop - 1, "paused");
    if (typeof press === "object" && "stop" in press) return this.#jump(press.stop, "paused");
    if (press === "play") return isAhead ? "end" : isLast ? this.#jump(0, "end") : this.#setOut(glides, "end");
    if (press !== "next") return undefined;
    if (isAhead) return reach === "paused" && glides ? "next_stop" : this.#jump(this.#stop, "paused");
    return isLast ? "paused" : this.#setOut(glides, "next_stop");
  }

  #tick({ reach, glides, loops }: Request["setting"], elapsedUs: number): Place["reach"] {
    if (reach === "paused") return reach;
    if (this.#shot !== undefined) {
      if (!glides || this.#shot + 1 === this.#current.leg.length) return this.#jump(this.#stop, reach);
      this.#shot += 1;
      return reach;
    }
    const isLast = this.#stop === this.#recording.stops.length - 1;
    if (reach === "next_stop" || (isLast && !loops)) return "paused";
    this.#heldUs += elapsedUs;
    if (this.#heldUs < this.#current.holdUs) return reach;
    return isLast ? this.#jump(0, reach) : this.#setOut(glides, reach);
  }

  #setOut(glides: boolean, reach: Place["reach"]): Place["reach"] {
    const arrived = this.#jump(this.#stop + 1, reach);
    if (!glides || !this.#current.leg.length) return arrived;
    this.#shot = 0;
    return reach;
  }

  /** Only Play goes on from a stop. */
  #jump(stop: number, reach: Place["reach"]): Place["reach"] {
    [this.#stop, this.#shot, this.#heldUs] = [Math.max(0, Math.min(stop, this.#recording.stops.length - 1)), undefined, 0];
    return reach === "end" ? reach : "paused";
  }
}
