// Reads the notation of a lesson: prose in CommonMark, and lines that begin with `@` and bind it to places of a run
// (`docs/guides/LESSONS.md`). It knows neither engines nor HTML; what is wrong is an error with its file and line.

import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { scriptWithProgram } from "../../../web/embed/script-program.js";
import { labIds, readLab, withoutTypes } from "../labs/content.mjs";
import { readClassification } from "./lesson-history.mjs";
import { ACTION_HELP, isAction } from "../../../web/lesson/solution.js";

/** A mistake of an author, at a line. */
export class LessonError extends Error {
  constructor(file, line, text) {
    super(`${file}:${line}: ${text}`);
  }
}

const HEAD_KEYS = ["title", "summary", "scenario", "minutes", "source"];
const OPTIONAL_HEAD_KEYS = ["order", "captions", "covers"];

/** The `key: value` lines between the two `---` lines, and the index of the line after them. */
export function readFields(file, lines, required, optional = []) {
  /** @type {Record<string, string>} */
  const head = {};
  if (lines[0] !== "---") throw new LessonError(file, 1, "a lesson begins with a line ---");
  let at = 1;
  for (; lines[at] !== "---"; at += 1) {
    if (lines[at] === undefined) throw new LessonError(file, at, "the head has no end: a line ---");
    const [, key, value] = /^(\w+): *(.+)$/.exec(lines[at]) ?? [];
    const keys = [...required, ...optional];
    if (!keys.includes(key)) throw new LessonError(file, at + 1, `Unknown head line "${lines[at]}". Use ${keys.join(", ")}`);
    head[key] = value.trim();
  }
  for (const key of required) if (!head[key]) throw new LessonError(file, at + 1, `the head lacks ${key}`);
  return { head, next: at + 1 };
}

function readHead(file, lines) {
  const { head, next } = readFields(file, lines, HEAD_KEYS, OPTIONAL_HEAD_KEYS);
  if (head.captions && head.captions !== "off") throw new LessonError(file, 1, 'captions takes only "off"');
  if (head.order && !(Number(head.order) > 0)) throw new LessonError(file, 1, "order takes a positive number");
  return { head: { ...head, scenario: readScenario(file, 1, head.scenario) }, next };
}

/** A script (`docs/reference/SCRIPTS.md`), by its path from the lesson's folder. */
function readScript(file, line, id, settings) {
  const path = resolve(dirname(file), id);
  const [, program] = /^program=(\S+)$/.exec(settings.join(" ")) ?? [];
  if (settings.length && !program) throw new LessonError(file, line, `Put the seed and settings in the header of ${id}`);
  if (!existsSync(path)) throw new LessonError(file, line, `The script ${path} does not exist`);
  const script = readFileSync(path, "utf8").trimEnd();
  if (/<\/script|<!--/i.test(script)) throw new LessonError(file, line, `${id} contains HTML that cannot be embedded in a page`);
  if (!program) return { id, script, seed: undefined, setup: {} };
  const own = resolve(dirname(file), program);
  if (!labIds().includes(program) && !existsSync(own)) throw new LessonError(file, line, `${program} is neither a lab nor a file`);
  const source = labIds().includes(program) ? readLab(program).reference : withoutTypes(readFileSync(own, "utf8"));
  return { id: `${id} (${program})`, script: scriptWithProgram(script, source), seed: undefined, setup: {} };
}

/** `raft/calm seed=7 nodes=3 options.pre_vote=false`, or `failover.lamp`. */
export function readScenario(file, line, text) {
  const [id, ...pairs] = text.split(/\s+/);
  if (id.endsWith(".lamp")) return readScript(file, line, id, pairs);
  if (!/^[\w/-]+$/.test(id) || !pairs.every((pair) => /^seed=\d+$|^(?!seed=)[\w.]+=[\w-]+$/.test(pair))) {
    throw new LessonError(file, line, 'a scenario is "raft/calm", optionally followed by settings such as "seed=7 nodes=3"');
  }
  const { seed, ...words } = Object.fromEntries(pairs.map((pair) => pair.split("=")));
  const typed = (word) => (/^(\d+|true|false)$/.test(word) ? JSON.parse(word) : word);
  return { id, script: undefined, seed, setup: Object.fromEntries(Object.entries(words).map(([path, word]) => [path, typed(word)])) };
}

/** `step 42`, `start`, or `until CONDITION`. */
function readPlace(file, line, text) {
  const [, step] = /^step (\d{1,7})$/.exec(text) ?? [];
  if (step) return { step: Number(step) };
  if (text === "start") return { step: undefined };
  const [, condition] = /^until (.+)$/.exec(text) ?? [];
  if (condition) return { condition };
  throw new LessonError(file, line, `@at takes "step 42", "start" or "until a condition", not "${text}"`);
}

const readOption = (file, line, text) => {
  const [, mark, answer, reply] = /^- \[([ x])\] ([^|]+)\|(.+)$/.exec(text) ?? [];
  if (!answer) throw new LessonError(file, line, 'an answer is "- [x] answer | reply", or "[ ]" where it is wrong');
  return { isRight: mark === "x", answer: answer.trim(), reply: reply.trim() };
};

/**
 * A lesson as a list of parts, in the order of the text: `{ is: "prose", text }`, `{ is: "place", … }` with what is to be
 * pointed at, `{ is: "claim", condition }`, `{ is: "unchecked" }` (a claim that
 * no condition can say yet), `{ is: "term", id }`, `{ is: "note", text }` (for whoever teaches, to what stands above),
 * `{ is: "predict", question, options }`,
 * `{ is: "scenario", id, seed, setup }`, and `{ is: "challenge", number, task, steps, never, solution, … }`. Each has its line.
 */
export function readLesson(file, text) {
  const lines = text.replace(/\r\n?/g, "\n").split("\n");
  const { head, next } = readHead(file, lines);
  const parts = [];
  let prose = [];
  let proseLine = next + 1;
  const flush = () => {
    if (prose.join("").trim()) parts.push({ is: "prose", line: proseLine, text: prose.join("\n") });
    prose = [];
  };
  for (let at = next; at < lines.length; at += 1) {
    const line = at + 1;
    const [, word, rest] = /^@([a-z-]+) ?(.*)$/.exec(lines[at]) ?? [];
    if (!word) {
      if (!prose.join("").trim()) proseLine = line;
      prose.push(lines[at]);
      continue;
    }
    flush();
    const value = rest.trim();
    const last = parts.at(-1);
    if (!value) throw new LessonError(file, line, `@${word} says nothing`);
    const [isBeside, unprefixed] = [value.startsWith("beside "), value.replace(/^beside /, "")];
    const [subject, ...words] = value.split("|").map((piece) => piece.trim());
    if (word === "at") parts.push({ is: "place", line, ...readPlace(file, line, unprefixed), isBeside, point: [] });
    else if (word === "try") parts.push({ is: "place", line, tried: readScript(file, line, value, []), point: [] });
    else if (["point", "show", "message", "parts", "controls", "from"].includes(word)) {
      if ((last?.is !== "place" && last?.is !== "term") || parts.findLast(({ is }) => is === "place")?.tried) throw new LessonError(file, line, `@${word} must follow an @at`);
      parts.findLast(({ is }) => is === "place")[word] = value.split(/\s+/);
    } else if (word === "claim") parts.push({ is: "claim", line, condition: unprefixed, isBeside });
    else if (word === "unchecked") parts.push({ is: "unchecked", line, text: value });
    else if (word === "term") parts.push({ is: "term", line, id: value.split("/").at(-1), from: value.split("/").at(-2) });
    else if (word === "note") {
      if (!last) throw new LessonError(file, line, "a @note stands below what it is about");
      parts.push({ is: "note", line, text: value });
    } else if (word === "scenario") {
      parts.push({ is: "scenario", line, ...readScenario(file, line, subject), announcement: words[0], isAnnounced: Boolean(words[0]) });
    } else if (word === "beside") {
      if (value !== "off" && words.filter(Boolean).length !== 2) throw new LessonError(file, line, '@beside takes "off", or "SCENARIO | left label | right label"');
      parts.push({ is: "beside", line, ...(value !== "off" && readScenario(file, line, subject)), labels: words });
    } else if (word === "classify") {
      const rows = [];
      while (/^c\d: /.test(lines[at + 1] ?? "")) rows.push(lines[(at += 1)]);
      try {
        parts.push({ is: "predict", line, ...readClassification(subject, words[0], rows, file.endsWith(".zh.md") ? "zh" : "en") });
      } catch (error) {
        throw new LessonError(file, line, error.message);
      }
    } else if (word === "predict") {
      const options = [];
      while (/^- \[/.test(lines[at + 1] ?? "")) options.push(readOption(file, (at += 1) + 1, lines[at]));
      if (options.length < 2 || !options.some(({ isRight }) => isRight)) {
        throw new LessonError(file, line, "a prediction has two answers at least, and one of them is right");
      }
      parts.push({ is: "predict", line, question: value, options });
    } else if (word === "challenge") {
      const body = [];
      while (lines[at + 1]?.trim() && !/^@challenge|^#/.test(lines[at + 1])) body.push(lines[(at += 1)]);
      const challenge = readChallenge(file, line, value, body);
      if (parts.some(({ number }) => number === challenge.number)) throw new LessonError(file, line, `challenge ${value} is defined twice`);
      parts.push(challenge);
    } else throw new LessonError(file, line, `Unknown directive @${word}. Use @at, @try, @point, @show, @parts, @controls, @message, @claim, @unchecked, @term, @note, @scenario, @beside, @predict, @classify or @challenge`);
  }
  flush();
  return { file, head: { ...head, minutes: Number(head.minutes) }, parts };
}

/** `@challenge NUMBER` and the lines below it. */
function readChallenge(file, line, number, body) {
  if (!/^[1-9]\d?$/.test(number)) throw new LessonError(file, line, "@challenge takes its permanent number, such as 1; the conditions go on @goal lines");
  const challenge = { is: "challenge", line, number: Number(number), task: [], steps: [], never: [], settings: [], hints: [], chosen: {}, solution: [], trivial: [] };
  for (const [index, text] of body.entries()) {
    const at = line + 1 + index;
    const [, kind, what] = /^@(\w+) (.+)$/.exec(text) ?? [];
    const halves = () => {
      const [, left, right] = /^([^|]+)\|(.+)$/.exec(what) ?? [];
      if (!left) throw new LessonError(file, at, `@${kind} has two parts, separated by |`);
      return [left.trim(), right.trim()];
    };
    if (kind === "hint") challenge.hints.push(what);
    else if (kind === "goal" || kind === "never") {
      const [condition, words] = halves();
      challenge[kind === "goal" ? "steps" : "never"].push({ condition, text: words });
    } else if (kind === "do") challenge.solution.push(readMove(file, at, ...halves()));
    else if (kind === "trivial") challenge.trivial.push(halves()[0]);
    else if (kind === "show" || kind === "allow" || kind === "parts") challenge[kind] = what.trim().split(/\s+/);
    else if (kind === "setting") challenge.settings.push(readSetting(file, at, what));
    else if (kind === "set") Object.assign(challenge.chosen, readChoice(file, at, what, challenge.settings));
    else if (text.startsWith("@")) throw new LessonError(file, at, "a challenge has text, @goal, @never, @allow, @show, @parts, @setting, @hint, @set, @do and @trivial");
    else challenge.task.push(text);
  }
  if (!challenge.task.length || !challenge.steps.length || !(challenge.solution.length || Object.keys(challenge.chosen).length)) {
    throw new LessonError(file, line, "a challenge needs a task in words, a @goal, and a solution (@do or @set)");
  }
  if (!challenge.allow) throw new LessonError(file, line, "A challenge declares its controls with @allow");
  return challenge;
}

/** A setting that the reader chooses: `options.write_quorum = 1 (1..3) | W`, with what it is at first and its bounds. */
function readSetting(file, line, text) {
  const [, path, first, least, most, label] = /^([\w.]+) = (\d+) \((\d+)\.\.(\d+)\) \| *(.+)$/.exec(text) ?? [];
  const setting = { path, first: Number(first), least: Number(least), most: Number(most), label };
  if (!path || setting.first < setting.least || setting.first > setting.most) {
    throw new LessonError(file, line, '@setting takes "options.write_quorum = 1 (1..3) | W": a value between its bounds, and what it is called');
  }
  return setting;
}

/** What the solution chooses: `options.write_quorum = 2`. */
function readChoice(file, line, text, settings) {
  const [, path, value] = /^([\w.]+) = (\d+)$/.exec(text) ?? [];
  const setting = settings.find((one) => one.path === path);
  if (!setting || Number(value) < setting.least || Number(value) > setting.most) {
    throw new LessonError(file, line, "@set takes a value for a @setting that stands above it, between its bounds");
  }
  return { [path]: Number(value) };
}

/** An action of a solution, and its place: `now`, `step 40` or `until n1 leads`. */
export function readMove(file, line, place, action) {
  if (!isAction(action)) throw new LessonError(file, line, `Unknown action "${action}". Use one of: ${ACTION_HELP}`);
  return { line, place: place === "now" ? {} : readPlace(file, line, place), action };
}

/** What has to be the same in every language, as a text to compare. */
export function skeleton({ head, parts }) {
  const same = {
    head: ["scenario", "order", "captions", "covers"],
    place: ["step", "condition", "point", "show", "parts", "controls", "message", "from", "isBeside", "tried"],
    claim: ["condition", "isBeside"],
    term: ["id", "from"],
    scenario: ["id", "seed", "setup", "isAnnounced"],
    beside: ["id", "seed", "setup"],
    predict: ["options", "history"],
    challenge: ["number", "steps", "never", "solution", "settings", "chosen", "show", "parts", "trivial", "allow"],
  };
  const withoutWords = (key, value) => (["line", "text", "label", "answer", "reply"].includes(key) ? undefined : value);
  return [{ ...head, is: "head", line: 1 }, ...parts]
    .filter(({ is }) => is !== "prose")
    .map((part) => ({ line: part.line, text: `@${part.is} ${(same[part.is] ?? []).map((key) => JSON.stringify(part[key], withoutWords)).join(" ")}` }));
}

/** The glossary: `## term {#id}`, what it means, and optionally `@aliases a, b`. */
export function readGlossary(file, text) {
  const terms = new Map();
  for (const [at, block] of text.split(/^## /m).entries()) {
    if (at === 0) continue;
    const [, name, id] = /^(.+?) *\{#([\w-]+)\}$/m.exec(block.split("\n")[0]) ?? [];
    if (!id) throw new LessonError(file, 1, `"## ${block.split("\n")[0]}" is no "## term {#id}"`);
    if (terms.has(id)) throw new LessonError(file, 1, `the term ${id} stands there twice`);
    const aliases = /^@aliases (.+)$/m.exec(block)?.[1].split(/[,，、]/).map((alias) => alias.trim()) ?? [];
    terms.set(id, { name, aliases, text: block.split("\n").slice(1).filter((line) => !line.startsWith("@aliases ")).join("\n").trim() });
  }
  return terms;
}
