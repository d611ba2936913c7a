// The first page: asks somebody who comes for the first time, and by no link, what they have come for, beside a cluster
// that lives. `static/early.js` leads there.

import { LAMP, escape, frame, languageLink, otherOf, speaker, suffix, tag } from "./html.mjs";

/** What is shown: a leader that dies, and the election that follows. */
export const RUN = { scenario: "raft/leader-crash", start: "time >= 488ms", end: "n4 leads and n4.commit_index >= 4" };

const say = speaker({
  title: ["Distributed systems, one message at a time", "看清分布式系统的每一条消息"],
  summary: [
    "Raft, Paxos, atomic commit and consistent hashing, running in your browser: step, rewind, break the network.",
    "Raft、Paxos、原子提交和一致性哈希，就在浏览器里运行：单步、倒退、切断网络。",
  ],
  // True at any time, whatever the cluster is doing and whoever has touched it.
  lead: [
    "Five servers run Raft here, in your browser. While three of them can reach each other, they replace a leader that dies. Press any of them to interfere.",
    "五台服务器正在你的浏览器里执行 Raft。只要还有三台能互相联系，领导者崩溃后就会选出新的。点击任意一台就可以插手。",
  ],
  ask: ["What would you like to do?", "你想做什么？"],
  learn: ["Learn", "学习"],
  learnText: [
    "{0} lessons of a few minutes. Each begins with a question and runs beside its text.",
    "{0} 节课，每节几分钟。从一个问题开始，正文旁边就是运行中的集群。",
  ],
  find: ["Look something up", "查阅"],
  findText: ["{0} terms in plain words, and {1} runs that show what happens.", "{0} 个术语的通俗解释，{1} 个可以直接打开的运行。"],
  break: ["Break something", "动手破坏"],
  breakText: [
    "Crash nodes, cut the network, lose a message. Then step back and try something else.",
    "让节点崩溃，切断网络，丢掉一条消息。然后退回去，换一种试试。",
  ],
  embed: ["Put it into your page", "放进你的页面"],
  embedText: ["A living cluster in your docs or slides, with one line of HTML.", "只要一行 HTML，文档或幻灯片里就有一个活的集群。"],
  noscript: [
    "The lessons and the glossary can be read without scripts. For the cluster, allow scripts and WebAssembly.",
    "没有脚本也可以阅读课程和术语表。要看到集群，请允许脚本和 WebAssembly。",
  ],
});

/** The poster that is shown until the engine is ready (`scripts/posters.mjs`). */
function poster(lang) {
  const file = (size) => `./embed/posters/welcome.${lang}${size}.svg`;
  const sources = `<source media="(max-width: 60rem)" srcset="${file(".narrow")}"><source media="(max-width: 75rem), (max-height: 48rem)" srcset="${file(".medium")}">`;
  return `<picture>${sources}<img src="${file("")}" alt=""></picture>`;
}

/** The page in one language, for the folder that holds `learn/`. */
export function firstPage({ lang, lessons, terms, runs }) {
  const t = (key, ...gaps) => escape(say(lang, key, ...gaps));
  const door = (key, href, ...gaps) => `<li><a id="${key}" href="${href}"><strong>${t(key)}</strong><span>${t(`${key}Text`, ...gaps)}</span></a></li>`;
  const body = `<header>
  <p class="sign">${LAMP}Lamplight</p>
  ${languageLink(lang, `./welcome${suffix(otherOf(lang))}`)}
</header>
<main>
<h1>${t("title")}</h1>
<p class="lead">${t("lead")}</p>
<lamplight-cluster scenario="${RUN.scenario}" start="${escape(RUN.start)}" end="${escape(RUN.end)}" speed="2" controls="faults" autoplay loop loading="eager" lang="${tag(lang)}" site="./">${poster(lang)}</lamplight-cluster>
<nav aria-labelledby="ask">
<h2 id="ask">${t("ask")}</h2>
<ul>
${door("learn", `./learn/index${suffix(lang)}`, lessons)}
${door("find", `./learn/glossary${suffix(lang)}`, terms, runs)}
${door("break", `./#${RUN.scenario}`)}
${door("embed", `./gallery.html?lang=${lang}`)}
</ul>
<noscript><p>${t("noscript")}</p></noscript>
</nav>
</main>`;
  const scripts = ["embed/lamplight.js", "learn/first.js"];
  return frame({ lang, title: `Lamplight: ${say(lang, "title")}`, summary: say(lang, "summary"), root: "./", style: "learn/first.css", scripts, body });
}
