// @ts-check
// Resolves the words of a challenge's `@allow` line.

import { slidersOf } from "../../../web/embed/actions.js";
import { CONTROL_GROUPS } from "../../../web/lesson/controls.js";
import { speaker } from "../html.mjs";

const say = speaker({
  crash: ["crash and restart nodes", "让节点崩溃和重启"],
  wipe: ["wipe disks", "清空磁盘"],
  pause: ["pause nodes", "暂停节点"],
  partition: ["partition the network", "制造网络分区"],
  drop: ["drop messages", "丢弃消息"],
  hold: ["hold messages", "扣留消息"],
  conditions: ["change network, clock and disk conditions in the workbench", "在工作台中修改网络、时钟和磁盘条件"],
  commands: ["send client commands in the workbench", "在工作台中发送客户端命令"],
  faults: ["inject any fault", "注入任意故障"],
  settings: ["choose the settings", "选择设置"],
  any: ["use every control", "使用所有操作"],
  slider: ["move the slider “{0}”", "拖动“{0}”滑块"],
  comma: ["; ", "；"],
});

const FAULTS = Object.entries(CONTROL_GROUPS).flatMap(([name, interventions]) => (name === "commands" ? [] : interventions));
/** @type {Record<string, string[] | undefined>} */
const GROUPS = { ...CONTROL_GROUPS, faults: [...FAULTS, "corrupt_tail"], settings: [], any: [] };

/**
 * The controls, and the same in each language's words.
 * @param {string[]} words
 * @param {import("../../../web/embed/lamplight.d.ts").Cluster} cluster The challenge's run at its start.
 */
export async function resolveControls(words, cluster) {
  const all = await slidersOf(cluster);
  const known = [...Object.keys(GROUPS), ...all.map(({ verb }) => verb)];
  const unknown = words.find((word) => !known.includes(word));
  if (unknown) throw new Error(`Unknown control "${unknown}". Use ${known.join(", ")}`);
  const allowed = { en: "", zh: "" };
  for (const lang of /** @type {const} */ (["zh", "en"])) {
    await cluster.speak(lang);
    const labels = (await slidersOf(cluster)).filter(({ verb }) => words.includes(verb)).map(({ label }) => say(lang, "slider", label));
    allowed[lang] = [...words.filter((word) => GROUPS[word]).map((word) => say(lang, word)), ...labels].join(say(lang, "comma"));
  }
  const sliders = all.filter(({ verb }) => words.includes(verb)).map(({ verb, nodes, min, max }) => ({ verb, nodes, min, max }));
  return { controls: words.includes("any") ? undefined : { interventions: words.flatMap((word) => GROUPS[word] ?? []), sliders }, allowed };
}
