// @ts-check
// `learn/games/`: a page for each decision in `static/games/`. Its address shares the decision without an answer.

import { readFileSync, readdirSync } from "node:fs";
import { onwardFrom } from "./course/lesson-place.mjs";
import { editLink } from "./editor-page.mjs";
import { stillsOf, withChecked } from "./guided.mjs";
import { escape, otherOf, speaker, suffix, tag } from "./html.mjs";
import { page } from "./lessons/lesson-pages.mjs";
import { placeholderPage } from "./lessons/lesson-placeholder.mjs";
import { LessonError } from "./lessons/lesson-text.mjs";
import { MAIN_PROTOCOLS, decisionHref } from "./main-protocols.mjs";
import { checkGame } from "./package/figures/game.mjs";
import { png } from "./png.mjs";

/** @import { CourseMap, Lang } from "./course/map.mjs" */
/** @import { Engine, Script, Still } from "./guided.mjs" */
/**
 * @typedef {(typeof MAIN_PROTOCOLS)[number]} Topic
 * @typedef {{ topic: Topic, number: number, count: number, script: Script }} Decision
 */

const FOLDER = "static/games";
const PREVIEW = { width: 800, height: 420 };
const PREVIEW_WIDTH = 1200;

const say = speaker({
  title: ["{0}: be the node", "{0}：你来当节点"],
  position: ["Decision {0} of {1}", "第 {0} 个决定，共 {1} 个"],
  next: ["Next decision", "下一个决定"],
  onward: ["The game ends here. Next: {0}", "游戏到此结束。下一站：{0}"],
  share: ["Share", "分享"],
  copied: ["The link is copied. It does not show your answer.", "链接已复制，其中不含你的答案。"],
  blocked: ["Copy this page's address. It does not show your answer.", "请复制本页的地址，其中不含你的答案。"],
  write: ["Write your own decision", "编写你自己的决定"],
  noscript: ["The game needs JavaScript and WebAssembly.", "这个游戏需要 JavaScript 和 WebAssembly。"],
});

/** @returns {Decision[]} */
export function readDecisions() {
  const names = readdirSync(FOLDER);
  return MAIN_PROTOCOLS.flatMap((topic) => {
    const count = names.filter((name) => name.startsWith(`${topic.protocol}-`)).length;
    return Array.from({ length: count }, (_, at) => {
      const file = `${FOLDER}/${topic.protocol}-${at + 1}.lamp`;
      return { topic, number: at + 1, count, script: { file, line: 0, text: readFileSync(file, "utf8") } };
    });
  });
}

/** @type {(script: Script, Cluster: Engine) => Promise<{ stills: Record<Lang, Still>, preview: Uint8Array }>} */
const play = (script, Cluster) =>
  withChecked(script, Cluster, async (run) => {
    const played = await checkGame(run, script.text).catch((/** @type {Error} */ error) => Promise.reject(new LessonError(script.file, 1, error.message)));
    if (!played.length) throw new LessonError(script.file, 1, "A game needs a `control decision`");
    const [en] = await stillsOf(run, PREVIEW);
    await run.speak("zh");
    const [zh] = await stillsOf(run, PREVIEW);
    return { stills: { en, zh }, preview: await png(en.svg, PREVIEW_WIDTH) };
  });

/** @type {(decision: Decision, still: Still, map: CourseMap, lang: Lang) => string} */
function decisionPage({ topic, number, count, script }, still, map, lang) {
  /** @type {(at: number, language?: Lang) => string} */
  const hrefOf = (at, language = lang) => `../${decisionHref(topic.protocol, at, language)}`;
  const title = say(lang, "title", topic.title[lang]);
  const after = onwardFrom(map, topic.lastLesson, lang);
  const [href, label] = number < count ? [hrefOf(number + 1), say(lang, "next")] : [`../${after.href}`, say(lang, "onward", after.title)];
  const numbers = Array.from({ length: count }, (_, at) => `<a href="${hrefOf(at + 1)}" aria-label="${say(lang, "position", at + 1, count)}"${at + 1 === number ? ' aria-current="page"' : ""}>${at + 1}</a>`);
  const summary = still.caption.replace(/[*`]/g, "");
  const body = `<main class="game">
<div class="game-head">
<h1>${escape(title)}</h1>
<nav aria-label="${say(lang, "position", number, count)}">${numbers.join("")}</nav>
<button type="button" data-copied="${say(lang, "copied")}" data-blocked="${say(lang, "blocked")}" hidden>${say(lang, "share")}</button>
<p role="status"></p>
</div>
<lamplight-cluster data-scenario="${topic.protocol}" drawing="picture" controls="none" loading="eager" lang="${tag(lang)}" site="../../"><script type="text/lamplight">${script.text}</script>
<p>${escape(summary)}</p><noscript>${say(lang, "noscript")}</noscript>
<a slot="onward" rel="next" href="${href}">${escape(label)}</a></lamplight-cluster>
<p class="authoring">${editLink(script.text, lang, "../../")} <a href="../../manual/guides/games${suffix(lang)}">${say(lang, "write")}</a></p>
</main>`;
  const image = `learn/games/${topic.protocol}-${number}.png`;
  return page({ lang, title: `${title} (${number}/${count})`, summary, up: "../", other: hrefOf(number, otherOf(lang)), body, hasFigure: true, image });
}

/**
 * `families` are those of a partial site, and `write` writes into `learn/`.
 * @param {{ map: CourseMap, families: string[] | undefined, langs: Lang[], Cluster: Engine, cached: import("./cache.mjs").RunCache, write: (name: string, content: string | Uint8Array) => void }} site
 */
export async function writeGames({ map, families, langs, Cluster, cached, write }) {
  for (const decision of readDecisions()) {
    const { topic, number, script } = decision;
    const [slug, { family }] = [`${topic.protocol}-${number}`, topic];
    const isBuilt = families?.includes(family) ?? true;
    const played = isBuilt ? await cached({ name: `games/${slug}`, family, inputs: [script.text] }, () => play(script, Cluster)) : undefined;
    if (played) write(`games/${slug}.png`, played.preview);
    for (const lang of langs) {
      const head = { title: say(lang, "title", topic.title[lang]), summary: "" };
      write(decisionHref(topic.protocol, number, lang), played ? decisionPage(decision, played.stills[lang], map, lang) : placeholderPage({ head, slug, family, lang }));
    }
  }
}
