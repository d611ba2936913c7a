// Adds up what the runs of a search have tried, and says it.

import type { Tally } from "./types.ts";

type Count = keyof Tally["counts"];

const NOUNS: Record<Count, [one: string, many: string, zh: string]> = {
  operations: ["successful operation", "successful operations", "次成功的操作"],
  crashes: ["crash", "crashes", "次崩溃"],
  partitions: ["partition", "partitions", "次网络分区"],
  dropped: ["lost message", "lost messages", "条丢失的消息"],
  duplicated: ["duplicate", "duplicates", "条重复的消息"],
  delayed: ["delay", "delays", "次延迟"],
  orders: ["delivery order of a small case", "delivery orders of a small case", "种小规模用例的投递顺序"],
  schedules: ["schedule searched in full", "schedules searched in full", "种穷举过的调度"],
  crash_points: ["crash point", "crash points", "个崩溃点"],
  late_deliveries: ["delivery of old messages", "deliveries of old messages", "次旧消息投递"],
  cut_short: ["long run cut short by a limit", "long runs cut short by a limit", "次因达到上限而提前结束的长运行"],
};
const COUNTS = Object.keys(NOUNS) as Count[];

export function addTally(sum: Tally | null, run: Tally | null): Tally | null {
  if (!sum || !run) return sum ?? run;
  for (const name of COUNTS) sum.counts[name] += run.counts[name];
  for (const [type, isServed] of Object.entries(run.served)) sum.served[type] ||= isServed;
  sum.messages_per_operation ??= run.messages_per_operation;
  return sum;
}

/** Why a search without a failure does not pass. A program that refuses a type of request cannot get it wrong. */
export function missingEvidence({ served, counts }: Tally, lang: string): string | undefined {
  const isChinese = lang.startsWith("zh");
  const type = Object.keys(served).find((it) => !served[it]);
  if (type) return isChinese ? `没有任何“${type}”请求成功。` : `No “${type}” request succeeded in any run.`;
  if (!counts.schedules || counts.crash_points || counts.late_deliveries) return undefined;
  return isChinese ? "搜索没有找到可以注入崩溃或延迟投递的消息。" : "The search found no message that it could follow with a crash, or deliver late.";
}

export function tallyText(runs: number, { counts, messages_per_operation: messages }: Tally, lang: string): string {
  const isChinese = lang.startsWith("zh");
  const counted = (count: number, [one, many, zh]: string[]) => `${count.toLocaleString("en")} ${isChinese ? zh : count === 1 ? one : many}`;
  const tried = COUNTS.filter((name) => counts[name]).map((name) => counted(counts[name], NOUNS[name]));
  const list = [counted(runs, ["run", "runs", "次运行"]), ...tried].join(isChinese ? "、" : ", ");
  const cost = messages?.toFixed(1);
  if (isChinese) return `已尝试：${list}。${cost ? `无故障时，三个节点之间平均每次操作发送 ${cost} 条消息。` : ""}`;
  return `Tried: ${list}.${cost ? ` Without faults, three nodes exchange ${cost} messages per operation.` : ""}`;
}
