// The clients' operations as intervals with their linearization points, and the same as a list.

import { html } from "../embed/dom.ts";
import type { ClientHistory, ClientOperation } from "../../view/search/api/properties.d.ts";
import { drawBar, drawLanes, drawNames, operationAt } from "../timeline/draw.js";
import { GAP, layOut } from "../timeline/layout.ts";
import { clipped, shape, textWidth, toElement } from "../timeline/shapes.js";
import { button, hint } from "./controls.ts";
import { count, say, seek } from "./page.ts";

const SIZES = { lane: 48, bar: 12, font: 12 };
const LABEL_PX_MAX = 240;
const NAMES_PX = 26;

const toneOf = ({ anomaly }: ClientOperation) => (anomaly ? (anomaly.allowed ? "is-allowed" : "is-anomaly") : "");

function describe({ client, text, start, end, outcome, point, anomaly }: ClientOperation) {
  const [from, to] = [count(start.step), count(end?.step ?? 0)];
  const sentences = [
    end
      ? say(`${client}: ${text} → ${outcome}, steps ${from} to ${to}.`, `${client}：${text} → ${outcome}，第 ${from} 至 ${to} 步。`)
      : say(`${client}: ${text}, no response since step ${from}.`, `${client}：${text}，自第 ${from} 步起尚无响应。`),
    point && say(`Linearization point ${point.order} is at step ${count(point.step)}.`, `第 ${point.order} 个线性化点位于第 ${count(point.step)} 步。`),
    anomaly && (anomaly.allowed ? say("Allowed anomaly: ", "允许的异常：") : say("Anomaly: ", "异常：")) + anomaly.text,
  ];
  return sentences.filter(Boolean).join(say(" ", ""));
}

const jumpTo = ({ start, end }: ClientOperation) => seek((end ?? start).step);

const labelOf = ({ text, outcome, anomaly }: ClientOperation) => clipped(`${anomaly ? "! " : ""}${text}${outcome === null ? "" : ` → ${outcome}`}`, LABEL_PX_MAX, SIZES.font);

function draw({ clients, operations }: ClientHistory) {
  const intervals = operations.map((one) => ({ ...one, start: one.start.step, end: one.end?.step ?? null, labelWidth: textWidth(labelOf(one), SIZES.font) }));
  const { bars, lanes, width } = layOut(clients, intervals, 4 * GAP);
  const shapes = operations.map((operation, id) => {
    const { anomaly, end, point } = operation;
    const tone = anomaly ? (anomaly.allowed ? "amber" : "wrong") : "blue";
    return drawBar({ ...bars[id], id, tone, label: labelOf(operation), title: describe(operation), isOpen: !end, point: point ? { x: bars[id].dot, order: point.order } : undefined }, SIZES);
  });
  const height = lanes.length * SIZES.lane;
  const label = say("A diagram of the operations in the list below", "下方列表中各操作的示意图");
  const plot = toElement(shape("svg", { width, height, role: "img", "aria-label": label }, drawLanes(lanes.length, 0, width, SIZES), ...shapes));
  plot.onclick = (event) => {
    const id = operationAt(event);
    if (id !== undefined) jumpTo(operations[id]);
  };
  const placed = bars.map(({ left, right, interval }, id) => ({ operation: operations[id], labelEnd: Math.max(right, left + interval.labelWidth) }));
  return { names: toElement(shape("svg", { width: NAMES_PX, height }, ...drawNames(lanes, SIZES))), plot, placed, width };
}

const item = (operation: ClientOperation) => html("li", { className: toneOf(operation) }, Object.assign(button(describe(operation), () => jumpTo(operation), "link-like"), { name: `${operation.client} ${operation.start.step}` }));

export class HistoryView {
  readonly #names = html("div", { ariaHidden: "true" });
  readonly #scroller = html("div", { className: "analysis-intervals", tabIndex: 0, role: "group", ariaLabel: say("Client operations", "客户端操作") });
  readonly #note = hint("");
  readonly #anomalies = html("ul", { className: "analysis-operations" });
  readonly #list = html("ol", { className: "analysis-operations" });
  readonly #details = html("details", { ontoggle: () => this.#fillList() }, html("summary", {}, say("Operations as a list", "以列表显示操作")), this.#list);
  readonly element = html(
    "section",
    { className: "analysis-history", hidden: true },
    html("h2", {}, say("Client operations", "客户端操作")),
    // The arrow keys scroll the diagram here, and do not move the cursor.
    html("div", { className: "analysis-diagram", onkeydown: (event) => void (event.key.startsWith("Arrow") && event.stopPropagation()) }, this.#names, this.#scroller),
    this.#anomalies,
    hint(say("Each bar runs from a request to its response. The axis shows the order of events, not their times.", "每个横条表示从请求到响应的过程。横轴表示事件的先后顺序，而不是时间。")),
    this.#note,
    this.#details,
  );
  #operations: ClientOperation[] = [];
  #drawn = "";

  show(history: ClientHistory) {
    const text = JSON.stringify(history);
    if (text === this.#drawn) return;
    this.#drawn = text;
    this.#operations = history.operations;
    this.element.hidden = !history.operations.length;
    this.#note.textContent = history.note;

    const { names, plot, placed, width } = draw(history);
    this.#names.replaceChildren(names);
    this.#scroller.replaceChildren(plot);
    const anomalies = placed.filter(({ operation }) => operation.anomaly);
    // The last response of a violation is the one that no order explains.
    const shown = anomalies.findLast(({ operation }) => !operation.anomaly?.allowed) ?? anomalies.at(-1);
    this.#scroller.scrollLeft = (shown?.labelEnd ?? width) + GAP - this.#scroller.clientWidth;
    this.#fill(this.#anomalies, shown ? [shown.operation] : []);
    this.#fillList();
  }

  #fillList() {
    this.#fill(this.#list, this.#details.open ? this.#operations : []);
  }

  #fill(list: HTMLElement, operations: ClientOperation[]) {
    const focused = list.querySelector<HTMLButtonElement>(":focus")?.name;
    list.replaceChildren(...operations.map(item));
    if (focused) ([...list.querySelectorAll("button")].find(({ name }) => name === focused) ?? this.#scroller).focus({ preventScroll: true });
  }
}
