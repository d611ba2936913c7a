// @ts-check
// SVG as data, because the site build draws timelines too, and has no DOM.

/** @typedef {{ tag: string, attributes: Record<string, string | number>, children: (Shape | string)[] }} Shape */

/** @type {(tag: string, attributes: Shape["attributes"], ...children: (Shape | string | false | undefined)[]) => Shape} */
export const shape = (tag, attributes, ...children) => ({ tag, attributes, children: children.flatMap((child) => child || []) });

/** @type {(shape: Shape) => SVGElement} */
export function toElement({ tag, attributes, children }) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children.map((child) => (typeof child === "string" ? child : toElement(child))));
  return element;
}

/** @param {string | number} text */
const escape = (text) => String(text).replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/** @type {(shape: Shape | string) => string} */
export function toMarkup(shape) {
  if (typeof shape === "string") return escape(shape);
  const attributes = Object.entries(shape.attributes).map(([name, value]) => ` ${name}="${escape(value)}"`);
  return `<${shape.tag}${attributes.join("")}>${shape.children.map(toMarkup).join("")}</${shape.tag}>`;
}

/**
 * An estimate, in pixels.
 * @type {(text: string, font: number) => number}
 */
export const textWidth = (text, font) => [...text].reduce((sum, letter) => sum + (letter > "\u2000" ? 1 : " :.,il".includes(letter) ? 0.34 : 0.62), 0) * font;

/** @type {(text: string, width: number, font: number) => string} */
export function clipped(text, width, font) {
  if (textWidth(text, font) <= width) return text;
  let used = font;
  const kept = [...text].filter((letter) => (used += textWidth(letter, font)) <= width);
  return kept.length ? `${kept.join("")}…` : "";
}
