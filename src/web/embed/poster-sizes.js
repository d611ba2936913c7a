// @ts-check
// The sizes at which the build draws each poster. Shrinking one large poster would make its text illegible.

const NARROW = { suffix: ".narrow", width: 335, height: 440 };

/** Largest first. The suffix comes before `.svg` in the file name. */
export const POSTER_SIZES = [{ suffix: "", width: 734, height: 528 }, { suffix: ".medium", width: 520, height: 440 }, NARROW];

/**
 * The suffix of the largest poster that fits into an element.
 * @param {Element} box
 */
export const posterSuffix = ({ clientWidth, clientHeight }) =>
  (POSTER_SIZES.find(({ width, height }) => width <= clientWidth && height <= clientHeight) ?? NARROW).suffix;
