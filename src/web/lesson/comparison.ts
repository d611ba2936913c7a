// A second run beside the lesson's figure, such as a fix beside its failure. Both show the same virtual time.

import { html } from "../embed/dom.ts";
import type { LamplightCluster } from "../embed/element.ts";
import type { Figure } from "../embed/figure.js";
import type { Cluster } from "../embed/lamplight.d.ts";
import { type RunData, chooseParts, loadRun } from "./runs.ts";
import { seekTime } from "./same-time.js";

/** The `data-beside` of a step. */
export interface Beside extends RunData {
  step: number;
  labels: [string, string];
  /** Whether the step's event happens in the second run. */
  leads: boolean;
}

export class Comparison {
  #main: LamplightCluster;
  #second = document.createElement("lamplight-cluster") as HTMLElement as LamplightCluster;
  #aside: HTMLElement;
  /** A narrow screen has room for one run, which its label selects. */
  #labels = html("div", { className: "run-labels" });
  #beside?: Beside;
  /** The figure whose time the other follows. */
  #leader?: LamplightCluster;
  #followed = Promise.resolve();
  #isQueued = false;
  #hasSwitched = false;
  #isJustOpened = false;
  /** The figures whose charts share their scales. */
  #linked: Figure[] = [];
  #rescaled = Promise.resolve();

  constructor(main: LamplightCluster, aside: HTMLElement) {
    [this.#main, this.#aside] = [main, aside];
    const attributes = { class: "beside", drawing: "picture", controls: "none", lang: main.lang };
    for (const [name, value] of Object.entries(attributes)) this.#second.setAttribute(name, value);
    this.#labels.addEventListener("change", () => (this.#hasSwitched = true));
    for (const figure of [main, this.#second]) figure.addEventListener("step", () => figure === this.#leader && this.#follow());
  }

  /** Whether this is a second run that is not shown yet. */
  isNew(beside: Beside | undefined): boolean {
    return beside !== undefined && (["scenario", "seed", "settings"] as const).some((key) => beside[key] !== this.#beside?.[key]);
  }

  /** Shows or removes the second run. */
  async open(beside: Beside | undefined, parts: string | undefined): Promise<void> {
    this.#isJustOpened = this.isNew(beside);
    [this.#beside, this.#leader] = [beside, undefined];
    await this.#followed;
    await this.#unlinkScales();
    this.#aside.classList.toggle("comparing", Boolean(beside));
    if (!beside) return [this.#second, this.#labels].forEach((element) => element.remove());
    const label = (text: string, at: number) => html("label", {}, html("input", { type: "radio", name: "run", checked: at === Number(beside.leads) }), text);
    this.#hasSwitched = false;
    this.#labels.replaceChildren(...beside.labels.map(label));
    if (!this.#second.isConnected) this.#main.after(this.#second, this.#labels);
    for (const name of ["point", "views"]) this.#second.setAttribute(name, this.#main.getAttribute(name) ?? "");
    chooseParts(this.#second, parts);
    loadRun(this.#second, beside);
    await this.#second.ready();
  }

  /** For a narrow screen: selects the run that the reader has not seen at this step. Returns whether there was one. */
  showUnseen(): boolean {
    if (!this.#beside || this.#hasSwitched) return false;
    this.#labels.querySelector<HTMLElement>("input:not(:checked)")?.click();
    return true;
  }

  /** Gives corresponding charts one vertical scale, so that a smaller value looks smaller. */
  async #linkScales(): Promise<void> {
    this.#linked = await Promise.all([this.#main.ready(), this.#second.ready()]);
    const [first, second] = this.#linked;
    for (const [figure, other] of [[first, second], [second, first]]) {
      figure.onScales = () => (this.#rescaled = Promise.all([this.#rescaled, other.shareScales(figure.scales)]).then(() => {}));
      figure.onScales();
    }
  }

  async #unlinkScales(): Promise<void> {
    const linked = this.#linked.splice(0);
    for (const figure of linked) figure.onScales = undefined;
    await Promise.all(linked.map((figure) => figure.shareScales([])));
  }

  /** Resolves once both runs show the same time. */
  caughtUp(): Promise<void> {
    return this.#followed;
  }

  /** Cuts a replay short. */
  pause(): void {
    if (this.#beside) this.#second.pause().catch(() => {});
  }

  /** Brings the runs to a lesson step. `go` moves the figure in which its event happens. */
  async moveTo(step: number, go: (figure: LamplightCluster, step: number) => Promise<unknown>): Promise<void> {
    const beside = this.#beside;
    if (!beside) return void (await go(this.#main, step));
    await this.#linkScales();
    this.#leader = this.#main;
    // A run that has led is later than the first run's last step, and must not go back to that time.
    if (this.#isJustOpened) await this.#follow();
    this.#leader = beside.leads ? this.#second : this.#main;
    await go(this.#leader, beside.leads ? beside.step : step);
    this.#leader = undefined;
    await this.#followed;
    await Promise.all([this.#main.seek(step), this.#second.seek(beside.step)]);
    if (beside.leads) (await this.#main.ready()).showTime((await this.#second.ready()).shownUs);
    await this.#rescaled;
    // The reader's controls are those of the first run.
    this.#leader = this.#main;
  }

  /** Requests that pile up are answered once. */
  #follow(): Promise<void> {
    if (this.#isQueued) return this.#followed;
    this.#isQueued = true;
    const follow = async () => {
      this.#isQueued = false;
      if (!this.#leader) return;
      const follower = this.#leader === this.#main ? this.#second : this.#main;
      const timeUs = (await this.#leader.ready()).shownUs;
      await follower.seek(await (await follower.ready()).borrow((cluster: Cluster) => seekTime(cluster, timeUs)));
    };
    return (this.#followed = this.#followed.then(follow).catch(() => {}));
  }
}
