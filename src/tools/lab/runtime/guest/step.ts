// Runs inside QuickJS. Collects the output of one step, which `guest/output.rs` reads.

import type { ProgramError } from "../types.ts";
import type { Warning } from "../warnings.ts";

const ACTIONS_MAX = 1_000;

export const step = {
  /** The node's clock, in µs. */
  now: 0,
  /** The line that is running. */
  line: 0,
  /** The line that an action names: the running one, or the one that called the running helper. */
  origin: 0,
  lines: [] as number[],
  /** As JSON. */
  actions: [] as string[],
  /** The timer that fired. */
  timer: undefined as { line: number; rpc?: { dest: string; kind: string } } | undefined,
  error: undefined as ProgramError | undefined,
  warning: undefined as Warning | undefined,
  /** How many the program has created and not awaited. */
  promises: 0,
};

/** Marks a line as running, and returns the value. `instrument.ts` inserts its calls. */
export function at<T>(line: number, value: T, origin?: number): T {
  step.origin = origin || line;
  if (line === step.line) return value;
  // A loop must not continue after a `catch` or an async function has swallowed the halt.
  if (step.error) throw step.error;
  if (!step.lines.includes(line)) step.lines.push(line);
  step.line = line;
  return value;
}

/** Halts the node, even if the program catches the exception. */
export function halt(kind: ProgramError["kind"], text = ""): never {
  step.error ??= { kind, line: step.line, text };
  // This takes `at` off its fast path.
  step.line = 0;
  throw new Error(kind);
}

/** `fields` is JSON text, because QuickJS fills a template several times faster than it serializes an object. */
export function act(kind: string, fields: string, line = step.origin) {
  if (step.actions.length === ACTIONS_MAX) halt("output");
  step.actions.push(`[${line},{"${kind}":{${fields}}}]`);
}

function describe(error: unknown, runningLine: number): ProgramError {
  const text = error instanceof Error ? String(error) : String(JSON.stringify(error));
  const line = Number((error instanceof Error && /program\.js:(\d+)/.exec(error.stack ?? "")?.[1]) || runningLine);
  // QuickJS throws null if it cannot even allocate the error.
  if (error === null || /^InternalError: (out of memory|string too long)/.test(text)) return { kind: "memory", line, text: "" };
  return { kind: text.endsWith("Error: stack overflow") ? "stack" : "exception", line, text: text.slice(0, 1_000) };
}

/** Halts the node with an exception that the program has not caught. */
export function fail(error: unknown, line = step.line) {
  step.error ??= describe(error, line);
}
