// @ts-check
// `@classify`: a small history of reads and writes, whose strongest consistency model the reader names. The build checks the
// author's answer by exhaustive search. Every key starts as 0, and no value is written twice to one key.

import { drawBar, drawLanes, drawNames, valueTone } from "../../../web/timeline/draw.js";
import { findSequence } from "../../../web/timeline/sequence.js";
import { shape, toMarkup } from "../../../web/timeline/shapes.js";
import { speaker } from "../html.mjs";

/**
 * @typedef {{ client: string, isWrite: boolean, key: string, value: number, start: number, end: number }} Operation
 * @typedef {(a: Operation, b: Operation) => boolean} Order
 * @typedef {"en" | "zh"} Lang
 */

const OPERATIONS_MAX = 8;
/** Strongest first. */
const MODELS = ["linearizable", "sequential", "causal", "none"];

const say = speaker({
  question: ["Which is the strongest model that allows this history? Every key starts as 0.", "这段历史满足的最强一致性模型是哪一个？每个键的初始值都是 0。"],
  linearizable: ["Linearizability", "线性一致性"],
  sequential: ["Sequential consistency", "顺序一致性"],
  causal: ["Causal consistency", "因果一致性"],
  none: ["None of these", "以上都不是"],
  linearizableFails: ["No single order explains these reads and also respects real time.", "没有一个统一的顺序既能解释这些读取，又符合实际的先后。"],
  sequentialFails: ["No single order explains these reads and also keeps each client's own order.", "没有一个统一的顺序既能解释这些读取，又保持每个客户端自己的顺序。"],
  causalFails: ["One client's reads contradict the order of cause and effect.", "有一个客户端的读取与因果顺序矛盾。"],
  weak: ["A model higher in this list allows it.", "这段历史还满足列表中更靠前、也更强的模型。"],
  write: ["write {0}=", "写 {0}="],
  read: ["read {0}: ", "读 {0}: "],
  span: ["{0}: {1}, from time {2} to {3}.", "{0}：{1}，从时刻 {2} 到 {3}。"],
  time: ["time →", "时间 →"],
});

/** @type {(values: Record<string, number>, operation: Operation) => Record<string, number> | undefined} */
const apply = (values, { isWrite, key, value }) => (isWrite || (values[key] ?? 0) === value ? { ...values, [key]: value } : undefined);

/**
 * Whether some sequence of the operations respects the order, and has each read return the latest write.
 * @type {(history: Operation[], precedes: Order) => boolean}
 */
const hasSequence = (history, precedes) => Boolean(findSequence(history, precedes, apply, {}));

/** @type {Order} */
const realTime = (a, b) => a.end < b.start;
/** @type {Order} */
const programOrder = (a, b) => a.client === b.client && a.start < b.start;

/** @type {(history: Operation[]) => Order} */
const causalOrder = (history) => (from, to) => {
  /** @type {(a: Operation) => Operation[]} */
  const effects = (a) => history.filter((b) => programOrder(a, b) || (a.isWrite && !b.isWrite && a.key === b.key && a.value === b.value));
  const reached = new Set(effects(from));
  for (const one of reached) for (const next of effects(one)) reached.add(next);
  return reached.has(to);
};

/**
 * The models are those of Herlihy and Wing (1990), Lamport (1979), and Ahamad et al. (1995).
 * @param {Operation[]} history
 */
export function strongestModel(history) {
  if (hasSequence(history, realTime)) return "linearizable";
  if (hasSequence(history, programOrder)) return "sequential";
  const views = history.map(({ client }) => history.filter((one) => one.isWrite || one.client === client));
  return views.every((view) => hasSequence(view, causalOrder(history))) ? "causal" : "none";
}

/** @param {string[]} rows Such as `c1: write x 1 0-3, read x 1 4-7`. */
export function readHistory(rows) {
  const history = rows.flatMap((row) =>
    row.slice("c1: ".length).split(",").map((text) => {
      const [, verb, key, ...numbers] = /^(read|write) ([a-z]) (\d) (\d+)-(\d+)$/.exec(text.trim()) ?? [];
      const [value, start, end] = numbers.map(Number);
      if (!verb || start >= end) throw new Error(`Found "${text}", expected an operation such as "write x 1 0-3"`);
      return { client: row.slice(0, 2), isWrite: verb === "write", key, value, start, end };
    }),
  );
  if (!history.length || history.length > OPERATIONS_MAX) throw new Error(`A history has 1 to ${OPERATIONS_MAX} operations`);
  for (const a of history) {
    const others = history.filter((b) => b !== a);
    if (a.isWrite && (!a.value || others.some((b) => b.isWrite && b.key === a.key && b.value === a.value))) throw new Error(`Each write of ${a.key} needs its own value, other than 0`);
    if (others.some((b) => a.end === b.start)) throw new Error(`One operation ends at ${a.end} and another starts then, so a reader cannot tell their order`);
    if (others.some((b) => a.client === b.client && !realTime(a, b) && !realTime(b, a))) throw new Error(`Operations of ${a.client} overlap`);
  }
  return history;
}

/**
 * The prediction for a history.
 * @param {string} model The author's answer.
 * @param {string | undefined} explanation
 * @param {string[]} rows
 * @param {Lang} lang
 */
export function readClassification(model, explanation, rows, lang) {
  if (!explanation) throw new Error(`@classify takes "MODEL | explanation", with one of: ${MODELS.join(", ")}`);
  const history = readHistory(rows);
  if (strongestModel(history) !== model) throw new Error(`The answer for this history is "${strongestModel(history)}", not "${model}"`);
  const right = MODELS.indexOf(model);
  const options = MODELS.map((name, at) => ({ isRight: at === right, answer: say(lang, name), reply: at === right ? explanation : say(lang, at < right ? `${name}Fails` : "weak") }));
  return { question: say(lang, "question"), options, history };
}

/**
 * One row for each client, with a bar from each request to its response.
 * @param {Operation[]} history
 * @param {Lang} lang
 */
export function historySvg(history, lang) {
  const width = 340;
  const left = 26;
  const sizes = { lane: 42, bar: 16, font: 13 };
  const clients = [...new Set(history.map(({ client }) => client))];
  const unit = Math.floor((width - left) / Math.max(...history.map(({ end }) => end)));
  const height = clients.length * sizes.lane + 18;
  /** @param {Operation} operation */
  const verb = ({ isWrite, key }) => say(lang, isWrite ? "write" : "read", key);
  const bars = history.map((one) => {
    const place = { lane: clients.indexOf(one.client), left: left + one.start * unit, right: left + one.end * unit };
    return drawBar({ ...place, label: verb(one), strong: String(one.value), tone: valueTone(one.value - 1), isHollow: !one.isWrite }, sizes);
  });
  const label = history.map((one) => say(lang, "span", one.client, verb(one) + one.value, one.start, one.end)).join(" ");
  const time = shape("text", { x: width, y: height - 4, fill: "var(--muted)", "font-size": 12, "text-anchor": "end" }, say(lang, "time"));
  const attributes = { class: "history", viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": label };
  return toMarkup(shape("svg", attributes, drawLanes(clients.length, left, width, sizes), ...drawNames(clients, sizes), ...bars, time));
}
