// A run's reads and writes, and what a single copy of the data would make of them. `src/tools/lab/timeline.rs` supplies them.

import { findSequence } from "./sequence.js";

/** Keeps a search within a few frames. */
const STATES_MAX = 5_000;

/** Keys and values are JSON text. */
export interface Access {
  client: string;
  kind: "read" | "write" | "cas";
  key: string;
  value: string;
  expected: string;
  start: number;
  end: number | null;
  outcome: "ok" | "mismatch" | "failed" | "unknown";
}

export interface Recorded {
  /** In the order of their starts. */
  accesses: Access[];
  /** The list is complete up to this step. */
  last_step: number;
}

export type Verdict = "linearizable" | "impossible" | "undecided";

/** What the clients know at a step. A write that has timed out has no end, because it may still take effect. */
export function knownAt(accesses: Access[], step: number): Access[] {
  const isOpen = ({ end, kind, outcome }: Access) => end === null || end > step || (outcome === "unknown" && kind !== "read");
  return accesses.filter(({ start }) => start <= step).map((access) => (isOpen(access) ? { ...access, end: null, outcome: "unknown" } : access));
}

/** Whether its response says something about the value. */
export const observes = ({ kind, outcome }: Access) => kind !== "write" && (outcome === "ok" || outcome === "mismatch");

/** An open write that never took effect is like one whose point comes last. */
const hasPoint = (access: Access) => (access.kind === "read" ? observes(access) : access.outcome !== "failed");

export function matches(access: Access, value: string) {
  if (!observes(access)) return true;
  return access.kind === "read" ? access.value === value : (access.expected === value) === (access.outcome === "ok");
}

export function valueAfter(access: Access, value: string) {
  const swaps = access.outcome === "ok" || (access.outcome === "unknown" && access.expected === value);
  return access.kind === "write" || (access.kind === "cas" && swaps) ? access.value : value;
}

/** An order for each key. If no order explains all responses, it explains those before the first impossible one. */
export function linearize(accesses: Access[], initial: string) {
  const budget = { states: STATES_MAX };
  const orders = new Map<string, Access[]>();
  let verdict: Verdict = "linearizable";
  for (const key of new Set(accesses.map(({ key }) => key))) {
    const own = accesses.filter((access) => access.key === key && hasPoint(access));
    // Trying open writes last avoids most of their subsets.
    const candidates = [...own].sort((a, b) => Number(a.end === null) - Number(b.end === null));
    const explainUntil = (step: number) => {
      const apply = (value: string, access: Access) => ((access.end ?? 0) > step || matches(access, value) ? valueAfter(access, value) : undefined);
      return findSequence(candidates, (a, b) => a.end !== null && a.end < b.start, apply, initial, budget);
    };
    let order = explainUntil(Infinity);
    if (!order && verdict !== "impossible") verdict = budget.states < 0 ? "undecided" : "impossible";
    for (const end of own.filter(observes).map(({ end }) => end ?? 0).sort((a, b) => b - a)) order ??= explainUntil(end - 1);
    orders.set(key, order ?? own);
  }
  return { verdict, orders };
}

/** A position inside each bar, rising from one to the next. No bar may end before an earlier one starts. */
export function spread(bars: { left: number; right: number }[], distance = 28): number[] {
  let low = -Infinity;
  let high = Infinity;
  const lows = bars.map(({ left }) => (low = Math.max(low + distance, left + distance / 2)));
  const highs = [...bars].reverse().map(({ right }) => (high = Math.min(high - distance, right - distance / 2))).reverse();
  if (distance > 0.01 && lows.some((one, at) => one > highs[at])) return spread(bars, distance * 0.7);
  return lows.map((one, at) => (one + highs[at]) / 2);
}
