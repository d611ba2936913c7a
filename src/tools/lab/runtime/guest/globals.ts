// Runs inside QuickJS. Replaces timers, the clock, randomness and the console with those of the simulator.

import { act, halt, step } from "./step.ts";

const TIMERS_MAX = 1_024;
const DELAY_MS_MAX = 3_600_000;

const timers = new Map<number, { callback: () => unknown; line: number; everyUs?: number }>();
let lastTimer = 0;

export function setTimer(callback: () => unknown, ms: unknown, repeats = false) {
  if (timers.size === TIMERS_MAX) halt("timers");
  // Without a minimum, a timer that sets itself would stop virtual time.
  const us = Math.round(1_000 * Math.min(Math.max(Number(ms) || 0, 1), DELAY_MS_MAX));
  timers.set(++lastTimer, { callback, line: step.origin, everyUs: repeats ? us : undefined });
  act("timer", `"id":${lastTimer},"after_us":${us}`);
  return lastTimer;
}

export function clearTimer(id: number) {
  if (timers.delete(id)) act("cancel", `"id":${id}`);
}

export function fireTimer(id: number) {
  const timer = timers.get(id);
  step.timer = timer && { line: timer.line };
  if (timer?.everyUs) act("timer", `"id":${id},"after_us":${timer.everyUs}`, timer.line);
  else timers.delete(id);
  return timer?.callback();
}

/** Marsaglia's xorshift32. Saved runs depend on its sequence. */
function randomFrom(seed: number) {
  let state = seed || 1;
  return () => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) / 2 ** 32;
  };
}

export function installGlobals(seed: number) {
  const timer = (name: string, repeats: boolean) => (callback: unknown, ms: unknown, ...rest: unknown[]) =>
    typeof callback === "function" ? setTimer(() => callback(...rest), ms, repeats) : halt("usage", `${name}(function, ms)`);
  Math.random = randomFrom(seed);
  Object.assign(globalThis, {
    setTimeout: timer("setTimeout", false),
    setInterval: timer("setInterval", true),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    queueMicrotask: (callback: unknown) => void (typeof callback === "function" ? Promise.resolve().then(() => callback()) : halt("usage", "queueMicrotask(function)")),
    performance: { now: () => step.now / 1_000 },
    // They would reveal when the garbage collector runs.
    WeakRef: undefined,
    FinalizationRegistry: undefined,
  });
}
