// Runs inside QuickJS. Warns about values that JSON turns into `{}`.

import { step } from "./step.ts";

/** Without the warning, for values that cannot cause one. */
export const { stringify } = JSON;

function warnOfLoss(_key: string, value: unknown) {
  const kind = value instanceof Map ? "map" : value instanceof Set ? "set" : value instanceof Promise ? "promise" : undefined;
  if (kind) step.warning ??= { kind, line: step.line };
  return value;
}

/** Messages, records, shown values and the program's own calls all pass through `JSON.stringify`. */
export function watchJson() {
  JSON.stringify = (value, replacer, space) => {
    const text = stringify(value, replacer as undefined, space);
    // A replacer is slow, so only a suspicious text gets a second pass.
    if (!replacer && text?.includes("{}")) stringify(value, warnOfLoss);
    return text;
  };
}
