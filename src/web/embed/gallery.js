// Ten figures that people need most, each with the text that makes it, to be copied in one click.

import "./lamplight.js";
import { copyFigure } from "./copy-figure.ts";

const lang = /^zh/i.test(new URLSearchParams(location.search).get("lang") ?? navigator.language) ? "zh" : "en";
const say = ([en, zh]) => (lang === "zh" ? zh : en);

const FIGURES = [
  ["An election", "一次选举", { scenario: "raft/calm", until: "any node leads" }],
  ["A rejected vote request", "投票请求被拒绝", { scenario: "raft/split-vote", until: "any node.refusals != none" }],
  ["The leader crashes", "领导者崩溃", { scenario: "raft/leader-crash", start: "n1 is down" }],
  ["Two nodes act as leader", "两个节点都自认为是领导者", { scenario: "raft/minority", until: "2 nodes lead" }],
  ["One value is chosen", "选定一个值", { scenario: "paxos/calm" }],
  ["A replicated log", "复制日志", { scenario: "multi-paxos/calm" }],
  ["A transaction commits", "事务提交", { scenario: "two-phase-commit/commit", views: "stage sentence table" }],
  ["Participants in doubt", "参与者存疑", { scenario: "two-phase-commit/everyone-in-doubt" }],
  ["Three-phase commit", "三阶段提交", { scenario: "three-phase-commit/commit" }],
  ["A node joins the ring", "节点加入哈希环", { scenario: "consistent-hashing/join" }],
];

document.documentElement.lang = lang === "zh" ? "zh-Hans" : "en";
document.title = say(["Lamplight: figures for your pages", "Lamplight：可嵌入的图示"]);

const html = (name, properties = {}, ...children) => {
  const element = Object.assign(document.createElement(name), properties);
  element.append(...children);
  return element;
};

const main = html("main", {});
main.append(html("h1", { textContent: document.title }));
const intro = say([
  "Copy HTML includes the simulator, so the figure works in any page that allows scripts. If your site already loads Lamplight, the element is enough.",
  "复制的 HTML 自带模拟器，粘贴到任何允许脚本的页面即可运行。如果你的网站已经加载了 Lamplight，只需复制元素。",
]);
const toEditor = html("a", { href: lang === "zh" ? "./editor.zh.html" : "./editor.html", textContent: say(["Or write your own.", "也可以自己写一张。"]) });
main.append(html("p", {}, intro, " ", toEditor));

function code(text, protocol) {
  const copy = html("button", { type: "button", textContent: say(["Copy element", "复制元素"]) });
  copy.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(text);
      copy.textContent = say(["Copied", "已复制"]);
    } catch {
      // Where nothing may be copied, the text is chosen, so that the reader can.
      getSelection().selectAllChildren(shown);
    }
  });
  const shown = html("code", { textContent: text });
  const status = html("p", { role: "status" });
  const copyHtml = html("button", { type: "button", textContent: say(["Copy HTML", "复制 HTML"]) });
  copyHtml.addEventListener("click", async () => {
    status.textContent = say(["Copying…", "正在复制…"]);
    status.textContent = await copyFigure(text, protocol, lang);
  });
  return html("div", { className: "code" }, html("pre", { tabIndex: 0 }, shown), copyHtml, copy, status);
}

for (const [en, zh, attributes] of FIGURES) {
  const element = document.createElement("lamplight-cluster");
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  const words = Object.entries(attributes).map(([name, value]) => `${name}="${value}"`);
  const text = `<lamplight-cluster ${words.join(" ")}></lamplight-cluster>`;
  main.append(html("h2", { textContent: say([en, zh]) }), element, code(text, attributes.scenario.split("/")[0]));
}
document.body.append(main);
