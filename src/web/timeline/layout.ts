// Places operations on a horizontal axis, and in lanes. The axis keeps the order of events and not their times, because
// linearizability depends only on that order, and an operation is often a thousandth of a run.

/** The least distance between two events, in pixels. */
export const GAP = 12;

export interface Placed {
  left: number;
  right: number;
  lane: number;
  /** Where the next item of its lane starts. */
  room: number;
}

export interface Interval {
  client: string;
  start: number;
  end: number | null;
  point?: { step: number; order: number } | null;
  labelWidth: number;
}

/** Gives each item the first free lane, and returns how many there are. The last lane takes what does not fit. */
export function assignLanes(items: Placed[], lanesMax = Infinity, widthMin = 0) {
  const last: Placed[] = [];
  for (const item of items) {
    const free = last.findIndex(({ left, right }) => right < item.left && left + widthMin <= item.left);
    item.lane = free < 0 ? Math.min(last.length, lanesMax - 1) : free;
    if (last[item.lane]) last[item.lane].room = item.left;
    last[item.lane] = item;
  }
  return last.length;
}

/** Fills at least `widthMin`. `lanes` has the client of each lane. A client gets more than one if its operations overlap. */
export function layOut(clients: string[], intervals: Interval[], barMin: number, widthMin = 0) {
  const bars = intervals.map((interval) => ({ interval, left: 0, dot: 0, right: 0, lane: 0, room: Infinity }));
  const events = bars.flatMap((bar) => {
    const { start, point, end } = bar.interval;
    // Within a step, older operations take effect and end before new ones start.
    const event = (edge: "left" | "dot" | "right", step: number, phase: number) => ({ bar, edge, step, phase: phase + (step === start ? 3 : 0) });
    return [event("left", start, -1), ...(point ? [event("dot", point.step, 0)] : []), ...(end === null ? [] : [event("right", end, 1)])];
  });
  events.sort((a, b) => a.step - b.step || a.phase - b.phase || (a.bar.interval.point?.order ?? 0) - (b.bar.interval.point?.order ?? 0));

  /** Returns the width that it takes. Spare room goes into the bars, most of it directly after a start. */
  const place = (spare: number) => {
    const labelEnds = new Map<string, number>();
    let next = GAP / 2;
    for (const { bar, edge } of events) {
      const { client, labelWidth } = bar.interval;
      bar[edge] = Math.max(next, { left: labelEnds.get(client) ?? 0, dot: 0, right: bar.left + barMin }[edge]);
      next = bar[edge] + GAP + (edge === "left" ? spare : spare / 5);
      if (edge === "left") labelEnds.set(client, bar.left + labelWidth + GAP / 3);
    }
    return Math.max(next, ...labelEnds.values());
  };
  let spare = 0;
  for (let more = widthMin / 2; more >= 1; more /= 2) if (place(spare + more) <= widthMin) spare += more;
  const needed = place(spare);
  const width = Math.max(needed, widthMin);
  for (const { bar, edge } of events) bar[edge] *= width / needed;
  for (const bar of bars) if (bar.interval.end === null) bar.right = width - 1;

  const lanes: string[] = [];
  for (const client of clients) {
    const own = bars.filter(({ interval }) => interval.client === client);
    const count = assignLanes(own);
    for (const bar of own) bar.lane += lanes.length;
    lanes.push(...Array<string>(count).fill(client));
  }
  return { bars, lanes, width, events: events.map(({ bar, edge, step }) => ({ step, x: bar[edge] })) };
}
