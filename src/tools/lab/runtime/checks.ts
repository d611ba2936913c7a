// Runs a lab's checks, for the page, the command line and the tests.

import { addTally, missingEvidence } from "./tally.ts";
import type { Check, Grade, Kept, Options, Outcome, Tally } from "./types.ts";

/** An undecided run is long, but a later one may show the bug behind it. */
const UNDECIDED_MAX = 4;

/** One run of a check. */
export interface Trial {
  check: Check;
  seed: number;
  kept?: Kept | null;
}

export interface Result extends Trial {
  outcome: Outcome;
  /** How many of the check's runs have passed. */
  passed: number;
}

export interface Grading {
  grade: Grade;
  options: Options;
  lang: string;
}

export async function runTrial({ grade, options, lang }: Grading, { check, seed, kept }: Trial, shrinks = false): Promise<Result> {
  const call = check.script ? { script: { options, text: check.script, seed } } : { random: { options, seed, kept, shrinks } };
  const outcome = await grade<Outcome>(call, lang);
  return { check, seed, outcome, kept: outcome.status === "failed" ? outcome.kept : kept, passed: 0 };
}

/** How far a check has come. A search can continue from it. */
export class Progress {
  passed = 0;
  /** The last seed of the search, and the cost of its runs. */
  seed = 0;
  work = 0;
  tally: Tally | null = null;
  next: Tally["next"] | undefined;

  /** Once the steps are spent, only the sweeps remain. Those are never skipped, however much a program sends. */
  nextSeed(steps: number) {
    if (this.work >= steps) return this.next?.sweep ?? null;
    // An endless search also repeats the sweeps, with other timings.
    return (steps === Infinity ? null : this.next?.seed) ?? this.seed + 1;
  }
}

/**
 * Runs a check up to its first failure, which it shrinks. A script depends on the program's timing, so it need not reach
 * its situation under every seed, but it must under one. Every run of a search must be decided.
 */
export async function runCheck(grading: Grading, check: Check, onProgress = () => {}, progress = new Progress()): Promise<Result> {
  const listed = [...check.seeds];
  const undecided: Result[] = [];
  // An endless search could be stopped before it reports one.
  const undecidedMax = check.steps === Infinity ? 1 : UNDECIDED_MAX;
  let unreached: Result | undefined;
  while (undecided.length < undecidedMax) {
    const isListed = listed.length > 0;
    const seed = listed.shift() ?? progress.nextSeed(check.steps ?? 0);
    if (seed === null) break;
    const result = await runTrial(grading, { check, seed }, true);
    const { outcome } = result;
    if (!isListed) {
      progress.seed = seed;
      progress.next = outcome.status === "passed" ? outcome.tally?.next : undefined;
    }
    if (outcome.status === "failed") return { ...result, passed: progress.passed };
    if (outcome.status === "unreached") unreached ??= result;
    if (outcome.status === "inconclusive") undecided.push(result);
    if (outcome.status !== "passed") continue;
    progress.passed += outcome.tally?.runs ?? 1;
    progress.tally = addTally(progress.tally, outcome.tally);
    if (!isListed) progress.work += outcome.work;
    onProgress();
  }
  const { passed, work, tally } = progress;
  const doubt = undecided[0] ?? (passed ? undefined : unreached);
  if (doubt) return { ...doubt, passed };
  const text = tally && missingEvidence(tally, grading.lang);
  return { check, seed: 0, passed, outcome: text ? { status: "inconclusive", text, link: null } : { status: "passed", work, tally } };
}
