// The timeline's controls: what part of the history is visible, and which operation is selected.

import { html } from "../../../web/embed/dom.ts";
import { drawBar, operationAt } from "../../../web/timeline/draw.js";
import { shape, toElement } from "../../../web/timeline/shapes.js";
import { LABEL_UNITS, type Layout, layOut } from "./layout.ts";
import { button, hint, row, say } from "./parts.ts";
import { SIZES, describe, describeFault, drawOverview, drawPlot, lookOf } from "./plot.ts";
import type { Cited, Timeline } from "./types.ts";

const UNIT_PX = { min: 2, initial: 16, max: 128 };
/** Selecting an operation adds its key to the list, so every key can be reached. */
const LISTED_KEYS_MAX = 1000;
const DRAG_PX = 4;

const clamp = (value: number, min: number, max: number) => Math.max(min, Math.min(value, max));

export class TimelineView {
  readonly element: HTMLElement;
  readonly #timeline: Timeline;
  readonly #plot = html("div", { className: "history-plot", tabIndex: 0, role: "application", ariaLabel: say("Operations", "操作") });
  readonly #overview = html("div", { ariaHidden: "true" });
  readonly #slider = html("input", { type: "range", min: "0", ariaLabel: say("Position in the history", "在历史记录中的位置") });
  readonly #keys = html("select", { className: "boxed" }, html("option", { value: "" }, say("All keys", "所有键")));
  readonly #detail = html("p", { className: "history-detail", ariaLive: "polite" });
  readonly #toContradiction = button(say("Go to the contradiction", "转到矛盾处"), () => this.#showContradiction());
  readonly #resizes = new ResizeObserver(() => this.#resize());
  #layout: Layout;
  #cited = new Map<number, Cited>();
  #selected = 0;
  #center = 0;
  #unitPx = UNIT_PX.initial;
  #widthPx: number;

  /** The timeline must have an operation. */
  constructor(timeline: Timeline, widthPx: number) {
    this.#timeline = timeline;
    this.#widthPx = widthPx;
    this.#layout = layOut(timeline);
    this.#fit();
    const help = hint(say("The axis shows the order of events. Drag to pan. ← and → select an operation; Page Up, Page Down, Home and End jump; + and − zoom.", "横轴表示事件的先后顺序。拖动可平移。← 和 → 选择操作；Page Up、Page Down、Home 和 End 跳转；+ 和 − 缩放。"));
    this.#plot.setAttribute("aria-describedby", (help.id = "history-help"));
    const overview = html("div", { className: "history-overview" }, this.#overview, this.#slider);
    this.element = html("section", { className: "history-timeline", ariaLabel: say("Timeline", "时间线") }, this.#controls(), overview, this.#plot, this.#detail, legend(), help);
    this.#listen();
    this.#drawOverview();
    this.#select(0);
  }

  mark(contradiction: Cited[]) {
    this.#cited = new Map(contradiction.map((cited) => [this.#timeline.start.indexOf(cited.start.event), cited]));
    this.#toContradiction.hidden = false;
    this.#drawOverview();
    // A user who explored during a long check keeps their place.
    if (this.element.contains(document.activeElement)) this.#draw();
    else this.#showContradiction();
  }

  reveal({ start }: Cited) {
    this.#showWithKey(this.#timeline.start.indexOf(start.event));
    this.#plot.focus();
  }

  remove() {
    this.#resizes.disconnect();
    this.element.remove();
  }

  get #units() {
    return this.#widthPx / this.#unitPx;
  }

  /** The first visible unit. */
  get #from() {
    return clamp(this.#center - this.#units / 2, -0.5, this.#layout.lines.length + LABEL_UNITS - 1 - this.#units);
  }

  #controls() {
    const { keys, faults } = this.#timeline;
    this.#keys.append(...keys.slice(0, LISTED_KEYS_MAX).map((key, index) => new Option(key, String(index))));
    this.#toContradiction.hidden = true;
    const line = html("input", { type: "text", inputMode: "numeric", pattern: "\\s*[0-9][0-9,]*\\s*", required: true, autocomplete: "off" });
    const onsubmit = (event: Event) => {
      event.preventDefault();
      this.#showLine(Number(line.value.replaceAll(",", "")));
    };
    return row(
      ...(keys.length > 1 ? [html("label", {}, say("Key", "键"), this.#keys)] : []),
      html("form", { className: "history-row", onsubmit }, html("label", {}, say("Line", "行号"), line), html("button", { className: "boxed" }, say("Go", "转到"))),
      button(say("Zoom out", "缩小"), () => this.#zoom(0.5)),
      button(say("Zoom in", "放大"), () => this.#zoom(2)),
      ...(faults.length ? [button(say("Previous fault", "上一个故障"), () => this.#showFault("previous")), button(say("Next fault", "下一个故障"), () => this.#showFault("next"))] : []),
      this.#toContradiction,
    );
  }

  #listen() {
    const plot = this.#plot;
    this.#resizes.observe(plot);
    this.#slider.oninput = () => this.#moveTo(this.#slider.valueAsNumber);
    this.#keys.onchange = () => {
      this.#filter();
      this.#select(this.#selected);
    };
    plot.onkeydown = (event) => this.#onKey(event);
    plot.onwheel = (event) => {
      if (!event.shiftKey && Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return;
      event.preventDefault();
      this.#moveTo(this.#from + this.#units / 2 + (event.deltaX || event.deltaY) / this.#unitPx);
    };
    plot.onpointerdown = (down) => {
      // The plot itself is the target only on its scroll bar.
      if (down.button !== 0 || down.target === plot) return;
      const center = this.#from + this.#units / 2;
      const operation = operationAt(down);
      let isDrag = false;
      plot.setPointerCapture(down.pointerId);
      plot.onpointermove = ({ clientX }) => {
        isDrag ||= Math.abs(clientX - down.clientX) > DRAG_PX;
        if (isDrag) this.#moveTo(center + (down.clientX - clientX) / this.#unitPx);
      };
      plot.onpointerup = () => void (!isDrag && operation !== undefined && this.#select(operation, { pans: false }));
    };
    plot.onlostpointercapture = () => (plot.onpointermove = plot.onpointerup = null);
  }

  #onKey(event: KeyboardEvent) {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const page = Math.ceil(this.#units / 2);
    const steps: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1, PageUp: -page, PageDown: page, Home: -Infinity, End: Infinity };
    const zooms: Record<string, number> = { "+": 2, "=": 2, "-": 0.5 };
    if (event.key in steps) this.#step(steps[event.key]);
    else if (event.key in zooms) this.#zoom(zooms[event.key]);
    else return;
    event.preventDefault();
  }

  /** Steps from the selection, or from the middle of the view if the user has panned away from it. */
  #step(by: number) {
    const { operations } = this.#layout;
    let at = operations.findIndex(({ index }) => index === this.#selected);
    if (operations[at].right < this.#from || operations[at].left > this.#from + this.#units) at = operations.findLastIndex(({ left }) => left <= this.#center);
    this.#select(operations[clamp(at + by, 0, operations.length - 1)].index);
  }

  #showContradiction() {
    for (const [index, { culprit }] of this.#cited) if (culprit) this.#showWithKey(index);
  }

  #showWithKey(index: number) {
    const key = this.#timeline.key[index];
    if (this.#timeline.keys.length > 1 && this.#keys.value !== String(key)) {
      this.#listKey(key);
      this.#keys.value = String(key);
      this.#filter();
    }
    this.#select(index);
  }

  #showLine(line: number) {
    const completed = this.#timeline.end_line.indexOf(line);
    const index = completed < 0 ? Math.max(0, this.#timeline.start_line.findLastIndex((start) => start <= line)) : completed;
    if (this.#keys.value) this.#showWithKey(index);
    else this.#select(index);
  }

  /** Wraps around at either end. */
  #showFault(direction: "previous" | "next") {
    const { faults } = this.#layout;
    const fault = direction === "next" ? (faults.find(({ left }) => left > this.#center) ?? faults[0]) : (faults.findLast(({ left }) => left < this.#center) ?? faults[faults.length - 1]);
    this.#detail.textContent = describeFault(this.#timeline.faults[fault.index]);
    this.#moveTo(fault.left);
  }

  #listKey(key: number) {
    if (key >= LISTED_KEYS_MAX && this.#keys.value !== String(key)) this.#keys.options[LISTED_KEYS_MAX + 1] = new Option(this.#timeline.keys[key], String(key));
  }

  #filter() {
    this.#layout = layOut(this.#timeline, this.#keys.value ? Number(this.#keys.value) : undefined);
    this.#fit();
    this.#drawOverview();
  }

  /** Selects an operation or, if the filter hides it, one near it. */
  #select(wanted: number, { pans = true } = {}) {
    const { operations } = this.#layout;
    const { index, left, lane } = operations.findLast(({ index }) => index <= wanted) ?? operations[0];
    this.#selected = index;
    this.#listKey(this.#timeline.key[index]);
    this.#detail.textContent = describe(this.#timeline, index);
    this.#moveTo(pans ? left : this.#center);
    // `scrollIntoView` would also scroll the dialog, away from the verdict.
    if (pans) this.#plot.scrollTop = (lane + 0.5) * SIZES.lane - this.#plot.clientHeight / 2;
  }

  /** Stretches a short history over the whole width. */
  #fit() {
    this.#unitPx = clamp(this.#widthPx / (this.#layout.lines.length + LABEL_UNITS), UNIT_PX.initial, UNIT_PX.max);
  }

  #zoom(factor: number) {
    this.#unitPx = clamp(this.#unitPx * factor, UNIT_PX.min, UNIT_PX.max);
    this.#draw();
  }

  #resize() {
    if ([0, this.#widthPx].includes(this.#plot.clientWidth)) return;
    this.#widthPx = this.#plot.clientWidth;
    this.#draw();
  }

  #moveTo(center: number) {
    const { lines } = this.#layout;
    this.#center = clamp(center, 0, lines.length - 1);
    const unit = Math.round(this.#center);
    Object.assign(this.#slider, { max: lines.length - 1, value: unit, ariaValueText: say(`line ${lines[unit]}`, `第 ${lines[unit]} 行`) });
    this.#draw();
  }

  #draw() {
    this.#plot.replaceChildren(...drawPlot({ timeline: this.#timeline, layout: this.#layout, cited: this.#cited, selected: this.#selected, from: this.#from, units: this.#units, unitPx: this.#unitPx }));
  }

  #drawOverview() {
    this.#overview.replaceChildren(...drawOverview(this.#layout, this.#cited));
  }
}

function legend() {
  const sample = (...look: Parameters<typeof lookOf>) => toElement(shape("svg", { "aria-hidden": "true" }, drawBar({ lane: 0, left: 1, right: 20, ...lookOf(...look) }, { lane: 10, bar: 9, font: 0 })));
  const entries = [
    [sample("ok"), say("ok", "成功")],
    [sample("failed"), say("failed: no effect", "失败：未生效")],
    [sample("unknown"), say("unknown: may take effect later", "未知：可能稍后生效")],
    [sample("ok", { culprit: true }), say("impossible result", "不可能的结果")],
    [html("span", { className: "history-fault" }), say("fault", "故障")],
  ];
  return html("ul", { className: "history-row history-legend hint" }, ...entries.map((entry) => html("li", {}, ...entry)));
}
