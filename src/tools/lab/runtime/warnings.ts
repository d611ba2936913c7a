// Likely mistakes in a program. A warning changes neither a run nor a verdict.

import type { Bilingual } from "./types.ts";

export const WARNINGS = {
  map: { en: "A Map becomes {} in JSON, so its entries are lost. Convert it with [...map] first.", zh: "Map 转成 JSON 后会变成 {}，内容全部丢失。请先用 [...map] 转成数组。" },
  set: { en: "A Set becomes {} in JSON, so its members are lost. Convert it with [...set] first.", zh: "Set 转成 JSON 后会变成 {}，内容全部丢失。请先用 [...set] 转成数组。" },
  promise: { en: "A Promise becomes {} in JSON. Is an await missing?", zh: "Promise 转成 JSON 后会变成 {}。是否漏写了 await？" },
  async: { en: "await works only in an async function. Add async to the innermost function around it, or move it into one.", zh: "await 只能在 async 函数中使用。请给直接包含它的函数加上 async，或把它移入 async 函数。" },
  sleep: { en: "node.sleep does not wait without await.", zh: "不加 await，node.sleep 不会等待。" },
  rpc: { en: "Without await, node.rpc gives a Promise instead of the reply.", zh: "不加 await，node.rpc 返回的是 Promise，而不是响应。" },
  loop: { en: "The loop repeats this call without await, so no reply or timer can arrive. Add await before it.", zh: "循环反复执行这个调用却没有 await，响应和定时器都得不到处理。请在调用前加上 await。" },
} satisfies Record<string, Bilingual>;

export interface Warning {
  kind: keyof typeof WARNINGS;
  line: number;
}

const PROGRAMS_MAX = 256;
const WARNINGS_MAX = 5;

/** By source, because the engine caches outputs, and does not run a program again for the same inputs. */
const found = new Map<string, Warning[]>();

export function addWarning(source: string, { kind, line }: Warning) {
  const known = found.get(source) ?? [];
  // A program can interfere with its output.
  if (!Object.hasOwn(WARNINGS, kind) || !Number.isInteger(line)) return;
  if (known.length < WARNINGS_MAX && !known.some((it) => it.line === line)) found.set(source, [...known, { kind, line }]);
  if (found.size > PROGRAMS_MAX) found.delete([...found.keys()][0]);
}

/** What the runs of a program have shown so far, as sentences. */
export const warningsOf = (source: string, lang: string) =>
  (found.get(source) ?? []).map(({ kind, line }) => (/^zh/i.test(lang) ? `第 ${line} 行：${WARNINGS[kind].zh}` : `Line ${line}: ${WARNINGS[kind].en}`));
