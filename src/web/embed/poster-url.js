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
export const PREPARED = undefined;
