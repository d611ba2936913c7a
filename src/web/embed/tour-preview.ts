// Plays the first stops of a `?tour=` link from a recording, while the workbench loads. The URL follows the reader, and the
// workbench opens at the stop that it names. `src/web/ui/place.rs` reads the same parameters.

import { Beats } from "./beats.ts";
import { CommandBoxes } from "./command-boxes.ts";
import type { DisplayList } from "./display-list.ts";
import { html } from "./dom.ts";
import { Drawing } from "./drawing.ts";
import type { RecordingFile } from "./prepared.ts";
import { RecordedRun } from "./recorded-run.ts";
import { type Recording, unpack } from "./recording.ts";
import { spansOf } from "./spans.ts";
import type { FigureAction, Place } from "./tour-place.ts";

/** These name a run, a moment or values that a recording does not have. */
const OTHER_RUN = /^(fork|whatif|kept|slot-|step$|view$|as$)/;
const refuse = () => Promise.resolve(false);

class TourPreview {
  readonly element: HTMLElement;
  readonly #box = html("div", { className: "preview-picture" });
  readonly #caption = html("p", { className: "preview-caption", ariaLive: "polite" });
  readonly #back = html("button", { type: "button", className: "boxed", onclick: () => this.send({ press: "back" }) }, "‹");
  readonly #next = html("button", { type: "button", className: "boxed preview-next", onclick: () => this.send({ press: "next" }) });
  readonly #count = html("span", { className: "preview-count" });
  readonly #drawing = new Drawing(this.#box, "img", { resized: () => this.send("follow") });
  readonly #boxes: CommandBoxes;
  readonly #beats = new Beats();
  readonly #run: RecordedRun;
  readonly #lastStop: number;
  readonly #arrived: (stop: number) => void;
  #reach: Place["reach"] = "paused";
  #queue = Promise.resolve();
  #frame = 0;

  constructor(recording: Recording, { width, height }: RecordingFile, status: Element, arrived: (stop: number) => void) {
    this.#run = new RecordedRun(recording, () => Promise.resolve(undefined));
    this.#lastStop = recording.stops.length - 1;
    this.#arrived = arrived;
    // A command needs the workbench.
    const inputs = html("div", { inert: true });
    this.#boxes = new CommandBoxes(inputs, refuse, refuse);
    this.#box.append(inputs);
    this.#box.style.setProperty("--ratio", String(width / height));
    const bar = html("div", { className: "preview-bar" }, this.#back, this.#next, status, this.#count);
    this.element = html("div", { className: "preview" }, html("div", { className: "preview-stage" }, this.#box), this.#caption, bar);
  }

  send(action: FigureAction): void {
    this.#queue = this.#queue.then(() => this.#perform(action));
  }

  async #perform(action: FigureAction): Promise<void> {
    if (!this.element.isConnected) return;
    const glides = !matchMedia("(prefers-reduced-motion: reduce)").matches;
    const { reach, view, commentary } = await this.#beats.exchange(this.#run, { action, setting: { reach: this.#reach, glides, loops: false } });
    this.#reach = reach;
    if (!view || !commentary) return;
    this.#arrived(view.stop);
    const list = JSON.parse(await this.#run.draw({ picture: "stage", pointed: commentary.highlighted.map(String) })) as DisplayList;
    await this.#drawing.show(list.label, () => Promise.resolve(this.#beats.shot ? { ...list, now_us: this.#beats.screenUs } : list));
    this.#boxes.show(list);
    const caption = html("span", {}, ...spansOf(commentary.caption));
    // A screen reader would repeat a text that is written again.
    if (caption.textContent !== this.#caption.textContent) this.#caption.replaceChildren(caption);
    this.#caption.classList.toggle("is-ahead", commentary.is_ahead);
    Object.assign(this.#back, { ariaLabel: view.back.label, ariaDisabled: String(!view.back.press) });
    Object.assign(this.#next, { textContent: view.next.label, ariaDisabled: String(view.stop === this.#lastStop && !view.is_ahead) });
    this.#count.textContent = view.count;
    cancelAnimationFrame(this.#frame);
    if (reach !== "paused") this.#animate();
  }

  #animate(): void {
    this.#frame = requestAnimationFrame((now) => {
      this.#beats.tick(now, 1);
      this.#drawing.move(this.#beats.screenUs);
      if (this.#beats.isDue) this.send("tick");
      else this.#animate();
    });
  }
}

/** Resolves to whether it shows a recording. It does if the URL asks for a recorded stop of a tour, and the workbench is still loading by then. */
export async function previewTour(): Promise<boolean> {
  const url = new URL(location.href);
  const query = url.searchParams;
  const link = [...document.querySelectorAll<HTMLElement>("link[rel=tour]")].find(({ dataset }) => dataset.name === query.get("tour"));
  const { recordings, revision = "1" } = link?.dataset ?? {};
  const first = Number(query.get("stop") ?? 1) - 1;
  if (!recordings || [...query.keys()].some((name) => OTHER_RUN.test(name)) || (first && (query.get("rev") ?? "1") !== revision)) return false;
  const lang = document.documentElement.dataset.loading ?? "en";
  const files = (JSON.parse(recordings) as Record<string, RecordingFile[]>)[lang];
  const file = files.find(({ width }) => width <= 1.1 * innerWidth) ?? files.at(-1);
  const recording = file && (await unpack(await fetch(file.path)));
  const status = document.querySelector(".skeleton-loading");
  if (!file || !recording?.stops[first] || !status) return false;

  let named = first;
  const preview = new TourPreview(recording, file, status, (stop) => {
    if (stop === named) return;
    named = stop;
    query.set("rev", revision);
    query.set("stop", String(stop + 1));
    history.replaceState(null, "", url);
  });
  preview.element.lang = lang === "zh" ? "zh-Hans" : "en";
  document.querySelector(".skeleton-stage")?.before(preview.element);
  preview.send({ press: { stop: first } });
  // The workbench replaces the whole body, and a reader with a keyboard needs a place to continue from.
  const replacement = new MutationObserver(() => {
    const next = document.querySelector<HTMLElement>(".tour-next");
    if (next && named !== first) next.focus({ preventScroll: true });
    if (next) replacement.disconnect();
  });
  replacement.observe(document.body, { childList: true });
  document.addEventListener("keydown", ({ key, altKey, ctrlKey, metaKey }) => {
    if (!altKey && !ctrlKey && !metaKey && (key === "ArrowLeft" || key === "ArrowRight")) preview.send({ press: key === "ArrowLeft" ? "back" : "next" });
  });
  return true;
}
