// The `history` view: a lab's reads and writes, whose linearization points the reader moves. It loads on demand.

import { type Recorded, type Verdict, knownAt, linearize, observes } from "../timeline/accesses.ts";
import { operationAt } from "../timeline/draw.js";
import { Handles } from "../timeline/handles.ts";
import { type Point, type Scene, drawOneCopy } from "../timeline/one-copy.ts";
import { toElement } from "../timeline/shapes.js";
import { plain, speaker } from "../timeline/words.ts";
import { html } from "./dom.ts";
import type { Cluster } from "./lamplight.d.ts";

export const HISTORY_STYLE = `
.more > .history { position: static; display: flex; flex: 1 1 100%; flex-direction: column; min-inline-size: 0; block-size: 26em; container-type: inline-size; overflow: visible; }
.history p { margin: 0; line-height: 1.25; }
.history .verdict { display: flex; flex: none; align-items: center; min-block-size: 2.5em; font-size: clamp(15px, 2.9cqi, 1.3em); font-weight: 650; }
.history[data-verdict="impossible"] .verdict { color: var(--bad); }
.history .lanes { display: flex; flex: 1 1 0; align-items: safe center; overflow: auto; scrollbar-width: thin; -webkit-user-select: none; user-select: none; }
.history .names { position: sticky; inset-inline-start: 0; z-index: 1; background: var(--paper); pointer-events: none; }
.history .plot { position: relative; flex: none; overflow: clip; }
.history svg { display: block; overflow: visible; }
.history :is(.operation, .names) text { paint-order: stroke; stroke: var(--paper); stroke-width: 4px; stroke-linejoin: round; }
.history .footer { display: flex; flex: none; gap: 0.6em; align-items: center; justify-content: center; min-block-size: 2.9em; border-block-start: 1px solid var(--hairline); font-size: clamp(13px, 2.3cqi, 1em); }
.history button { flex: none; }
.history button[hidden] { display: none; }
.handle { position: absolute; display: grid; place-items: center; inline-size: 40px; block-size: 40px; margin: -20px; outline: none; cursor: ew-resize; touch-action: none; }
.handle:is(:hover, :focus)::before, :not(:hover, :focus-within) > .invites::before { content: ""; inline-size: clamp(18px, 3.6cqi, 26px); aspect-ratio: 1; border: 1.5px solid var(--cursor); border-radius: 50%; box-shadow: inset 0 0 0 4px var(--amber); }
:not(:hover, :focus-within) > .invites::after { content: "‹ ›"; position: absolute; margin-block-start: -3px; color: var(--cursor); font-size: 22px; white-space: pre; word-spacing: clamp(20px, 4cqi, 30px); pointer-events: none; }
.handle:focus-visible::before { outline: 3px solid var(--focus); outline-offset: 1px; }
`;

/** A live region would repeat a text that is written again. */
function write(element: HTMLElement, text: string) {
  if (element.textContent !== text) element.textContent = text;
}

export class HistoryView {
  readonly #moved = new Map<number, number>();
  readonly #handles = new Handles((id, fraction) => {
    this.#moved.set(id, fraction);
    this.#draw();
  });
  readonly #headline = html("p", { className: "verdict", role: "status" });
  readonly #names = html("div", { className: "names" });
  readonly #plot = html("div", { onclick: (event) => this.#handles.moveToPointer(operationAt(event), event.clientX) });
  readonly #lanes = html("div", { className: "lanes", tabIndex: -1 }, this.#names, html("div", { className: "plot" }, this.#plot, this.#handles.element));
  readonly #remark = html("p", { role: "status" });
  readonly #reset = html("button", { type: "button", hidden: true, onclick: () => this.#resetPoints() });
  readonly element = html("div", { className: "history palette", role: "group" }, this.#headline, this.#lanes, html("div", { className: "footer" }, this.#remark, this.#reset));
  /** Drawing may add a scroll bar, which must not happen inside the observer's callback. */
  readonly #resizes = new ResizeObserver(() => requestAnimationFrame(() => this.#draw({ follows: !this.#moved.size })));
  #scene?: Scene & { verdict: Verdict; isSupported: boolean; isLimited: boolean };

  constructor() {
    this.element.setAttribute("part", "history");
    this.#resizes.observe(this.#lanes);
  }

  /** `initial` is the value of a key that was never written, as JSON. */
  async show(cluster: Cluster & { draw(request: object): Promise<string> }, initial = "null") {
    const cursor = cluster.state().place.step;
    const reply: Recorded | null = JSON.parse(await cluster.draw({ picture: "history" }));
    const step = Math.min(cursor, reply?.last_step ?? cursor);
    const recorded = reply?.accesses ?? [];
    const known = knownAt(recorded, step);
    const old = this.#scene;
    const isSame = old?.initial === initial && JSON.stringify(old.known) === JSON.stringify(known);
    if (!isSame) this.#moved.clear();
    const say = speaker(cluster.lang);
    const judged = isSame ? old : { known, ...linearize(known, initial) };
    this.#scene = { ...judged, recorded, step, initial, say, moved: this.#moved, isSupported: reply !== null, isLimited: step < cursor };
    Object.assign(this.element, { lang: cluster.lang, ariaLabel: say("history") });
    this.#draw({ follows: step !== old?.step });
  }

  close() {
    this.#resizes.disconnect();
    this.element.remove();
  }

  #resetPoints() {
    this.#moved.clear();
    this.#lanes.focus({ preventScroll: true });
    this.#draw();
  }

  #draw({ follows = false } = {}) {
    const scene = this.#scene;
    if (!scene) return;
    // The client size is rounded, perhaps upward.
    const room = { width: this.#lanes.clientWidth - 1, height: this.#lanes.clientHeight - 1 };
    const drawn = scene.known.length ? drawOneCopy(scene, room) : undefined;
    this.#names.replaceChildren(drawn ? toElement(drawn.names) : "");
    this.#plot.replaceChildren(drawn ? toElement(drawn.plot) : "");
    this.#handles.show(drawn?.points ?? [], scene.say);
    this.#explain(drawn?.points ?? []);
    if (drawn && follows) this.#lanes.scrollLeft = drawn.now - room.width * 0.8;
  }

  #explain(points: Point[]) {
    if (!this.#scene) return;
    const { known, verdict, step, isSupported, isLimited, say } = this.#scene;
    const [wrong] = points.filter(({ isWrong }) => isWrong).sort((a, b) => b.id - a.id);
    const state = () => {
      if (!known.length) return isSupported ? "empty" : "unsupported";
      if (wrong) return verdict === "linearizable" ? "misplaced" : verdict;
      return known.some(observes) ? "linearizable" : "unread";
    };
    this.element.dataset.verdict = state();
    write(this.#headline, say(state()) + (isLimited ? ` ${say("limited", step)}` : ""));
    if (wrong) write(this.#remark, say(wrong.access.kind === "read" ? "wrongRead" : "wrongCas", wrong.access.client, plain(wrong.access.value), plain(wrong.before)));
    else write(this.#remark, points.length ? say("drag") : "");
    write(this.#reset, say("reset"));
    this.#reset.hidden = !this.#moved.size;
  }
}
