// Places operations and faults on an axis with one unit for each of their events. Linearizability depends only on that order.

import { type Placed, assignLanes } from "../../../web/timeline/layout.ts";
import type { Timeline } from "./types.ts";

/** Further lanes would be too many to draw, so the last one takes the rest. */
const LANES_MAX = 100;
const FAULT_LANES_MAX = 4;
/** How many units an operation keeps for its label, however short it is. */
export const LABEL_UNITS = 7;

export interface Item extends Placed {
  /** The index of the operation or fault. */
  index: number;
}

export interface Layout {
  operations: Item[];
  faults: Item[];
  faultLanes: number;
  /** The line of the file at each unit of the axis. */
  lines: number[];
}

/** The faults, and the operations on one key or on all. */
export function layOut(timeline: Timeline, key?: number): Layout {
  const indices = [...timeline.key.keys()].filter((index) => key === undefined || timeline.key[index] === key);
  // Events count from 1, so slot 0 absorbs the missing ones.
  const lastOperationEvent = timeline.end.reduce<number>((last, end) => Math.max(last, end ?? 0), timeline.start.at(-1) ?? 0);
  const lineOf = new Uint32Array(1 + timeline.faults.reduce((last, { start, end }) => Math.max(last, (end ?? start).event), lastOperationEvent));
  for (const index of indices) {
    lineOf[timeline.start[index]] = timeline.start_line[index];
    lineOf[timeline.end[index] ?? 0] = timeline.end_line[index] ?? 0;
  }
  for (const { start, end } of timeline.faults) {
    lineOf[start.event] = start.line;
    lineOf[end?.event ?? 0] = end?.line ?? 0;
  }
  const lines: number[] = [];
  const unitOf = lineOf.map((line) => line && lines.push(line) - 1);
  const place = (index: number, start: number, end?: number | null) => ({ index, left: unitOf[start], right: end ? unitOf[end] : Infinity, lane: 0, room: Infinity });
  const operations = indices.map((index) => place(index, timeline.start[index], timeline.end[index]));
  const faults = timeline.faults.map(({ start, end }, index) => place(index, start.event, end?.event));
  // Jepsen replaces a process after each timeout, so a lane for each process would not fit.
  assignLanes(operations, LANES_MAX, LABEL_UNITS);
  return { operations, faults, faultLanes: assignLanes(faults, FAULT_LANES_MAX), lines };
}
