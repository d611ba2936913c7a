// Translates primitives and motions to SVG presentation attributes, which a strict CSP allows.

import type { Item, Motion, Point, Shape } from "./display-list.ts";

/** An undefined value removes the attribute. */
export type Attributes = Record<string, string | number | boolean | undefined>;

const colour = (paint?: string) => paint && `var(--${paint})`;
const pair = ([x, y]: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`;

function geometry(shape: Shape): Attributes {
  switch (shape.type) {
    case "rect":
      return { width: shape.width, height: shape.height, rx: shape.radius };
    case "circle":
      return { r: shape.radius };
    case "path":
      return { d: shape.d };
    case "text":
      return { "font-size": shape.font.size, "font-weight": shape.font.weight, "text-anchor": shape.anchor };
    case "group":
      return {};
  }
}

/** The attributes of an item that do not depend on time. */
export function staticAttributes({ key, class: className, at, shape, style = {} }: Item): Attributes {
  return {
    ...geometry(shape),
    "data-key": key,
    class: className,
    transform: at && `translate(${pair(at)})`,
    fill: colour(style.fill),
    stroke: colour(style.stroke),
    "stroke-width": style.width,
    "stroke-dasharray": style.dash?.join(" "),
    "stroke-linecap": style.round ? "round" : undefined,
    opacity: style.opacity,
  };
}

/** The attributes that a motion sets at a time. Mirrors `scene::draw::Motion`. */
export function motionAttributes({ effect, points, from_us: from, to_us: to, span = [0, 1], phase }: Motion, timeUs: number): Attributes {
  const elapsed = Math.max(0, timeUs - from) / Math.max(1, to - from);
  const progress = phase === undefined ? span[0] + (span[1] - span[0]) * (timeUs >= to ? 1 : elapsed) : (phase + elapsed) % 1;
  if (effect === "countdown") {
    // A round cap would leave a dot where the stroke has no length.
    return { pathLength: 1, "stroke-dasharray": "1 2", "stroke-dashoffset": progress < 1 ? progress.toFixed(4) : 1.5 };
  }
  const legs = progress * (points.length - 1);
  const [start = [0, 0], end = start] = points.slice(Math.floor(legs));
  const position: Point = [start[0] + (end[0] - start[0]) * (legs % 1), start[1] + (end[1] - start[1]) * (legs % 1)];
  if (effect === "travel") return { transform: `translate(${pair(position)})` };
  return { d: `M${[...points.slice(0, Math.ceil(legs)), position].map(pair).join("L")}` };
}
