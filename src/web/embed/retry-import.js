// @ts-check
// Chromium and Firefox remember that an `import()` failed, and never fetch that URL again. This module imports it under another URL.

/** Their error messages, which are the only way to learn the URL that a bundler chose. */
const FETCH_FAILURE = /^(?:Failed to fetch|error loading) dynamically imported module: (https?:\S+)$/;

/**
 * The retries that are pending or have succeeded, by original URL: at most one for each of our scripts.
 * @type {Map<string, Promise<any>>}
 */
const retries = new Map();
let attempts = 0;

/**
 * Imports a module that no bundler knows.
 * @param {string} url
 */
export const importUrl = (url) => import(/* webpackIgnore: true */ /* @vite-ignore */ url);

/**
 * Resolves like `imported`, but fetches the module again if its fetch has failed.
 * @template Module
 * @param {Promise<Module>} imported
 * @returns {Promise<Module>}
 */
export async function retryImport(imported) {
  try {
    return await imported;
  } catch (error) {
    const address = error instanceof TypeError && FETCH_FAILURE.exec(error.message)?.[1];
    if (!address) throw error;
    if (!retries.has(address)) {
      const url = new URL(address);
      url.searchParams.set("retry", String((attempts += 1)));
      retries.set(address, importUrl(url.href));
    }
    try {
      return await retries.get(address);
    } catch {
      retries.delete(address);
      throw error;
    }
  }
}
