// @ts-check
// Ties the numbers in a lesson's text to its run: `{n3.term}` quotes a fact, and `{two = n3.votes}` is checked against one.

import { LessonError } from "./lesson-text.mjs";

/** @import { DisplayList, Item } from "../../../web/embed/display-list.ts" */
/** @import { Drawable } from "./lesson-panels.mjs" */

/**
 * @typedef {object} Snapshot What a lesson can quote at one step.
 * @property {object} facts By party, and the run's `setup`.
 * @property {string[]} drawn The numerals in the picture.
 * @typedef {object} Part
 * @property {string} is
 * @property {number} line
 * @property {Snapshot} [snapshot]
 * @property {object} [tried]
 * @property {string} [text]
 * @property {string} [condition]
 * @property {string} [announcement]
 * @property {string} [question]
 * @property {{ answer: string, reply: string }[]} [options]
 * @property {string[]} [task]
 * @property {string[]} [hints]
 * @typedef {{ file: string, parts: Part[] }} Lesson
 */

const QUOTE = /\{(?:([^{}=]+) = )?(picture|\w+(?:\.\w+)+)\}/g;
/** The digits in `n3` and `2PC` are not numerals, and the ballot `1.2` is one. */
const NUMERAL = /(?<![\w.])\d+(?:[.,]\d+)*(?![a-z\d])/gi;
/** Digits that are part of a name or a link. */
const NAMES = /\b(phase|App) \d|\]\([^)]*\)/gi;
/** Each number's words, from 1. */
const WORDS = ["one 一", "two 两 二", "three 三", "four 四", "five 五", "six 六", "seven 七", "eight 八", "nine 九", "ten 十"].map((words) => words.split(" "));

/** @param {string} text */
const numeralsIn = (text) => (text.match(NUMERAL) ?? []).map((numeral) => numeral.replaceAll(",", ""));
/** A condition writes the ballot 1.2 as `1.n2`. */
const withPlainBallots = (/** @type {string} */ text) => text.replace(/(?<=\d\.)n(?=\d)/g, "");

/** @type {(item: Item) => string[]} */
const textsOf = ({ shape }) => (shape.type === "group" ? shape.items.flatMap(textsOf) : shape.type === "text" ? [shape.text] : []);

/**
 * @param {Drawable} cluster
 * @param {import("./lesson-parts.mjs").Parts} [parts]
 * @returns {Promise<Snapshot>}
 */
export async function snapshotOf(cluster, parts) {
  const { setup } = JSON.parse(await cluster.file());
  /** @type {DisplayList} */
  const { layers } = JSON.parse(await cluster.draw({ picture: "stage", composed: true, width: 730, height: 560, parts }));
  return { facts: { ...(await cluster.facts()), setup }, drawn: numeralsIn(layers.flatMap(({ items }) => items.flatMap(textsOf)).join(" ")) };
}

/**
 * A fact as a reader knows it: a list as its length, and a duration in milliseconds.
 * @type {(path: string, snapshot: Snapshot) => string}
 */
function valueOf(path, { facts }) {
  const value = path.split(".").reduce((parent, key) => (typeof parent === "object" && parent ? Reflect.get(parent, key) : undefined), /** @type {unknown} */ (facts));
  if (Array.isArray(value)) return String(value.length);
  if (typeof value === "number") return String(/_us(_|\.|$)/.test(path) ? value / 1_000 : value);
  if (typeof value === "string") return withPlainBallots(value);
  throw new Error(`{${path}} has no value at this step`);
}

/** @type {(text: string, snapshot: Snapshot) => string} */
const filled = (text, snapshot) =>
  text.replace(QUOTE, (quote, /** @type {string | undefined} */ literal, /** @type {string} */ source) => {
    if (literal === undefined) return valueOf(source, snapshot);
    const number = String(WORDS.findIndex((words) => words.includes(literal.toLowerCase())) + 1 || literal.replaceAll(",", ""));
    const found = source === "picture" ? snapshot.drawn : [valueOf(source, snapshot)];
    if (!found.includes(number)) throw new Error(`${quote} is false: the run has ${[...new Set(found)].join(", ") || "no number"}`);
    return literal;
  });

/**
 * Replaces each quote of a lesson that has been played. Text is about the step above it, except that the introduction and
 * the announcement of a run are about the step below.
 * @param {Lesson} lesson
 */
export function fillQuotes({ file, parts }) {
  for (const [at, part] of parts.entries()) {
    const above = part.is === "scenario" ? undefined : parts.slice(0, at + 1).findLast(({ snapshot }) => snapshot);
    const snapshot = (above ?? parts.slice(at).find((later) => later.snapshot))?.snapshot ?? { facts: {}, drawn: [] };
    const fill = (/** @type {string} */ text) => filled(text, snapshot);
    try {
      part.text &&= fill(part.text);
      part.announcement &&= fill(part.announcement);
      part.question &&= fill(part.question);
      part.options &&= part.options.map((option) => ({ ...option, answer: fill(option.answer), reply: fill(option.reply) }));
      part.task &&= part.task.map(fill);
      part.hints &&= part.hints.map(fill);
    } catch (error) {
      throw new LessonError(file, part.line, /** @type {Error} */ (error).message);
    }
  }
}

/**
 * Throws if the text of an `@at` step has a numeral that is neither quoted, nor in one of the step's `@claim` or `@unchecked` lines.
 * @param {Lesson} lesson
 */
export function checkNumerals({ file, parts }) {
  const starts = parts.flatMap(({ is }, at) => (is === "place" ? at : []));
  for (const [number, start] of starts.entries()) {
    if (parts[start].tried) continue;
    const step = parts.slice(start, starts.at(number + 1));
    const statements = step.flatMap(({ is, condition, text }) => (is === "claim" ? condition : is === "unchecked" ? text : undefined) ?? []);
    // In a condition, a unit follows its number without a space.
    const backed = numeralsIn(withPlainBallots(statements.join(" ")).replace(/(?<=\d)(?=ms\b)/g, " "));
    for (const { text = "", line } of step.filter(({ is }) => is === "prose")) {
      const [body, ...sections] = text.split(/^## /m);
      const stray = numeralsIn(body.replace(QUOTE, "").replace(NAMES, "")).find((numeral) => !backed.includes(numeral));
      if (stray) throw new LessonError(file, line, `Nothing checks the number ${stray}. Quote a fact, as in {n1.term}, or state the number in a @claim of this step`);
      // What follows a heading belongs to no step.
      if (sections.length) break;
    }
  }
}
