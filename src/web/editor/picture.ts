// The live figure beside the script.

import { nameOf } from "../embed/actions.js";
import type { LamplightCluster } from "../embed/element.ts";
import type { Address, KnownIntervention, Stage } from "../embed/lamplight.d.ts";
import { scriptProtocol, splitLine } from "../embed/script-source.ts";
import { ownEngine } from "./engines.ts";
import { type Moment, stopsAbove } from "./outline.ts";
import type { Names } from "./statements.ts";

/** What src/web/embed/figure.js asks of the editor. */
interface Author {
  /** The stop at which a script opens. */
  stop: number;
  /** Takes the moves that the figure would otherwise play. The figure shows the message of a rejection. */
  write?: (interventions: KnownIntervention[], stage: Stage) => Promise<boolean>;
}

interface Listener {
  onAction: NonNullable<Author["write"]>;
  /** The figure's own controls have led to a stop. */
  onStop(stop: number): void;
  /** After a refused script, the last good picture is stale, or there is none. */
  onShown(state: "current" | "stale" | "none"): void;
}

export class Picture {
  names: Names = new Map();
  readonly #element: LamplightCluster;
  readonly #listener: Listener;
  readonly #author: Author = { stop: 0 };
  #wanted: Moment | undefined;
  #loaded: string | undefined;
  /** With the line of its error, counted from 0. */
  #refused: { script: string; line: number } | undefined;
  #isBusy = false;

  constructor(element: LamplightCluster, listener: Listener) {
    this.#element = Object.assign(element, { [Symbol.for("lamplight.author")]: this.#author });
    this.#listener = listener;
    element.addEventListener("stop", (event) => {
      const { index } = (event as CustomEvent<{ index: number }>).detail;
      if (this.#isBusy || index === this.#author.stop) return;
      this.#author.stop = index;
      listener.onStop(index);
    });
    this.showAsReader(false);
  }

  get stop() {
    return this.#author.stop;
  }

  /** A reader has only the controls that the script gives them, and their moves write nothing. */
  showAsReader(isReader: boolean) {
    this.#author.write = isReader ? undefined : this.#listener.onAction;
    if (isReader) this.#element.removeAttribute("controls");
    else this.#element.setAttribute("controls", "faults");
  }

  /** Of the moments that pile up, only the last is drawn. */
  async show(moment: Moment) {
    this.#wanted = moment;
    if (this.#isBusy) return;
    this.#isBusy = true;
    let isCurrent = false;
    for (let next: Moment | undefined = moment; next; next = this.#wanted) {
      this.#wanted = undefined;
      isCurrent = await this.#drawMoment(next);
    }
    this.#isBusy = false;
    this.#listener.onShown(isCurrent ? "current" : this.#element.state() ? "stale" : "none");
  }

  /** Forgets a failure, which may have been the network's. */
  reload() {
    this.#refused = undefined;
  }

  /** Every stop above an error stays within reach of Next. */
  async #drawMoment({ script, opening, stop }: Moment) {
    if (await this.#draw(script, stop)) return true;
    const above = stopsAbove(script, this.#refused?.line ?? 0);
    return (above.stops > stop + 1 && (await this.#draw(above.script, stop))) || this.#draw(opening, stop);
  }

  /** Resolves to whether the script runs. */
  async #draw(script: string, stop: number) {
    const protocol = scriptProtocol(script);
    // Without a protocol, the element would take the text for a scenario's name.
    if (!protocol || script === this.#refused?.script) return false;
    const before = this.#author.stop;
    this.#author.stop = stop;
    try {
      if (script !== this.#loaded) await this.#load(script, protocol);
      else if (stop !== before) await (await this.#element.ready()).showStop(stop);
      return true;
    } catch (error) {
      this.#refused = { script, line: splitLine((error as Error).message).line - 1 };
      this.#loaded = undefined;
      this.#author.stop = before;
      return false;
    }
  }

  async #load(script: string, protocol: string) {
    Reflect.set(this.#element, "engine", ownEngine(protocol));
    await this.#element.load(script);
    this.#loaded = script;
    const { cluster } = await this.#element.ready();
    const { names } = JSON.parse(await cluster.draw({ picture: "guide" })) as { names: { address: Address; name: string }[] };
    this.names = new Map(names.map(({ address, name }) => [nameOf(address), name]));
  }
}
