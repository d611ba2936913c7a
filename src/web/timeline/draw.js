// @ts-check
// Draws every history timeline: operations as bars in lanes. It needs no style sheet apart from the palette's variables.

import { shape } from "./shapes.js";

/** @import { Shape } from "./shapes.js" */
/**
 * @typedef {keyof typeof TONES} Tone
 * @typedef {{ lane: number, bar: number, font: number }} Sizes Heights in pixels.
 *
 * @typedef {object} Bar
 * @property {number} lane
 * @property {number} left
 * @property {number} right
 * @property {Tone} tone
 * @property {number} [id] What `operationAt` returns.
 * @property {string} [label]
 * @property {string} [strong] The bold end of the label.
 * @property {string} [title]
 * @property {boolean} [isHollow] It changes nothing.
 * @property {boolean} [isOpen] Its outcome is not known.
 * @property {boolean} [isSelected]
 * @property {{ x: number, order?: number }} [point] Its linearization point.
 */

/** The palette's names for a line and for a fill. */
const TONES = {
  plain: ["muted", "soft"],
  cited: ["ink", "edge"],
  blue: ["member", "member-soft"],
  green: ["good", "good-soft"],
  plum: ["contender", "contender-soft"],
  violet: ["owner3", "owner3-soft"],
  amber: ["amber-text", "amber-soft"],
  wrong: ["bad", "bad-soft"],
};

/** @type {Tone[]} */
const VALUE_TONES = ["blue", "green", "plum", "amber", "violet"];

/**
 * @param {number} position Among the written values, or -1 for a value that was never written.
 * @returns {Tone}
 */
export const valueTone = (position) => VALUE_TONES[position % VALUE_TONES.length] ?? "plain";

/** @param {Tone} tone */
export const colorOf = (tone) => `var(--${TONES[tone][0]})`;

/**
 * The vertical center of a lane's bars.
 * @type {(lane: number, sizes: Sizes) => number}
 */
export const laneY = (lane, sizes) => (lane + 0.5) * sizes.lane + sizes.font / 2 + 1;

/** @type {(bar: Bar, sizes: Sizes, unit?: "" | "%") => Shape} */
export function drawBar({ lane, left, right, tone, id, label, strong, title, isHollow, isOpen, isSelected, point }, sizes, unit = "") {
  const y = laneY(lane, sizes);
  const top = y - sizes.bar / 2;
  const box = { x: left + unit, y: top, width: Math.max(right - left, 2) + unit, height: sizes.bar, rx: Math.min(sizes.bar / 3, 8) };
  const paint = { fill: `var(--${isHollow ? "raised" : TONES[tone][1]})`, stroke: colorOf(tone), "stroke-width": tone === "wrong" ? 2 : 1.5, "stroke-dasharray": isOpen ? "5 3" : "none" };
  return shape(
    "g",
    { class: `operation is-${tone}`, fill: colorOf(tone), "font-size": sizes.font, ...(id !== undefined && { "data-operation": id, cursor: "pointer" }) },
    title && shape("title", {}, title),
    isSelected && shape("rect", { ...box, stroke: "var(--focus)", "stroke-width": 7 }),
    shape("rect", { ...box, ...paint }),
    (label || strong) && shape("text", { x: box.x, y: top - sizes.font / 3 - 1 }, label, strong && shape("tspan", { "font-weight": 700 }, strong)),
    point && shape("circle", { cx: point.x + unit, cy: y, r: Math.max(sizes.bar / 4.5, 3.5) }),
    point?.order !== undefined && shape("text", { x: point.x + unit, y: top + sizes.bar + 10, "font-size": 9, "text-anchor": "middle" }, String(point.order)),
  );
}

/** @type {(count: number, left: number, right: number, sizes: Sizes) => Shape} */
export const drawLanes = (count, left, right, sizes) => shape("path", { stroke: "var(--edge)", d: Array.from({ length: count }, (_, lane) => `M${left} ${laneY(lane, sizes)}H${right}`).join("") });

/** @type {(name: string, y: number, font: number) => Shape} */
export const drawName = (name, y, font) => shape("text", { y, dy: "0.35em", fill: "var(--ink)", "font-size": font, "font-weight": 600 }, name);

/** @type {(names: string[], sizes: Sizes) => Shape[]} */
export const drawNames = (names, sizes) => names.map((name, lane) => drawName(name, laneY(lane, sizes), sizes.font));

/**
 * The `id` of the bar that an event has hit.
 * @param {Event} event
 */
export function operationAt({ target }) {
  const id = target instanceof Element && target.closest("[data-operation]")?.getAttribute("data-operation");
  return id ? Number(id) : undefined;
}
