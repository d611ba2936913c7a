// Runs inside QuickJS. `Date` on the node's clock and in UTC, so that a run is the same on every host.

import type { Shared } from "./lazy.ts";

let NativeDate: DateConstructor;
let step: Shared["step"];
const now = () => Math.floor(step.now / 1_000);

function parse(value: unknown) {
  const text = String(value).replace(/\(.*/s, "").trim();
  const hasZone = /(\dZ|\b(Z|GMT|UTC?|[ECMP][SD]T)|(GMT|UTC|:[\d.]+) ?[+-]\d\d(:?\d\d)?)$/.test(text);
  if (hasZone) return NativeDate.parse(text);
  return NativeDate.parse(text + (/\dT\d/.test(text) ? "Z" : /^\d{4}(-\d\d){0,2}$/.test(text) ? "T00:00Z" : " GMT"));
}

function timeOf(args: unknown[]) {
  if (args.length !== 1) return args.length ? NativeDate.UTC(...(args as [number])) : now();
  const value = args[0]?.valueOf();
  return typeof value === "string" || typeof value === "object" ? parse(value) : Number(args[0]);
}

export function create(shared: Shared) {
  ({ NativeDate, step } = shared);
  const { prototype, UTC } = NativeDate;
  function VirtualDate(...args: unknown[]): unknown {
    return new.target ? Reflect.construct(NativeDate, [timeOf(args)], new.target) : String(new NativeDate(now()));
  }
  for (const name of Object.getOwnPropertyNames(prototype)) {
    if (name.startsWith("etUTC", 1)) Reflect.set(prototype, name.replace("UTC", ""), Reflect.get(prototype, name));
  }
  const format = (pattern: string) =>
    function (this: Date) {
      return this.toUTCString().replace(/(\w+), (\d+) (\w+) (\S+) (\S+) GMT/, pattern);
    };
  Object.assign(prototype, {
    constructor: VirtualDate,
    getTimezoneOffset: () => 0,
    getYear: undefined,
    setYear: undefined,
    toString: format("$1 $3 $2 $4 $5 GMT+0000"),
    toDateString: format("$1 $3 $2 $4"),
    toTimeString: format("$5 GMT+0000"),
    toLocaleString: format("$2 $3 $4, $5"),
    toLocaleDateString: format("$2 $3 $4"),
    toLocaleTimeString: format("$5"),
  });
  return Object.assign(VirtualDate, { prototype, now, parse, UTC });
}
