// Draws a part of the timeline, and the overview of all of it. The number of elements does not grow with the history.

import { html } from "../../embed/dom.ts";
import type { Layout, Placed } from "./layout.ts";
import { box, say } from "./parts.ts";
import type { Cited, Fault, Timeline } from "./types.ts";

const LANE_PX = 30;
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

const linesText = (from: number, to?: number | null) => (to ? say(`lines ${from}–${to}`, `第 ${from}–${to} 行`) : say(`from line ${from}`, `自第 ${from} 行起`));

export const describeFault = ({ name, detail, start, end }: Fault) => [say(`Fault: ${name}`, `故障：${name}`), detail, linesText(start.line, end?.line)].filter(Boolean).join(" · ");

export function describe(timeline: Timeline, index: number) {
  const outcomes = { ok: say("ok", "成功"), failed: say("failed", "失败"), mismatch: say("saw another value", "看到了其他值"), unknown: say("outcome unknown", "结果未知") };
  const [process, key, time] = [timeline.process[index], timeline.keys[timeline.key[index]], timeline.time_ms[index]];
  const parts = [
    say(`Process ${process}: `, `进程 ${process}：`) + timeline.label[index],
    key && say(`key ${key}`, `键 ${key}`),
    outcomes[timeline.outcome[index]],
    timeline.error[index],
    linesText(timeline.start_line[index], timeline.end_line[index]),
    time !== null && `${(time / 1000).toFixed(3)} s`,
  ];
  return parts.filter(Boolean).join(" · ");
}

export function drawPlot({ timeline, layout, cited, selected, from, units, unitPx }: Scene) {
  const x = (unit: number) => (unit - from) / units;
  const visible = (items: Placed[]) => items.filter((item) => item.to >= from && item.from <= from + units).slice(-DRAWN_MAX);
  const lanes = html("div", { className: "history-lanes", ariaHidden: "true" });
  const head = html("div", { className: "history-axis", ariaHidden: "true" });
  const put = (parent: HTMLElement, top: number, element: HTMLElement, title = "") => {
    element.style.top = `${top}px`;
    return parent.appendChild(Object.assign(element, { title }));
  };

  const step = Math.ceil(TICK_PX / unitPx);
  for (let unit = Math.ceil(Math.max(from, 0) / step) * step; unit < Math.min(from + units - step / 2, layout.lines.length); unit += step) {
    put(head, 0, box("history-tick", x(unit), x(unit + step), say(`line ${layout.lines[unit]}`, `第 ${layout.lines[unit]} 行`)));
  }
  for (const item of visible(layout.faults)) {
    const fault = timeline.faults[item.index];
    put(head, (item.lane + 1) * FAULT_LANE_PX, box("history-fault", x(item.from), x(item.to), fault.name), describeFault(fault));
    lanes.append(box("history-band", x(item.from), x(item.to)));
  }
  head.style.height = `${(layout.faultLanes + 1) * FAULT_LANE_PX}px`;

  const operations = visible(layout.operations);
  for (const { index, lane, ...item } of operations) {
    const mark = cited.get(index);
    const classes = `is-${timeline.outcome[index]} ${mark ? (mark.culprit ? "is-culprit" : "is-cited") : ""} ${index === selected ? "is-selected" : ""}`;
    const parts = [box(`history-bar ${classes}`, x(item.from), x(item.to))];
    if (unitPx >= LABELED_PX) parts.push(box(`history-label ${classes}`, x(item.from), x(item.room), `${mark ? `${mark.letter} · ` : ""}${timeline.process[index]}: ${timeline.label[index]}`));
    for (const part of parts) put(lanes, lane * LANE_PX, part, describe(timeline, index)).dataset.operation = String(index);
  }
  lanes.style.height = `${(1 + Math.max(0, ...operations.map(({ lane }) => lane))) * LANE_PX + 6}px`;
  return [head, lanes];
}

export function drawOverview({ operations, faults, lines }: Layout, cited: Map<number, Cited>) {
  const bands: { from: number; to: number }[] = [];
  for (const { from, to } of faults) {
    const last = bands.at(-1);
    if (last && from - last.to < lines.length / OVERVIEW_CELLS) last.to = Math.max(last.to, to);
    else bands.push({ from, to });
  }
  const culprits = operations.filter(({ index }) => cited.get(index)?.culprit);
  const end = Math.max(lines.length - 1, 1);
  const draw = (className: string, items: typeof bands) => items.map(({ from, to }) => box(className, from / end, to / end));
  return [...draw("history-band", bands), ...draw("history-mark", culprits)];
}
