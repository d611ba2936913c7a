// The pictures of all stops of a guided figure. They decide the stage's height, and they are what a printer gets.

import { html } from "./dom.ts";
import { fontScale } from "./stage-room.ts";

/** `Still` in src/view/wire/picture.rs. */
export interface Still {
  svg: string;
  height: number;
  caption: string;
}

export interface Printed {
  picture: Element;
  caption: string;
}

const TOUR_DELAY_MS = 1_500;

export class Stills {
  /** A recording's pictures, while it decides the stage's size. They take the place of `update`. */
  recorded: (() => Printed[]) | undefined;
  readonly #stage: HTMLElement;
  readonly #draw: (request: object) => Promise<string>;
  readonly #printed = html("ol", { className: "stills" });
  readonly #listeners = new AbortController();
  #stills: Still[] = [];
  /** The request that they were drawn for, without the height, which they change. */
  #drawnFor: string | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(stage: HTMLElement, draw: (request: object) => Promise<string>) {
    this.#stage = stage;
    this.#draw = draw;
    const { signal } = this.#listeners;
    addEventListener("beforeprint", () => this.#print(), { signal });
    addEventListener("afterprint", () => this.#printed.remove(), { signal });
  }

  /** Draws them, unless nothing that they depend on has changed. Resolves to whether the stage may have another height now. */
  async update(options: { composed: boolean; has_controls: boolean; lang: string }): Promise<boolean> {
    const [stage, scale] = [this.#stage, fontScale(this.#stage)];
    const request = { picture: "stills", width: Math.floor(stage.offsetWidth / scale), ...options };
    if (!request.width || JSON.stringify(request) === this.#drawnFor) return false;
    this.forget();
    this.#drawnFor = JSON.stringify(request);
    const height = Math.floor(stage.offsetHeight / scale);
    const draw = async () => {
      this.#stills = JSON.parse(await this.#draw({ ...request, height })) as Still[];
    };
    // A tour's stage has one height, and its many stops would delay its start. By then, its run may be closed.
    if (stage.closest(".is-tour")) {
      this.#timer = setTimeout(() => void draw().catch(() => undefined), TOUR_DELAY_MS);
      return false;
    }
    await draw();
    const highest = Math.max(...this.#stills.map((still) => still.height));
    if (highest >= height + 1) stage.style.setProperty("--_stops", `${String(Math.ceil(highest) * scale + 1)}px`);
    return true;
  }

  forget(): void {
    clearTimeout(this.#timer);
    this.#stills = [];
    this.#drawnFor = undefined;
    this.#stage.style.removeProperty("--_stops");
  }

  close(): void {
    this.forget();
    this.#listeners.abort();
  }

  #print(): void {
    const parsed = (svg: string) => document.importNode(new DOMParser().parseFromString(svg, "image/svg+xml").documentElement, true);
    const stops = this.recorded?.() ?? this.#stills.map(({ svg, caption }) => ({ picture: parsed(svg), caption }));
    if (!stops.length) return;
    this.#printed.replaceChildren(...stops.map(({ picture, caption }) => html("li", {}, caption, picture)));
    this.#stage.before(this.#printed);
  }
}
