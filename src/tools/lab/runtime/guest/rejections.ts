// Runs inside QuickJS, which does not report unhandled rejections. Watching a promise must not reorder a program's jobs.

import { halt, step } from "./step.ts";

/** A loop that starts async calls and awaits none would take seconds to fill the memory. */
const PROMISES_MAX = 20_000;

const NativePromise = Promise;
const { then } = Promise.prototype;
const handled = new WeakSet<object>();
/** The promise to which `watch` is adding a handler, which is not the program's. */
let watched: unknown;
let lastThrow: { error: unknown; line: number } | undefined;

/** Rejected promises without a handler. As in Node.js, one must be added before the pending jobs run out. */
export const unhandled = new Map<object, { error: unknown; line: number }>();

/** Remembers the line of a `throw`, because only an Error has a stack. */
export function thrown(error: unknown) {
  lastThrow = { error, line: step.line };
  return error;
}

/** Takes a new promise, or any other value, and returns it. */
export function watch<T>(value: T): T {
  if (!(value instanceof NativePromise)) return value;
  const { line, promises } = step;
  if (promises >= PROMISES_MAX) halt("loop");
  watched = value;
  then.call(value, undefined, (error) => {
    if (!handled.has(value)) unhandled.set(value, lastThrow && lastThrow.error === error ? lastThrow : { error, line });
  });
  watched = undefined;
  step.promises = promises + 1;
  return value;
}

function watchResults(owner: object, names: string[]) {
  for (const name of names) {
    const method = Reflect.get(owner, name);
    if (!method) continue;
    Reflect.set(owner, name, function (this: unknown, ...args: unknown[]) {
      // It returns its argument, and adds no handler.
      if (name === "resolve" && this === NativePromise && args[0] && Object.getPrototypeOf(args[0]) === NativePromise.prototype) return args[0];
      if (name === "then") markHandled(this as object);
      const result = method.apply(this, args);
      if (result !== args[0]) watch(name === "withResolvers" ? result.promise : result);
      return result;
    });
  }
}

function markHandled(promise: object) {
  if (!handled.has(promise)) step.promises -= 1;
  handled.add(promise);
  unhandled.delete(promise);
}

/** Covers the promises of built-in functions. `instrument.ts` covers `new` and async functions. */
export function trackRejections() {
  // Every form of `await` bypasses `then`, but reads this property (ECMA-262, PromiseResolve).
  Object.defineProperty(Promise.prototype, "constructor", {
    get() {
      // Without a constructor, `then` takes its fast path.
      if (this === watched) return undefined;
      markHandled(this);
      return NativePromise;
    },
  });
  watchResults(Promise.prototype, ["then"]);
  watchResults(Promise, ["resolve", "reject", "all", "allSettled", "any", "race", "try", "withResolvers"]);
  watchResults(Object.getPrototypeOf(async function* () {}).prototype, ["next", "return", "throw"]);
}
