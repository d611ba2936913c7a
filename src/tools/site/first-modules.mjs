// @ts-check
// A browser finds a module's imports only after it has fetched that module. A page that preloads them saves four round trips.

/** Only the chunk with the figure exports this. */
const FIGURE_EXPORT = /\bFIGURE_STYLE[,\s]*[^;]*\};?\s*(\/\/.*\s*)?$/;

/**
 * The bundled modules that run before a recording plays, other than `lamplight.js`.
 * @param {(name: string) => string} read
 */
export function firstModules(read) {
  const names = new Set(["lamplight.js"]);
  for (const name of names) {
    for (const [, call, other] of read(name).matchAll(/(?:from|import)\s*(\()?"\.\/([\w-]+\.js)"/g)) {
      if (!call || (other.startsWith("part-") && FIGURE_EXPORT.test(read(other).slice(-500)))) names.add(other);
    }
  }
  return [...names].slice(1);
}
