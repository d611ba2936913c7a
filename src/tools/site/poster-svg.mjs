// @ts-check
// Edits the text of a poster as `src/view/draw/svg.rs` writes it: one element per line, with every attribute spelled out.

/**
 * A poster's colours are `var(--NAME,light-dark(LIGHT,DARK))`. This defines those properties for browsers without `light-dark()`,
 * where the poster is an image of its own and would be black.
 * @param {string} svg
 */
export function withFallbackColours(svg) {
  const colours = [...svg.matchAll(/var\((--[\w-]+),light-dark\((#\w+),(#\w+)\)\)/g)];
  /** @param {number} side */
  const rule = (side) => `svg:root{${[...new Set(colours.map((colour) => `${colour[1]}:${colour[side]}`))].join(";")}}`;
  const style = `@supports not (color:light-dark(#000,#fff)){${rule(2)}@media (prefers-color-scheme:dark){${rule(3)}}}`;
  return svg.replace(/<\/svg>\s*$/, (end) => `<style>${style}</style>${end}`);
}

/**
 * The same poster for any viewer, as `src/tools/cli/poster.rs` writes it. CairoSVG and WeasyPrint paint custom properties black.
 * @param {string} svg
 */
export function withPlainColours(svg) {
  /** @type {Set<string>} */
  const rules = new Set();
  const plain = svg.replace(/ (fill|stroke)="var\(--[\w-]+,light-dark\((#\w+),(#\w+)\)\)"/g, (_, name, light, dark) => {
    rules.add(`.lamplight-poster [${name}='${light}']{${name}:${dark}}`);
    return ` ${name}="${light}"`;
  });
  const style = `<style>@media (prefers-color-scheme:dark){${[...rules].join("")}}</style>`;
  return plain.replace(' style="color-scheme:light dark"', ' class="lamplight-poster"').replace(/<\/svg>\s*$/, (end) => style + end);
}

/**
 * The same image in fewer bytes. It drops tooltips and default values, and the most frequent fill and font size are inherited
 * from the root.
 * @param {string} svg
 */
export function minified(svg) {
  const headEnd = svg.indexOf("</title>") + "</title>".length;
  let head = svg.slice(0, headEnd);
  let body = svg
    .slice(headEnd)
    .replace(/<title>[^<]*<\/title>|\n/g, "")
    .replace(/ (font-weight="400"|text-anchor="start"|stroke-width="1"|rx="0")/g, "")
    .replace(/<(text|rect) transform="translate\((\S+) (\S+)\)"/g, '<$1 x="$2" y="$3"');
  for (const pattern of [/ fill="[^"]*"/g, / font-size="[^"]*"/g]) {
    /** @type {Map<string, number>} */
    const bytes = new Map();
    for (const [attribute] of body.matchAll(pattern)) bytes.set(attribute, (bytes.get(attribute) ?? 0) + attribute.length);
    const [inherited] = [...bytes].sort(([, one], [, other]) => other - one)[0] ?? [];
    if (!inherited) continue;
    head = head.replace("<svg", `<svg${inherited}`);
    body = body.replaceAll(inherited, "");
  }
  return head + body;
}

/**
 * A picture without its key, which is its last layer and its lowest part.
 * @param {string} svg
 */
export function withoutKey(svg) {
  const [layer, top] = /<g class="legend">\n<g transform="translate\(\S+ ([\d.]+)\)">[^]*(?=<\/svg>)/.exec(svg) ?? [];
  if (!layer) return svg;
  return svg.replace(layer, "").replace(/viewBox="0 0 (\S+) [^"]+" width="[^"]+" height="[^"]+"/, `viewBox="0 0 $1 ${top}" width="$1" height="${top}"`);
}
