// The words of the `history` view.

import type { Access } from "./accesses.ts";
import { clipped } from "./shapes.js";

const VALUE_EMS_MAX = 8;

const WORDS = {
  history: ["History of reads and writes", "读写历史"],
  unsupported: ["Only a lab has this view.", "只有实验才有这个视图。"],
  empty: ["No client has read or written yet.", "还没有客户端读写过。"],
  unread: ["Each operation takes effect at one instant.", "每个操作都在某一瞬间生效。"],
  linearizable: ["Linearizable: every read matches the one copy.", "线性一致：每次读取都与单一副本相符。"],
  misplaced: ["These instants do not work, but others do.", "这样选生效点不行，换个位置就可以。"],
  impossible: ["Not linearizable: no choice of instants satisfies every read.", "不满足线性一致性：无论怎么选生效点，总有读取对不上。"],
  undecided: ["Undecided: there are too many orders to try.", "无法判定：可能的顺序太多。"],
  drag: ["Drag a dot along its bar to choose its instant.", "沿横条拖动圆点，选择操作的生效点。"],
  wrongRead: ["{0} read {1}, but the one copy has {2} at that instant.", "{0} 读到 {1}，但那一刻单一副本的值是 {2}。"],
  wrongCas: ["The result of {0}'s cas does not fit the one copy's {2}.", "{0} 的 cas 结果与单一副本的值 {2} 不符。"],
  limited: ["Only the first {0} steps are covered.", "只涵盖前 {0} 步。"],
  reset: ["Reset dots", "复位"],
  one: ["one", "单一"],
  copy: ["copy", "副本"],
  oneCopy: ["one copy", "单一副本"],
  time: ["time →", "时间 →"],
  read: ["read", "读"],
  write: ["write", "写"],
  cas: ["cas", "cas"],
  failed: [" (failed)", "（失败）"],
  mismatch: [" (mismatch)", "（不匹配）"],
  span: ["{0}: {1}, steps {2} to {3}", "{0}：{1}，第 {2} 至 {3} 步"],
  open: ["{0}: {1}, from step {2}, outcome unknown", "{0}：{1}，从第 {2} 步起，结果未知"],
  position: ["Number {0} of {1}. The one copy then has {2}.", "第 {0} 个生效，共 {1} 个。此时单一副本的值是 {2}。"],
};

export type Say = (word: keyof typeof WORDS, ...gaps: (string | number)[]) => string;

export const speaker = (lang: string): Say => (word, ...gaps) => WORDS[word][lang.startsWith("zh") ? 1 : 0].replace(/\{(\d)\}/g, (_, at) => String(gaps[at]));

/** A string keeps its quotes if it could be read as another value. */
export const plain = (json: string) => clipped(/^"(?!(?:null|true|false)")(\p{L}[^\\]*)"$/u.exec(json)?.[1] ?? json, VALUE_EMS_MAX, 1);

export function labelOf({ kind, key, value, expected, outcome, end }: Access, showsKey: boolean, say: Say) {
  const verb = showsKey ? `${say(kind)} ${plain(key)}` : say(kind);
  const remark = outcome === "failed" || outcome === "mismatch" ? say(outcome) : "";
  if (kind === "cas") return { label: `${verb} ${plain(expected)}→`, strong: plain(value) + remark };
  if (kind === "write") return { label: verb + (showsKey ? "=" : " "), strong: plain(value) + remark };
  return outcome === "ok" ? { label: `${verb}: `, strong: plain(value) } : { label: verb, strong: end === null ? " …" : say("failed") };
}

export function describe(access: Access, say: Say) {
  const { label, strong } = labelOf(access, true, say);
  return say(access.end === null ? "open" : "span", access.client, label + strong, access.start, access.end ?? "");
}
