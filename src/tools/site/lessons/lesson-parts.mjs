// @ts-check
// Resolves a lesson's `@parts` lines: what the picture shows at each step, and what it keeps room for.

/** @typedef {{ shown: string[], reserved: string[] }} Parts */

/** @param {string[]} words */
const isAddition = ([first = ""]) => first.startsWith("+");

/** @param {string[]} words */
export const partNames = (words) => words.filter((word) => word !== "none").map((word) => word.replace(/^\+/, ""));

/**
 * The choice at each step. It is undefined before the first `@parts`, where the picture is whole.
 * @param {(string[] | undefined)[]} lines The words of each step's line, if it has one.
 * @returns {(Parts | undefined)[]}
 */
export function resolveParts(lines) {
  /** @type {string[] | undefined} */
  let shown;
  return lines.map((words, at) => {
    if (words) shown = [...(isAddition(words) ? (shown ?? []) : []), ...partNames(words)];
    const later = lines.slice(at + 1).filter((line) => line !== undefined);
    const end = later.findIndex((line) => !isAddition(line));
    return shown && { shown, reserved: later.slice(0, end < 0 ? undefined : end).flatMap(partNames) };
  });
}

/**
 * The optional parts that the picture has at the cursor. A part inside another is listed only while that one is shown.
 * @param {import("./lesson-panels.mjs").Drawable} cluster
 * @param {Parts} [parts]
 * @returns {Promise<string[]>}
 */
export const offeredParts = async (cluster, parts) => JSON.parse(await cluster.draw({ picture: "parts", parts }));

/**
 * The height that the picture needs on a phone, in pixels. A low stage keeps every part that the author has chosen.
 * @param {import("./lesson-panels.mjs").Drawable} cluster
 * @param {Parts} parts
 */
export async function leastHeight(cluster, parts) {
  const request = { picture: "stage", composed: true, has_controls: parts.shown.includes("controls"), width: 375, height: 200, parts };
  /** @type {import("../../../web/embed/display-list.ts").DisplayList} */
  const { height, scale } = JSON.parse(await cluster.draw(request));
  return Math.ceil(height * scale);
}
