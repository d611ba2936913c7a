// The pictures of all stops of a guided figure. They decide the stage's height, and they are what a printer gets.

import { html } from "./dom.ts";
import { fontScale } from "./stage-room.ts";

/** `Still` in src/wire/picture.rs. */
export interface Still {
  svg: string;
  height: number;
  caption: string;
}

export class Stills {
  readonly #stage: HTMLElement;
  readonly #printed = html("ol", { className: "stills" });
  readonly #listeners = new AbortController();
  #stills: Still[] = [];
  /** The request that they were drawn for, without the height, which they change. */
  #drawnFor: string | undefined;

  constructor(stage: HTMLElement) {
    this.#stage = stage;
    const { signal } = this.#listeners;
    addEventListener("beforeprint", () => this.#print(), { signal });
    addEventListener("afterprint", () => this.#printed.remove(), { signal });
  }

  /** Draws them, unless nothing that they depend on has changed. */
  async update(draw: (request: object) => Promise<string>, options: { composed: boolean; has_controls: boolean; lang: string }): Promise<void> {
    const [stage, scale] = [this.#stage, fontScale(this.#stage)];
    const request = { picture: "stills", width: Math.floor(stage.offsetWidth / scale), ...options };
    if (!request.width || JSON.stringify(request) === this.#drawnFor) return;
    this.forget();
    this.#drawnFor = JSON.stringify(request);
    const height = Math.floor(stage.offsetHeight / scale);
    this.#stills = JSON.parse(await draw({ ...request, height })) as Still[];
    const highest = Math.max(...this.#stills.map((still) => still.height));
    if (highest >= height + 1) stage.style.setProperty("--_stops", `${String(Math.ceil(highest) * scale + 1)}px`);
  }

  forget(): void {
    this.#stills = [];
    this.#drawnFor = undefined;
    this.#stage.style.removeProperty("--_stops");
  }

  close(): void {
    this.forget();
    this.#listeners.abort();
  }

  #print(): void {
    if (!this.#stills.length) return;
    const picture = (svg: string) => document.importNode(new DOMParser().parseFromString(svg, "image/svg+xml").documentElement, true);
    this.#printed.replaceChildren(...this.#stills.map(({ svg, caption }) => html("li", {}, caption, picture(svg))));
    this.#stage.before(this.#printed);
  }
}
