// The words of a figure's own controls, in English and in Simplified Chinese. What happens in the run is said by the engine.

const WORDS = {
  play: ["Play", "播放"],
  pause: ["Pause", "暂停"],
  step: ["Step", "下一步"],
  back: ["Step back", "上一步"],
  milestone: ["Next milestone", "下一个关键步骤"],
  reset: ["Reset", "从头开始"],
  undo: ["Undo", "撤销"],
  no_milestone: ["This run has no more milestones.", "这次运行后面没有关键步骤了。"],
  at_rest: ["Nothing more happens in this run.", "这次运行不会再有新的事件。"],
  why: ["Why?", "为什么？"],
  close: ["Close", "关闭"],
  offers: ["What you can do next", "接下来可以做什么"],
  goals: ["Things to try", "试一试"],
  previous: ["Previous", "上一个讲解点"],
  stop_of: ["Stop {0} of {1}", "第 {0} 个讲解点，共 {1} 个"],
  no_engine: ["The simulation could not be loaded. You can step through this figure, but not change it.", "无法加载模拟程序。你仍可逐步查看此图示，但不能改动它。"],
  left: ["You have left the story, and this run is yours.", "你已离开讲解，现在这次运行由你掌控。"],
  return: ["Back to the story", "回到讲解"],
  assumptions: ["Assumptions", "假设条件"],
  position: ["Position in the run", "播放进度"],
  stage: ["Cluster", "集群"],
  scroller: ["Scrollable picture", "可滚动的图示"],
  controls: ["Controls", "控制"],
  faults: ["Faults", "故障"],
  sliders: ["Parameters", "参数"],
  workbench: ["Open in the workbench", "在工作台中打开"],
  open: ["Open in Lamplight", "在 Lamplight 中打开"],
  group: ["Partition…", "分区…"],
  partition: ["Cut off from the rest", "与其余节点断开"],
  cancel: ["Cancel", "取消"],
  heal: ["Heal the network", "恢复网络"],
  messages: ["Messages in flight", "在途消息"],
  message_count: ["Messages ({0})", "消息（{0}）"],
  held: [" (held)", "（已扣留）"],
  choose: ["Select a node", "选择节点"],
  step_of: ["step {0}", "第 {0} 步"],
  start: ["The run has not started yet.", "运行尚未开始。"],
  diagram: ["Space-time diagram", "时空图"],
  hide_heartbeats: ["Hide heartbeats", "隐藏心跳"],
  trace_request: ["Trace a request", "追踪请求"],
  story: ["Story", "复盘"],
  watch_run: ["Watch this run", "演示这次运行"],
  show_all: ["Show all", "显示全部"],
  go_to_step: ["Go to step {0}", "跳到第 {0} 步"],
  no_failure: ["No failure was found in this run.", "这次运行中未发现失败。"],
  no_such_step: ["This run has no step {0}.", "这次运行没有第 {0} 步。"],
  goal: ["Goal:", "目标："],
  reached: ["Reached at step {0}:", "已在第 {0} 步达成："],
};

for (const [key, words] of Object.entries(WORDS)) {
  // The build runs this, so that a word in one language only ends it.
  if (words.length !== 2 || !words.every(Boolean)) throw new Error(`the words of "${key}" are not in both languages`);
}

/** A word or sentence in the language of this tag, with what stands in its gaps. */
export function say(lang, key, ...gaps) {
  const text = WORDS[key][/^zh/i.test(lang) ? 1 : 0];
  // Chinese has a space beside a Latin name, but none beside a Chinese one.
  return text.replace(/\{(\d)\}/g, (_, at) => gaps[at] ?? "").replace(/(\p{Script=Han}) (?=\p{Script=Han})/gu, "$1");
}
