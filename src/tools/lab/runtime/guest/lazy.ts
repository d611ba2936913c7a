// Runs inside QuickJS. Compiling takes most of a node's start, so the larger globals are compiled on their first use.

import { act, step } from "./step.ts";
import { showable } from "./view.ts";

/** Each of them is a bundle of its own, so an import would give it a second `step`. */
const shared = { act, step, showable, NativeDate: Date };
export type Shared = typeof shared;

/** `sources` is JSON: for each global, the module that creates it, as an expression. */
export function installLazyGlobals(sources: string) {
  for (const name of ["console", "Date", "structuredClone"]) {
    const set = (value: unknown) => {
      Object.defineProperty(globalThis, name, { value, writable: true });
      return value;
    };
    Object.defineProperty(globalThis, name, { get: () => set(globalThis.eval(JSON.parse(sources)[name]).create(shared)), set, configurable: true });
  }
}
