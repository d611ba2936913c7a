// @ts-check
// `src/tools/site/embed.mjs` replaces this module with a literal list, which keeps the engines' addresses out of the loader.

import { ENGINES } from "./engines.js";

/** The names of the available protocols. */
export const protocols = () => Object.keys(ENGINES).filter((name) => name !== "lab");
