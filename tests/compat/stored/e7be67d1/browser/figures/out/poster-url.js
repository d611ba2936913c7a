// @ts-check
// Locates the posters when the element is served as a folder. The build replaces this module for bundlers and for the single file.

/** A variable, because bundlers treat `new URL(…, import.meta.url)` as an import. */
const base = import.meta.url;

/**
 * The URL of a poster, or undefined if this build has none.
 * @param {string} path Such as `posters/raft/calm.en.svg`.
 * @returns {Promise<URL | undefined>}
 */
export const posterUrl = async (path) => new URL(path, base);

/**
 * `npx lamplight figures` fills this in, in its copy of this module.
 * @type {import("./prepared.ts").Prepared | undefined}
 */
export const PREPARED = {
  recordings: new Map([["3qzy98tsd",[{"width":680,"height":260,"path":"figures/e16e23cf581eb3c1.bin"},{"width":600,"height":260,"path":"figures/6b12270f21f1207d.bin"},{"width":500,"height":340,"path":"figures/af007d90defcf18a.bin"},{"width":400,"height":340,"path":"figures/5907715d0c3c3b70.bin"},{"width":340,"height":340,"path":"figures/6ddec1827fce107a.bin"},{"width":324,"height":340,"path":"figures/3ad3e53c917a6fcd.bin"}]],["1lrauq095",[{"width":680,"height":360,"path":"figures/59c285dccbf1bd65.bin"},{"width":600,"height":360,"path":"figures/61281e172950d97f.bin"},{"width":500,"height":360,"path":"figures/5b9173dc87b509a3.bin"},{"width":400,"height":408,"path":"figures/d95b03cc2359d3b3.bin"},{"width":340,"height":408,"path":"figures/9a9421c3339feeff.bin"},{"width":324,"height":408,"path":"figures/8c451d459f898a1e.bin"}]],["66iikcpaf",[{"width":680,"height":360,"path":"figures/9303c79ffa8ce700.bin"},{"width":600,"height":360,"path":"figures/12efa1434c7b281b.bin"},{"width":500,"height":360,"path":"figures/25e04c3648c9d94a.bin"},{"width":400,"height":408,"path":"figures/08d4bd1fcb4dac51.bin"},{"width":340,"height":408,"path":"figures/d8f78bd5ee7d0b36.bin"},{"width":324,"height":408,"path":"figures/99024b028bcb2ddb.bin"}]]]),
  posters: new Map([["kr34gwft",[{"width":680,"height":360,"isAnimated":false,"path":"figures/0cfd740949685aeb.svg"},{"width":500,"height":360,"isAnimated":false,"path":"figures/a2121de560d35231.svg"},{"width":324,"height":408,"isAnimated":false,"path":"figures/757847e3bb8b88cd.svg"}]],["3422hl1ly",[{"width":680,"height":360,"isAnimated":false,"path":"figures/8b7a12da0fe25442.svg"},{"width":500,"height":360,"isAnimated":false,"path":"figures/15b4324b655b818d.svg"},{"width":324,"height":408,"isAnimated":false,"path":"figures/89ce298097f31ef2.svg"}]],["43ketvnn2",[{"width":680,"height":360,"isAnimated":false,"path":"figures/94b8f19e6d57560e.svg"},{"width":500,"height":360,"isAnimated":false,"path":"figures/70f1128f9972ebb8.svg"},{"width":324,"height":408,"isAnimated":false,"path":"figures/e6542c74eb0d53c1.svg"}]]]),
  fences: new Map([["1ibw9wch0",[["controls","faults"]]]]),
  sources: new Map([["chosen.lamp","figures/94376d1f6c3f9a30.txt"]]),
};
