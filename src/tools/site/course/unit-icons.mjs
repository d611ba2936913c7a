// @ts-check
// A small picture for each unit of the map. `styles/unit-icons.css` has the colors.

/** @type {(tone: string, x: number, y: number, radius?: number) => string} */
const node = (tone, x, y, radius = 4) => `<circle class="${tone}" cx="${x}" cy="${y}" r="${radius}"/>`;
/** @type {(tone: string, x: number, y: number, width: number, height: number) => string} */
const box = (tone, x, y, width, height) => `<rect class="${tone}" x="${x}" y="${y}" width="${width}" height="${height}" rx="2"/>`;
/** @type {(tone: string, path: string) => string} */
const line = (tone, path) => `<path class="${tone}" d="${path}"/>`;

/** @type {Record<string, string[]>} */
const SHAPES = {
  time: [line("wire", "M1 8h38M1 32h38"), line("member", "M8 8l11 24L31 11m-6 2 6-2 1 6"), node("member", 8, 8), node("leader", 19, 32)],
  copies: [2, 15, 28].flatMap((x) => [box(x < 28 ? "leader" : "wire", x, 6, 10, 8), box("member", x, 16, 10, 8), box("member", x, 26, 10, 8)]),
  consensus: [line("wire", "M4 19 20 7l16 12M11 34l9-27 9 27"), node("leader", 20, 7, 6), node("member", 4, 19), node("member", 36, 19), node("member", 11, 34), node("member", 29, 34)],
  coordination: [node("member set", 14, 20, 13), node("contender set", 26, 20, 13), node("leader", 20, 20), node("member", 7, 20, 3), node("contender", 33, 20, 3)],
  atomicity: [line("wire", "M6 30 20 9l14 21M20 9v21"), box("leader", 12, 4, 16, 10), ...[1, 15, 29].map((x) => box("member", x, 27, 10, 9))],
  ring: [node("wire set", 20, 21, 15), line("leader", "M20 6a15 15 0 0 1 13 22"), node("member", 20, 6), node("leader", 33, 28, 5), node("contender", 7, 28)],
  scale: [line("wire", "M6 20 33 6M6 20h27M6 20l27 14"), node("leader", 6, 20, 5), ...[1, 15, 29].map((y) => box("member", 28, y, 11, 10))],
};

/** @type {(unit: string) => string} */
export const unitIcon = (unit) => `<svg class="unit-icon" viewBox="0 0 40 40" aria-hidden="true">${(SHAPES[unit] ?? SHAPES.consensus).join("")}</svg>`;
