// A figure that opens with a recording: how it gets its size, and how the engine takes its place.

import { Cluster } from "./cluster.js";
import { anticipate } from "./prefetch.ts";
import type { RecordingFile } from "./prepared.ts";
import { type LiveRun, RecordedRun } from "./recorded-run.ts";
import { type Recording, unpack } from "./recording.ts";
import { fontScale } from "./stage-room.ts";

/** What the element knows and does. */
export interface RecordingHost {
  /** The recording that suited the stage when the figure began to load. */
  download: { file: RecordingFile; response: Promise<Response> } | undefined;
  /** The recording that suits the stage now. */
  file(): RecordingFile | undefined;
  /** Shows a progress indicator until the returned function is called. */
  showProgress(): () => void;
  tookOver(): void;
}

type Engine = Cluster & LiveRun;

interface Handlers {
  /** The engine is at the recording's place, and serves all later requests. */
  replace(engine: Engine): void;
  fail(): void;
}

export class Takeover {
  readonly run: RecordedRun;
  isDone = false;
  readonly #host: RecordingHost;
  readonly #file: RecordingFile;
  readonly #source: object;
  readonly #handlers: Handlers;
  #engine: Promise<Engine> | undefined;
  #stageSize = "";
  readonly #life = new AbortController();

  /** Resolves to undefined if there is no recording, or it cannot be read. */
  static async open(host: RecordingHost, source: object, handlers: Handlers): Promise<Takeover | undefined> {
    const { file, response } = host.download ?? {};
    const recording = await response?.then(unpack).catch(() => undefined);
    return file && recording && new Takeover(host, file, recording, source, handlers);
  }

  private constructor(host: RecordingHost, file: RecordingFile, recording: Recording, source: object, handlers: Handlers) {
    this.#host = host;
    this.#file = file;
    this.#source = source;
    this.#handlers = handlers;
    this.run = new RecordedRun(recording, () => this.#forReader());
  }

  /** The size at which the stage is drawn, in layout units. */
  get size(): { width: number; height: number } {
    return { width: this.#file.width, height: this.#file.height };
  }

  /** Whether the recording still suits the stage. The engine keeps its size until the stage changes, so that nothing jumps. */
  fits(stage: HTMLElement): boolean {
    const size = [stage.offsetWidth, stage.offsetHeight].join();
    if (!this.isDone) this.#stageSize = size;
    return !stage.offsetWidth || (size === this.#stageSize && this.#host.file()?.path === this.#file.path);
  }

  /** Gives the drawing's box and a tour's track the recording's size. In a stage that is a little too low, it shrinks. */
  pin(box: HTMLElement, stage: HTMLElement): void {
    const { width, height } = this.#file;
    const scale = Math.min(fontScale(box), (stage.offsetHeight || Infinity) / height);
    Object.assign(box.style, { maxInlineSize: `${String(width * scale)}px`, maxBlockSize: `${String(height * scale)}px` });
    stage.parentElement?.style.setProperty("--_pinned", `${String(width * fontScale(box))}px`);
  }

  unpin(box: HTMLElement, stage: HTMLElement): void {
    stage.parentElement?.style.removeProperty("--_pinned");
    Object.assign(box.style, { maxInlineSize: "", maxBlockSize: "" });
  }

  /** Starts the download, and tries again after a failure. */
  load(): Promise<Engine> {
    return this.#download().catch((error: unknown) => {
      this.#handlers.fail();
      throw error;
    });
  }

  /** Starts it early for a reader who may never need the engine, and so must not hear of a failure. */
  anticipate(element: HTMLElement): void {
    const { signal } = this.#life;
    anticipate(element, () => void (signal.aborted || this.#download().catch(() => undefined)), signal);
  }

  #download(): Promise<Engine> {
    this.#engine ??= (Cluster.open(this.#source) as Promise<Engine>).catch((error: unknown) => {
      this.#engine = undefined;
      throw error;
    });
    return this.#engine;
  }

  /** Nothing else may use the figure's run until this resolves. */
  async finish(): Promise<Engine> {
    const engine = await this.load();
    if (this.isDone || this.#life.signal.aborted) return engine;
    await this.run.replayIn(engine);
    this.isDone = true;
    this.#handlers.replace(engine);
    this.#host.tookOver();
    return engine;
  }

  async #forReader(): Promise<Engine | undefined> {
    const hideProgress = this.#host.showProgress();
    return this.finish().catch(() => undefined).finally(hideProgress);
  }

  close(): void {
    this.#life.abort();
    if (!this.isDone) void this.#engine?.then((engine) => engine.close(), () => undefined);
  }
}
