// The words that the element needs before its figure has loaded, in English and Simplified Chinese. words.js has the others.

const WORDS = {
  stage: ["Cluster", "集群"],
  load: ["Load the figure", "加载图示"],
  explore: ["Explore step by step", "逐步探索"],
  pause: ["Pause", "暂停"],
  play: ["Play", "播放"],
  notScript: ["not a script or a scenario file", "不是脚本或场景文件"],
  loading: ["Loading…", "加载中…"],
  failed: ["This figure could not be shown: ", "无法显示此图示："],
  again: ["Try again", "重试"],
} satisfies Record<string, [string, string]>;

export const say = (lang: string, key: keyof typeof WORDS) => WORDS[key][/^zh/i.test(lang) ? 1 : 0];
