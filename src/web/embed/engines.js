// Where the engine of each protocol is. `src/tools/site/embed.mjs` puts another in its place for the page and for the package; every
// address stands here as a literal, so that a bundler finds it.

/** How to get the script and the WebAssembly of each protocol's engine. */
export const ENGINES = {};

/** The origin that serves the engines and the worker. */
export const ORIGIN = undefined;

/** Reads a `file:` URL in Node. */
export const readFile = undefined;

/** Starts the worker that holds engines, or throws where none may start. */
export const startWorker = undefined;

/** Where the page is, for the link "Open in Lamplight"; undefined where nobody knows. */
export const SITE = undefined;
