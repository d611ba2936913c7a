// Draws a run's reads and writes above the "one copy": the value that each key has, given a point for each operation.

import { type Access, knownAt, matches, observes, spread, valueAfter } from "./accesses.ts";
import { type Sizes, type Tone, colorOf, drawBar, drawLanes, drawName, drawNames, laneY, valueTone } from "./draw.js";
import { GAP, layOut } from "./layout.ts";
import { type Shape, clipped, shape, textWidth } from "./shapes.js";
import { type Say, describe, labelOf, plain } from "./words.ts";

/** Between the lanes and the first band, and below each band. */
const CAPTION_PX = 22;
const BAND_GAP_PX = 10;

export interface Scene {
  /** Operations after the cursor only take up room, so that nothing moves when they appear. */
  recorded: Access[];
  known: Access[];
  orders: Map<string, Access[]>;
  step: number;
  initial: string;
  /** The points that the reader has moved, as fractions of their bars, by position in `known`. */
  moved: Map<number, number>;
  say: Say;
}

export interface Point {
  id: number;
  access: Access;
  left: number;
  right: number;
  x: number;
  y: number;
  /** The one copy's value on either side. */
  before: string;
  after: string;
  isWrong: boolean;
}

export const clamp = (value: number, min: number, max: number) => Math.max(min, Math.min(value, max));

/** Where open bars end: after every event up to the step, and before the next. */
function cursorX(events: { step: number; x: number }[], step: number, width: number) {
  const last = events.findLast((event) => event.step <= step) ?? { step: 0, x: 0 };
  const next = events.find((event) => event.step > step);
  if (!next) return width - 1;
  const from = last.x + Math.max(GAP - 2, (next.x - last.x) / 2);
  return from + ((next.x - from) * (step - last.step)) / (next.step - last.step);
}

function pointsOf(order: Access[], { known, moved, initial }: Scene, bars: { left: number; right: number; lane: number }[], sizes: Sizes): Point[] {
  const ids = order.map((access) => known.indexOf(access));
  const points = spread(ids.map((id) => bars[id])).map((x, at) => {
    const id = ids[at];
    const { left, right, lane } = bars[id];
    const fraction = moved.get(id);
    return { id, access: known[id], left, right, x: fraction === undefined ? x : left + fraction * (right - left), y: laneY(lane, sizes) };
  });
  let value = initial;
  return points.sort((a, b) => a.x - b.x).map((point) => ({ ...point, isWrong: !matches(point.access, value), before: value, after: (value = valueAfter(point.access, value)) }));
}

function drawBand(points: Point[], initial: string, top: number, end: number, { bar, font }: Sizes, toneOf: (value: string) => Tone): Shape[] {
  const changes = [{ x: 0, after: initial }, ...points.filter(({ before, after }) => before !== after)];
  return changes.flatMap(({ x, after }, at) => {
    const right = changes[at + 1]?.x ?? end;
    // An unfinished write that nothing follows may not have taken effect yet.
    const isTentative = changes[at] === points.at(-1) && points.at(-1)?.access.end === null;
    const tone = isTentative ? "plain" : toneOf(after);
    // The value goes into the widest gap between the marks.
    const edges = [x, ...points.map((point) => point.x).filter((mark) => x < mark && mark < right), right];
    const [gap] = edges.slice(1).map((to, index) => ({ from: edges[index], size: to - edges[index] })).sort((a, b) => b.size - a.size);
    const text = clipped(plain(after) + (isTentative ? "?" : ""), right - x - 2, font);
    const middle = gap.size > textWidth(text, font) ? gap.from + gap.size / 2 : (x + right) / 2;
    const ink = tone === "plain" ? "var(--ink)" : "var(--paper)";
    return [
      shape("rect", { x: x + 1, y: top, width: Math.max(right - x - 2, 1), height: bar, rx: 6, fill: tone === "plain" ? "var(--hairline)" : colorOf(tone) }),
      shape("text", { x: middle, y: top + bar / 2, dy: "0.35em", fill: ink, "font-size": font, "font-weight": 600, "text-anchor": "middle" }, text),
    ];
  });
}

/** An arrow says that an open bar has not reached its end. */
const drawGrowth = (x: number, y: number) => shape("path", { d: `M${x + 3} ${y}h16m-6-5l6 5l-6 5`, fill: "none", stroke: "var(--muted)", "stroke-width": 2 });

function drawMark({ x, isWrong }: Point, y: number, { font }: Sizes) {
  const paint = { stroke: colorOf(isWrong ? "wrong" : "green"), "stroke-width": 2, "stroke-linecap": "round", "stroke-linejoin": "round" };
  return shape(
    "g",
    { class: isWrong ? "cross" : "check", transform: `translate(${x} ${y}) scale(${font / 15})`, ...paint },
    shape("circle", { r: 11, fill: "var(--raised)", "stroke-width": 1.5 }),
    shape("path", { d: isWrong ? "M-4-4l8 8m0-8l-8 8" : "M-5 0l3.5 4L5-4", fill: "none" }),
  );
}

/** The lanes' names and the plot are separate, so that the names stay when a long plot scrolls. */
export function drawOneCopy(scene: Scene, room: { width: number; height: number }) {
  const { recorded, known, orders, step, initial, say } = scene;
  const keys = [...new Set(recorded.map(({ key }) => key))];
  const hasKeys = keys.length > 1;
  const clients = [...new Set(recorded.map(({ client }) => client))].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  const values = [...new Set(recorded.filter(({ kind }) => kind !== "read").map(({ value }) => value))];
  const toneOf = (value: string) => valueTone(values.indexOf(value));

  const font = Math.round(clamp(Math.min(room.width / (recorded.length > 5 ? 44 : 25), room.height / 18), 12, 18));
  const namesWidth = Math.ceil(Math.max(...[...clients, ...(hasKeys ? keys.map(plain) : [say("copy")])].map((name) => textWidth(name, font)))) + 4;
  const intervals = knownAt(recorded, Infinity).map((access) => ({ ...access, labelWidth: textWidth(Object.values(labelOf(access, hasKeys, say)).join(""), font) }));
  const { bars: whole, lanes, width, events } = layOut(clients, intervals, font * 1.75, room.width - namesWidth);
  const lane = clamp((room.height - CAPTION_PX - keys.length * BAND_GAP_PX) / (lanes.length + keys.length * 0.45), font + 24, 100);
  const sizes = { lane, bar: Math.min(lane * 0.42, font * 2.2), font };
  const bandTop = (at: number) => lanes.length * lane + CAPTION_PX + at * (sizes.bar + BAND_GAP_PX);
  const height = Math.floor(bandTop(keys.length));

  const now = cursorX(events, step, width);
  const bars = known.map(({ end }, id) => ({ ...whole[id], right: end === null ? now : whole[id].right }));
  const bands = [...orders].map(([key, order]) => ({ key, top: bandTop(keys.indexOf(key)), points: pointsOf(order, scene, bars, sizes) }));
  const points = bands.flatMap((band) => band.points);
  const toneAt = (point: Point) => (point.isWrong ? "wrong" : toneOf(point.access.value));
  const operations = known.map((access, id) => {
    const point = points.find((one) => one.id === id);
    const isHollow = !point || (access.kind === "read" && !point.isWrong);
    return drawBar({ ...bars[id], ...labelOf(access, hasKeys, say), id, point, isHollow, tone: point ? toneAt(point) : "plain", isOpen: access.end === null, title: describe(access, say) }, sizes);
  });
  const plot = shape(
    "svg",
    { width, height, role: "img", "aria-label": known.map((access) => describe(access, say)).join("; ") },
    drawLanes(lanes.length, 0, width, sizes),
    shape("text", { x: width - 2, y: 11, fill: "var(--muted)", "font-size": 12, "text-anchor": "end" }, say("time")),
    ...bands.flatMap(({ points, top }) => points.map((point) => shape("path", { d: `M${point.x} ${point.y}V${top}`, stroke: colorOf(toneAt(point)), "stroke-width": 1.5, "stroke-dasharray": "4 3" }))),
    ...bands.flatMap(({ points, top }) => drawBand(points, initial, top, width, sizes, toneOf)),
    ...operations,
    ...bars.filter((_, id) => known[id].end === null).map((bar) => drawGrowth(now, laneY(bar.lane, sizes))),
    ...bands.flatMap(({ points, top }) => points.filter(({ access }) => observes(access)).map((point) => drawMark(point, top - 2, sizes))),
  );
  const middle = bandTop(0) + sizes.bar / 2;
  const bandNames = hasKeys
    ? [drawName(say("oneCopy"), bandTop(0) - font * 0.8, font - 1), ...bands.map(({ key, top }) => drawName(plain(key), top + sizes.bar / 2, font))]
    : [drawName(say("one"), middle - font / 2, font - 2), drawName(say("copy"), middle + font / 2, font - 2)];
  return { names: shape("svg", { width: namesWidth, height, "aria-hidden": "true" }, ...drawNames(lanes, sizes), ...bandNames), plot, points, now: namesWidth + now };
}
