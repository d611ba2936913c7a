// Checks the arguments of `Cluster`. The WebAssembly glue checks nothing: it turns "n3" into 0, wraps numbers around, and reads
// a number in place of a string as an address in the engine's memory.

import { knownProtocol, protocolAdvice } from "./source.js";

/** The last step that an engine records. */
const STEP_MAX = 4_000_000;
const SEED_MAX = 2n ** 64n - 1n;
const QUOTE_LENGTH_MAX = 80;

const SOURCES = ["scenario", "link", "file"] as const;
const OPTIONS = ["protocol", ...SOURCES, "seed", "settings", "lang", "carrier", "engine"];
const FORMATS = ["mermaid", "shiviz", "trace", "prometheus"];

const isAbsent = (value: unknown) => value === undefined || value === null;

/** False for arrays, maps, buffers and promises, also those of another realm. */
const isRecord = (value: unknown): value is Record<string, unknown> => Object.prototype.toString.call(value) === "[object Object]";

function describe(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, QUOTE_LENGTH_MAX));
  if (typeof value === "function") return "a function";
  return typeof value === "object" && value !== null ? Object.prototype.toString.call(value) : String(value);
}

const mustBe = (name: string, expected: string, value: unknown) => `${name} must be ${expected}, not ${describe(value)}.`;

function text(name: string, value: unknown, expected = "a string"): string {
  if (typeof value !== "string") throw new TypeError(mustBe(name, expected, value));
  return value;
}

function oneOf(name: string, value: unknown, words: string[]): string {
  const expected = `one of ${words.join(", ")}`;
  if (!words.includes(text(name, value, expected))) throw new RangeError(mustBe(name, expected, value));
  return value as string;
}

/** A number, or a numeric string such as the value of an `<input>`. */
function number(name: string, value: unknown, expected: string, isValid: (value: number) => boolean): number {
  const isNumeric = typeof value === "number" || (typeof value === "string" && value.trim() !== "" && !Number.isNaN(Number(value)));
  if (!isNumeric) throw new TypeError(mustBe(name, expected, value));
  if (!isValid(Number(value))) throw new RangeError(mustBe(name, expected, value));
  return Number(value);
}

function options(name: string, value: unknown, names: string[], example: string): Record<string, unknown> {
  if (!isRecord(value)) throw new TypeError(mustBe(name, `an object such as ${example}`, value));
  const unknown = Object.keys(value).find((key) => !names.includes(key) && value[key] !== undefined);
  if (unknown !== undefined) throw new TypeError(`Unknown option ${describe(unknown)}. Use one of: ${names.join(", ")}.`);
  return value;
}

/** A number of steps in either direction. No run is longer than `STEP_MAX`, so a larger number means the same. */
export const checkSteps = (value: unknown) => Math.max(-STEP_MAX, Math.min(number("steps", value, "an integer", Number.isInteger), STEP_MAX));

/** A bound on steps, limited in the same way. */
export const checkBound = (name: string, value: unknown) =>
  Math.min(number(name, value, "a finite, non-negative integer", (bound) => Number.isInteger(bound) && bound >= 0), STEP_MAX);

/** The step to seek. */
export function checkStep(value: unknown): number {
  if (typeof value === "number" && Number.isInteger(value) && value >= 0 && value <= STEP_MAX) return value;
  throw new (typeof value === "number" ? RangeError : TypeError)(mustBe("step", `an integer from 0 to ${STEP_MAX}`, value));
}

/** A virtual time. The engine clips it to the run, so it may be infinite. */
export const checkTime = (name: string, value: unknown) => number(name, value, "a time in microseconds", (time) => !Number.isNaN(time));

export const checkCondition = (value: unknown) => text("condition", value, 'a string such as "any node leads"');

export const checkScript = (value: unknown) => text("script", value);

export const checkFormat = (value: unknown) => oneOf("format", value, FORMATS);

export const checkLang = (value: unknown) => (isAbsent(value) ? undefined : text("lang", value, 'a language tag such as "en" or "zh"'));

export function checkDirection(value: unknown): boolean {
  if (typeof value !== "boolean" && value !== 0 && value !== 1) throw new TypeError(mustBe("forward", "true or false", value));
  return Boolean(value);
}

export function checkListener(value: unknown): void {
  if (typeof value !== "function") throw new TypeError(mustBe("listener", "a function", value));
}

/** The index of a node that is given by its index or its name. */
export function checkNode(value: unknown): number {
  const [, position] = (typeof value === "string" && /^n([1-9]\d*)$/.exec(value)) || [];
  return position ? Number(position) - 1 : number("node", value, 'an index from 0 or a name such as "n3"', Number.isInteger);
}

/** The first and last step of an export. */
export function checkRange(value: unknown, cursor: number): [number, number] {
  const { from = 1, to = cursor } = options("steps", value, ["from", "to"], "{ from: 1, to: 20 }");
  return [checkBound("from", from), checkBound("to", to)];
}

export const checkStoryFormat = (value: unknown) => oneOf("format", value, ["svg", "mermaid"]);

/** The step of a story, and whether it shows all messages. */
export function checkStory(value: unknown): [number | undefined, boolean] {
  const { step, all = false } = options("options", value, ["step", "all"], "{ step: 42 }");
  if (typeof all !== "boolean") throw new TypeError(mustBe("all", "true or false", all));
  return [isAbsent(step) ? undefined : checkBound("step", step), all];
}

/** An intervention as JSON. Its name and fields are left to the engine's parser, which changes nothing when it fails. */
export function checkIntervention(value: unknown): string {
  const names = isRecord(value) ? Object.keys(value).filter((name) => value[name] !== undefined) : [];
  if (typeof value !== "string" && names.length !== 1) {
    throw new TypeError('An intervention must be "heal" or an object with exactly one key, such as { crash: { node: 0 } }.');
  }
  return JSON.stringify(value, (name, field) => {
    // JSON would turn it into null, which some fields read as "all nodes" or "the default".
    if (typeof field === "number" && !Number.isFinite(field)) throw new RangeError(mustBe(name, "a finite number", field));
    return field;
  });
}

function checkSeed(value: unknown): bigint | undefined {
  if (isAbsent(value)) return undefined;
  const message = mustBe("seed", `an integer from 0 to ${SEED_MAX}`, value);
  if (typeof value !== "number" && typeof value !== "bigint" && typeof value !== "string") throw new TypeError(message);
  try {
    const seed = BigInt(value);
    if (String(value).trim() && seed >= 0n && seed <= SEED_MAX) return seed;
  } catch {
    // Not an integer.
  }
  throw new RangeError(message);
}

function checkSettings(value: unknown): object | undefined {
  if (isAbsent(value) || value === false) return undefined;
  if (!isRecord(value)) throw new TypeError(mustBe("settings", "an object such as { nodes: 3 }", value));
  const entries = Object.entries(value).filter(([, setting]) => setting !== undefined);
  for (const [path, setting] of entries) {
    if (typeof setting === "string" || typeof setting === "boolean") continue;
    const name = `The setting ${describe(path)}`;
    if (isRecord(setting)) throw new TypeError(`${name} is an object. Name each field by its path, as in { "options.pre_vote": false }.`);
    if (typeof setting !== "number") throw new TypeError(mustBe(name, "a number, a boolean or a string", setting));
    if (!Number.isInteger(setting) || setting < 0) throw new RangeError(mustBe(name, "a non-negative integer", setting));
  }
  return entries.length ? Object.fromEntries(entries) : undefined;
}

function checkProtocol(value: unknown): string | undefined {
  if (isAbsent(value)) return undefined;
  const protocol = knownProtocol(text("protocol", value));
  if (!protocol) throw new RangeError(`Unknown protocol ${describe(value)}. ${protocolAdvice()}`);
  return protocol;
}

/** The full name of a scenario. `protocol` completes a short name, and a full one overrules it. */
function checkScenario(value: unknown, protocol: string | undefined): string {
  const scenario = text("scenario", value, 'a name such as "raft/calm"');
  if (/^[\w-]+$/.test(scenario)) {
    if (protocol) return `${protocol}/${scenario}`;
    throw new RangeError(`The scenario ${describe(scenario)} names no protocol. Write it like "raft/calm", or also pass protocol.`);
  }
  const named = knownProtocol(/^([\w-]+)\//.exec(scenario)?.[1]);
  if (protocol && named && named !== protocol) console.warn(`Lamplight: Ignoring the protocol "${protocol}", which does not match the scenario ${describe(scenario)}.`);
  return scenario;
}

/**
 * The text that the engine opens. A name that ends in a slash stands for the protocol's first scenario. A user's engine
 * completes its names once it is loaded.
 */
function sourceText(given: Record<string, unknown>, protocol: string | undefined): string {
  const [name, other] = SOURCES.filter((name) => !isAbsent(given[name]));
  if (other) console.warn(`Lamplight: Ignoring ${other}, because ${name} was also given.`);
  if (given.engine && (!name || name === "scenario")) return text("scenario", given.scenario ?? "");
  // Paxos's first scenario gives each of five nodes one role, which other settings may not fit.
  if (!name && protocol === "paxos" && checkSettings(given.settings)) return "paxos/calm";
  if (!name) return `${protocol ?? "raft"}/`;
  const value = given[name];
  if (name === "scenario") return checkScenario(value, protocol);
  // A `URL` or `location` is a link too.
  if (name === "link") return text(name, Object(value).href ?? value, "a string or a URL");
  return isRecord(value) ? JSON.stringify(value) : text(name, value, "a scenario file as text or as an object");
}

function checkEngine(value: unknown): string | undefined {
  return isAbsent(value) ? undefined : text("engine", Object(value).href ?? value, "a string or a URL") || undefined;
}

/** The options of `Cluster.open` and `load`. */
export function checkSource(value: unknown) {
  const given = options("source", value, OPTIONS, '{ scenario: "raft/calm" }');
  const engine = checkEngine(given.engine);
  const protocol = engine ? undefined : checkProtocol(given.protocol);
  return {
    engine,
    protocol,
    source: sourceText(given, protocol),
    seed: checkSeed(given.seed),
    settings: checkSettings(given.settings),
    lang: checkLang(given.lang),
    // "worker" is what `cluster.carrier` returns, and means the same as "auto".
    carrier: oneOf("carrier", given.carrier ?? "auto", ["auto", "thread", "worker"]),
  };
}
