// The first page: asks somebody who comes for the first time, and by no link, what they have come for, beside a cluster
// that lives. `static/early.js` leads there.

import { catalogueSection } from "./catalogue-section.mjs";
import { LAMP, escape, frame, languageLink, otherOf, speaker, suffix, tag } from "./html.mjs";

/** What is shown: a leader that dies, and the election that follows. */
export const RUN = { scenario: "raft/leader-crash", settings: { nodes: 3, clients: 0, "options.pre_vote": false }, start: "time >= 470ms", end: "time >= 660ms" };

const say = speaker({
  title: ["Distributed systems, one message at a time", "看清分布式系统的每一条消息"],
  summary: [
    "Raft, Paxos, two-phase commit, consistent hashing, locks, queues, file systems and more, running in your browser. Step, rewind and inject faults.",
    "Raft、Paxos、两阶段提交、一致性哈希、分布式锁、消息队列、文件系统等，直接在浏览器中运行。可以单步执行、回退和注入故障。",
  ],
  // True at any time, whatever the cluster is doing and whoever has touched it.
  lead: [
    "These three servers are running Raft in your browser. If their leader crashes, the other two elect a new one. Click a server to try it yourself.",
    "这三台服务器正在你的浏览器中运行 Raft。领导者崩溃后，另外两台会选出新的领导者。点击一台服务器，自己试一试。",
  ],
  manual: ["Manual", "手册"],
  ask: ["Or explore on your own", "也可以自己探索"],
  tour: ["Five-minute tour", "五分钟导览"],
  learn: ["Start learning", "开始学习"],
  learnText: ["{0} short lessons, and {1} electives", "{0} 节主线短课，另有 {1} 节选修"],
  find: ["Look something up", "查阅"],
  findText: ["A glossary of {0} terms, and {1} scenarios that you can run.", "{0} 个术语的解释，{1} 个可以直接运行的场景。"],
  break: ["Break something", "动手破坏"],
  breakText: [
    "Crash nodes, partition the network or drop messages. Then rewind and try something else.",
    "让节点崩溃、制造网络分区或丢弃消息，然后回退，换一种做法再试。",
  ],
  code: ["Write your own node", "编写你自己的节点"],
  codeText: ["Implement a protocol in JavaScript, and watch it fail.", "用 JavaScript 实现一个协议，看它如何出错。"],
  embed: ["Embed it in your page", "嵌入你的页面"],
  embedText: ["One line of HTML adds a live cluster to your docs.", "只需一行 HTML，就能在文档中嵌入可交互的集群。"],
  drop: ["Drop a Jepsen history or a program's tape here to open it.", "把 Jepsen 历史记录或程序的录制文件拖到这里即可打开。"],
  dropFailure: ["The browser could not store the file. Choose “Break something”, and drop it there.", "浏览器无法暂存该文件。请先进入“动手破坏”，再把文件拖进去。"],
  noscript: [
    "The lessons and the glossary work without JavaScript. To run the cluster, enable JavaScript and WebAssembly.",
    "课程和术语表无需 JavaScript 即可阅读。要运行集群，请启用 JavaScript 和 WebAssembly。",
  ],
});

/** The poster that is shown until the engine is ready (`src/site/posters.mjs`). */
function poster(lang) {
  const file = (size) => `./embed/posters/welcome.${lang}${size}.svg`;
  const sources = `<source media="(max-width: 35rem)" srcset="${file(".narrow")}"><source media="(max-width: 75rem), (max-height: 48rem)" srcset="${file(".medium")}">`;
  return `<picture>${sources}<img src="${file("")}" alt=""></picture>`;
}

/** The page in one language, for the folder that holds `learn/`. */
export function firstPage({ lang, built, core, lessons, terms, runs }) {
  const t = (key, ...gaps) => escape(say(lang, key, ...gaps));
  const door = (key, href, ...gaps) => `<li><a id="${key}" href="${href}"><strong>${t(key)}</strong><span>${t(`${key}Text`, ...gaps)}</span></a></li>`;
  const body = `<header>
  <p class="sign">${LAMP}Lamplight</p>
  <a href="./manual/index${suffix(lang)}">${t("manual")}</a>
  ${languageLink(lang, `./welcome${suffix(otherOf(lang))}`)}
</header>
<main>
<div class="hero">
<h1>${t("title")}</h1>
<p class="lead">${t("lead")}</p>
<p class="begin"><a id="learn" href="./learn/index${suffix(lang)}">${t("learn")}</a> <a id="tour" href="./?tour=raft">${t("tour")}</a> <span>${t("learnText", core, lessons - core)}</span></p>
<lamplight-cluster scenario="${RUN.scenario}" start="${escape(RUN.start)}" end="${escape(RUN.end)}" settings="${escape(JSON.stringify(RUN.settings))}" controls="faults" autoplay loop loading="eager" lang="${tag(lang)}" site="./">${poster(lang)}</lamplight-cluster>
<nav aria-labelledby="ask">
<h2 id="ask">${t("ask")}</h2>
<ul>
${door("find", `./learn/glossary${suffix(lang)}`, terms, runs)}
${door("break", `./#${RUN.scenario}`)}
${door("code", "#labs")}
${door("embed", `./gallery.html?lang=${lang}`)}
</ul>
<p id="drop" aria-live="polite" data-failure="${t("dropFailure")}">${t("drop")}</p>
<noscript><p>${t("noscript")}</p></noscript>
</nav>
</div>
${catalogueSection(lang, built)}
</main>`;
  const scripts = ["embed/lamplight.js", "learn/first.js"];
  return frame({ lang, title: `Lamplight: ${say(lang, "title")}`, summary: say(lang, "summary"), root: "./", style: "learn/first.css", scripts, body });
}
