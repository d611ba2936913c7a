// What the worker takes and returns. The Rust side is `options.rs`, `timeline.rs` and `report/mod.rs`.

export interface Options {
  model: string | null;
  initial: string | null;
  ignore_nil_reads: boolean;
  strict_cas: boolean;
  consistency_models: string[];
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
  process: string;
  operation: string;
  outcome: Outcome;
  culprit: boolean;
  text: string;
}

/** It leads to the next transaction, or from the last to the first. */
export interface Edge {
  type: "ww" | "wr" | "rw" | "process" | "realtime";
  text: string;
}

export interface Anomaly<Transaction> {
  name: string;
  text: string;
  transactions: Transaction[];
  /** One from each transaction, or none unless it is a cycle. */
  edges: Edge[];
}

export interface Report {
  verdict: "linearizable" | "not-linearizable" | "valid" | "invalid" | "undecided";
  budget_exhausted: boolean;
  headline: string;
  summary: string;
  explanation: string;
  contradiction: Cited[];
  faults: (Fault & { text: string })[];
  notes: string[];
  anomalies?: Anomaly<Cited>[];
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
