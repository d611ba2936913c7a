// The data that the lab engine, the checks and the page exchange. `grader/mod.rs` has the engine's side.

import type { Anomaly } from "../../history/page/types.ts";

export const SOURCE_BYTES_MAX = 64 * 1024;

export interface ProgramError {
  kind: "syntax" | "exception" | "no_handler" | "usage" | "loop" | "memory" | "stack" | "output" | "timers";
  /** 0 if it is unknown. */
  line: number;
  text: string;
}

export interface Options {
  workload: string;
  playground: boolean;
  program: string;
}

/** Identifies the run of a search that failed, among those of its seed. Only the engine reads it. */
export type Kept = object;

export type Call =
  | { options: { link: string } }
  | { tape: { link: string } }
  // `engine.ts` responds with what the program's runs have shown so far. With a link, it first plays the start of that run.
  | { warnings: { program: string; link?: string } }
  | { sample: { options: Options } }
  | { script: { options: Options; text: string; seed: number } }
  | { random: { options: Options; seed: number; kept?: Kept | null; shrinks: boolean } };

export type Grade = <Result>(call: Call, lang: string) => Result | Promise<Result>;

export type Outcome =
  // `work` is what the run cost, in steps. A script has no tally.
  | { status: "passed"; work: number; tally: Tally | null }
  | { status: "failed"; property: string; text: string; link: string; step: number; is_error: boolean; line: number; evidence: Evidence[]; kept: Kept | null }
  // A script that did not reach its situation is "unreached". Neither of these is a pass.
  | { status: "inconclusive" | "unreached"; text: string; link: string | null };

/** A step that bears on a failure. `line` is 0 if it is unknown. See `scene/evidence/`. */
export interface Evidence {
  step: number;
  line: number;
  text: string;
}

/** What a search has tried. See `grader/search/tally.rs`. */
export interface Tally {
  runs: number;
  counts: Record<"operations" | "crashes" | "partitions" | "dropped" | "duplicated" | "delayed" | "orders" | "schedules" | "crash_points" | "late_deliveries" | "cut_short", number>;
  served: Record<string, boolean>;
  messages_per_operation: number | null;
  /** See `Next` in `grader/search/planner.rs`. */
  next: { seed: number | null; sweep: number | null };
}

export type Bilingual<T = string> = { en: T; zh: T };

/** Without a script, a check searches for a failure. */
export interface Check {
  id: string;
  title: Bilingual;
  script?: string;
  seeds: number[];
  /** After its `seeds`, a search takes 1, 2, 3… until those have cost this many steps, and then its remaining sweeps. */
  steps?: number;
}

/** `task` and `hints` are HTML, rendered by the build from the lab's Markdown. */
export interface Lab {
  id: string;
  text: Bilingual<{ title: string; task: string; hints: string[]; starter: string }>;
  reference: string;
  checks: Check[];
}

/** The header of a tape (`tape/mod.rs`), as far as the page shows it. */
export interface Tape {
  title: string;
  workload: string;
  lock_step: boolean;
  nodes: number;
  names?: string[];
}

/** See `maelstrom/check/transactions.rs`. */
export interface TapeTransaction {
  label: string;
  node: number;
  request_step: number;
}

/** See `tape/report.rs`. */
export interface TapeReport {
  properties: { name: string; statement: string; status: "passed" | "failed" | "undecided" }[];
  failure: { property: string; text: string; step: number; anomaly: Anomaly<TapeTransaction> | null } | null;
  undecided: string | null;
  counts: { ok: number; failed: number; unknown: number; messages: number };
}
