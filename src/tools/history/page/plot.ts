// Draws a part of the timeline, and the overview of all of it. The number of elements does not grow with the history.

import { html } from "../../../web/embed/dom.ts";
import { type Bar, drawBar } from "../../../web/timeline/draw.js";
import { clipped, shape, toElement } from "../../../web/timeline/shapes.js";
import type { Item, Layout } from "./layout.ts";
import { box, say } from "./parts.ts";
import type { Cited, Fault, Outcome, Timeline } from "./types.ts";

export const SIZES = { lane: 32, bar: 11, font: 12 };
const FAULT_LANE_PX = 22;
const TICK_PX = 130;
/** Below this many pixels for each unit, labels have no room. */
const LABELED_PX = 6;
const DRAWN_MAX = 1000;
const OVERVIEW_CELLS = 400;

export interface Scene {
  timeline: Timeline;
  layout: Layout;
  /** By the index of the operation. */
  cited: Map<number, Cited>;
  selected: number;
  /** The visible part of the axis. */
  from: number;
  units: number;
  unitPx: number;
}

export const outcomeText = (outcome: Outcome) => ({ ok: say("ok", "成功"), failed: say("failed", "失败"), mismatch: say("saw another value", "值不匹配"), unknown: say("outcome unknown", "结果未知") })[outcome];

export const linesText = (from: number, to?: number | null) => (to ? say(`lines ${from}–${to}`, `第 ${from}–${to} 行`) : say(`from line ${from}`, `自第 ${from} 行起`));

export const describeFault = ({ name, detail, start, end }: Fault) => [say(`Fault: ${name}`, `故障：${name}`), detail, linesText(start.line, end?.line)].filter(Boolean).join(" · ");

export function describe(timeline: Timeline, index: number) {
  const [process, key, time] = [timeline.process[index], timeline.keys[timeline.key[index]], timeline.time_ms[index]];
  const parts = [
    say(`Process ${process}: `, `进程 ${process}：`) + timeline.label[index],
    key && say(`key ${key}`, `键 ${key}`),
    outcomeText(timeline.outcome[index]),
    timeline.error[index],
    linesText(timeline.start_line[index], timeline.end_line[index]),
    time !== null && `${(time / 1000).toFixed(3)} s`,
  ];
  return parts.filter(Boolean).join(" · ");
}

export function lookOf(outcome: Outcome, cited?: { culprit: boolean }): Pick<Bar, "tone" | "isHollow" | "isOpen"> {
  const tone = ({ ok: "blue", failed: "plain", mismatch: "plain", unknown: "plum" } as const)[outcome];
  return { tone: cited ? (cited.culprit ? "wrong" : "cited") : tone, isHollow: tone === "plain", isOpen: outcome === "unknown" };
}

export function drawPlot({ timeline, layout, cited, selected, from, units, unitPx }: Scene) {
  const x = (unit: number) => (unit - from) / units;
  const visible = (items: Item[]) => items.filter((item) => item.right >= from && item.left <= from + units).slice(-DRAWN_MAX);
  const lanes = html("div", { className: "history-lanes", ariaHidden: "true" });
  const head = html("div", { className: "history-axis", ariaHidden: "true" });
  const put = (top: number, element: HTMLElement, title = "") => {
    element.style.top = `${top}px`;
    head.append(Object.assign(element, { title }));
  };

  const step = Math.ceil(TICK_PX / unitPx);
  for (let unit = Math.ceil(Math.max(from, 0) / step) * step; unit < Math.min(from + units - step / 2, layout.lines.length); unit += step) {
    put(0, box("history-tick", x(unit), x(unit + step), say(`line ${layout.lines[unit]}`, `第 ${layout.lines[unit]} 行`)));
  }
  for (const item of visible(layout.faults)) {
    const fault = timeline.faults[item.index];
    put((item.lane + 1) * FAULT_LANE_PX, box("history-fault", x(item.left), x(item.right), fault.name), describeFault(fault));
    lanes.append(box("history-band", x(item.left), x(item.right)));
  }
  head.style.height = `${(layout.faultLanes + 1) * FAULT_LANE_PX}px`;

  const operations = visible(layout.operations);
  const px = (unit: number) => Math.max(0, Math.min(unit - from, units)) * unitPx;
  const bars = operations.map(({ index, lane, left, right, room }) => {
    const mark = cited.get(index);
    const text = unitPx < LABELED_PX ? "" : clipped(`${mark ? `${mark.letter} · ` : ""}${timeline.process[index]}: ${timeline.label[index]}`, px(room) - px(left), SIZES.font);
    const words = { title: describe(timeline, index), ...(mark ? { strong: text } : { label: text }) };
    return drawBar({ id: index, lane, left: px(left), right: px(right), isSelected: index === selected, ...words, ...lookOf(timeline.outcome[index], mark) }, SIZES);
  });
  lanes.append(toElement(shape("svg", { width: "100%", height: (1 + Math.max(0, ...operations.map(({ lane }) => lane))) * SIZES.lane + 6 }, ...bars)));
  return [head, lanes];
}

export function drawOverview({ operations, faults, lines }: Layout, cited: Map<number, Cited>) {
  const bands: { left: number; right: number }[] = [];
  for (const { left, right } of faults) {
    const last = bands.at(-1);
    if (last && left - last.right < lines.length / OVERVIEW_CELLS) last.right = Math.max(last.right, right);
    else bands.push({ left, right });
  }
  const culprits = operations.filter(({ index }) => cited.get(index)?.culprit);
  const end = Math.max(lines.length - 1, 1);
  const draw = (className: string, items: typeof bands) => items.map(({ left, right }) => box(className, left / end, right / end));
  return [...draw("history-band", bands), ...draw("history-mark", culprits)];
}
