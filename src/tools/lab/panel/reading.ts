// The Task and API tabs.

import { say } from "../../../web/analysis/page.ts";
import { html } from "../../../web/embed/dom.ts";
import { API } from "../editor/api-entries.ts";
import type { Lab } from "../runtime/types.ts";

export const language = () => say("en", "zh") as "en" | "zh";

/** The HTML is the build's own, never a learner's. */
export function task(lab: Lab): HTMLElement[] {
  const { task, hints } = lab.text[language()];
  const hint = (innerHTML: string, index: number) => html("details", {}, html("summary", {}, say(`Hint ${index + 1}`, `提示 ${index + 1}`)), html("div", { innerHTML }));
  return [html("div", { innerHTML: task }), ...hints.map(hint)];
}

export function api(): HTMLElement[] {
  const paragraphs = [
    say(
      "Every node runs its own copy of your program. Without faults, a message takes 3 to 6 ms and a sync about 1 ms.",
      "每个节点各自运行一份你的程序。没有故障时，一条消息需要 3 到 6 ms，一次 sync 约需 1 ms。",
    ),
    say(
      "Client c1 talks to n1, c2 to n2, and so on; a node can have several clients. A client sends one request at a time, gives up after 1 s, and repeats a request only if the task says so. Partitions do not affect clients, but the search may delay or lose their messages.",
      "客户端 c1 与 n1 通信，c2 与 n2 通信，依此类推；一个节点可以有多个客户端。客户端每次只发一个请求，1 s 后放弃；除非任务另有说明，否则不会重发。网络分区不影响客户端，但搜索可能延迟或丢弃客户端的消息。",
    ),
    say("In the editor, Ctrl-Enter runs the checks, Ctrl-Space completes, and Escape followed by Tab leaves it.", "在编辑器中，Ctrl-Enter 运行检查，Ctrl-Space 补全，按 Esc 再按 Tab 离开编辑器。"),
  ];
  const entries = API.flatMap((entry) => [html("dt", {}, html("code", {}, html("b", {}, entry.name), entry.type)), html("dd", {}, entry[language()])]);
  return [...paragraphs.map((text) => html("p", {}, text)), html("dl", {}, ...entries)];
}
