// Runs inside QuickJS. Whatever `console` prints becomes the step's sentence.

import type { Shared } from "./lazy.ts";

let guest: Shared;

function text(value: unknown) {
  if (typeof value !== "object" || value instanceof Error || value instanceof Promise || value instanceof RegExp) return String(value);
  const path: { source: unknown; shown: unknown }[] = [];
  return JSON.stringify(value, function (key, source) {
    if (typeof source !== "object" || !source) return guest.showable(key, source);
    while (path.length && path.at(-1)?.shown !== this) path.pop();
    if (path.some((parent) => parent.source === source)) return "[Circular]";
    const shown = guest.showable(key, source);
    path.push({ source, shown });
    return shown;
  });
}

function log(...values: unknown[]) {
  const fill = (specifier: string) => {
    if (values.length === 1) return specifier;
    const [value] = values.splice(1, 1);
    return specifier === "%c" ? "" : text(value);
  };
  if (typeof values[0] === "string" && values[0].includes("%")) values[0] = values[0].replace(/%[sdifoOjc]/g, fill);
  guest.act("log", `"text":${JSON.stringify(values.map(text).join(" "))}`);
}

const counts = new Map<string, number>();
const starts = new Map<string, number>();
const ignore = () => {};
const first = (value: unknown) => log(value);
const group = (...values: unknown[]) => void (values.length && log(...values));

function timeLog(label = "default", ...values: unknown[]) {
  const start = starts.get(label);
  if (start !== undefined) log(`${label}: ${(guest.step.now - start) / 1_000} ms`, ...values);
}

const virtualConsole = {
  ...{ log, info: log, warn: log, error: log, debug: log, trace: log, dirxml: log, dir: first, table: first },
  ...{ group, groupCollapsed: group, groupEnd: ignore, clear: ignore, profile: ignore, profileEnd: ignore, timeStamp: ignore },
  assert: (holds: unknown, ...values: unknown[]) => void (holds || log("console.assert ✕", ...values)),
  count(label = "default") {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    log(`${label}: ${counts.get(label)}`);
  },
  countReset: (label = "default") => void counts.delete(label),
  time: (label = "default") => void (starts.has(label) || starts.set(label, guest.step.now)),
  timeLog,
  timeEnd(label = "default") {
    timeLog(label);
    starts.delete(label);
  },
};

export function create(shared: Shared) {
  guest = shared;
  return virtualConsole;
}
