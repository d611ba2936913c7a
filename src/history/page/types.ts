// What the worker takes and returns. The Rust side is `options.rs`, `timeline.rs` and `report/mod.rs`.

export interface Options {
  model: string | null;
  initial: string | null;
  ignore_nil_reads: boolean;
  strict_cas: boolean;
}

export interface Moment {
  event: number;
  line: number;
}

export interface Span {
  start: Moment;
  end: Moment | null;
}

export interface Fault extends Span {
  name: string;
  detail: string;
}

export type Outcome = "ok" | "failed" | "mismatch" | "unknown";

/** Apart from `keys` and `faults`, each list has an item for each operation, in the order of their invocations. */
export interface Timeline {
  keys: string[];
  faults: Fault[];
  key: number[];
  process: string[];
  label: string[];
  outcome: Outcome[];
  error: (string | null)[];
  start: number[];
  end: (number | null)[];
  start_line: number[];
  end_line: (number | null)[];
  time_ms: (number | null)[];
}

export interface Cited extends Span {
  letter: string;
  outcome: Outcome;
  culprit: boolean;
  text: string;
}

export interface Report {
  verdict: "linearizable" | "not-linearizable" | "undecided";
  budget_exhausted: boolean;
  headline: string;
  summary: string;
  explanation: string;
  contradiction: Cited[];
  faults: (Fault & { text: string })[];
  notes: string[];
}

export interface Request {
  file: File;
  options: Options;
  lang: string;
  /** A multiple of the default budget. */
  effort: number;
}

export type Failure = "load" | "file" | "trap";

/** A `timeline` comes before the check. Any other reply is the last. */
export type Reply = { timeline: Timeline } | { report: Report } | { refused: string } | { failure: Failure };
