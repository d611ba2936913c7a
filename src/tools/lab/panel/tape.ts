// The panel beside the stage for the tape of an external program: what ran, and the verdict on each property.

import { count, lang, openRun, openStory, say } from "../../../web/analysis/page.ts";
import { html } from "../../../web/embed/dom.ts";
import { drawAnomaly } from "../../history/page/anomaly.ts";
import type { Grade, Tape, TapeReport, TapeTransaction } from "../runtime/types.ts";
import { button } from "./code.ts";
import { Tabs } from "./tabs.ts";

const MARKS = { passed: "✓", failed: "✗", undecided: "?" };

function propertyList({ properties, failure }: TapeReport) {
  const words = { passed: failure ? say("held until then", "此前成立") : say("holds", "成立"), failed: say("violated", "被违反"), undecided: say("undecided", "无法判定") };
  const items = properties.map(({ name, statement, status }) =>
    html("li", { className: `is-${status}` }, html("span", { ariaHidden: "true" }, MARKS[status]), html("b", {}, name), html("small", {}, words[status]), html("span", { className: "lab-reason" }, statement)),
  );
  return html("ul", { className: "lab-checks" }, ...items);
}

function transactionCard({ names, lock_step }: Tape, { label, node, request_step }: TapeTransaction) {
  // As in `Tape::name`.
  const name = names?.[node] ?? (lock_step ? `n${node + 1}` : say(`node ${node}`, `节点 ${node}`));
  return { operations: label, origin: say(`${name} · step ${count(request_step)}`, `${name} · 第 ${count(request_step)} 步`) };
}

function description({ title, nodes, names, lock_step }: Tape, { counts }: TapeReport) {
  const [ok, failed, unknown, messages] = [counts.ok, counts.failed, counts.unknown, counts.messages].map(count);
  const mode = lock_step ? say("in lock step.", "以锁步方式运行。") : say("in real time.", "实时运行。");
  const naming = lock_step || names?.length ? "" : say(" Its own name for node 0 is n0.", "节点 0 在程序中名为 n0。");
  return [
    html("p", {}, html("code", {}, title), say(` ran on ${nodes} ${nodes === 1 ? "node" : "nodes"} `, ` 在 ${nodes} 个节点上`), mode, naming),
    html("p", {}, say(`Operations: ${ok} ok, ${failed} failed, ${unknown} unknown. Messages between nodes: ${messages}.`, `操作：${ok} 个成功，${failed} 个失败，${unknown} 个结果未知。节点间消息：${messages} 条。`)),
    html("p", {}, say("No program runs here. If you add a fault, the nodes stop where the run leaves the tape.", "这里不会运行任何程序。如果你注入故障，节点会在运行偏离录制内容之处停止。")),
  ];
}

export class TapePanel {
  #title = html("h2");
  #text = html("div", { className: "lab-text lab-tape", tabIndex: 0 });
  #stage = html("div");
  #tabs = new Tabs({ properties: this.#text, stage: this.#stage });
  readonly elements = [html("div", { className: "lab-head" }, this.#title), html("div", { className: "lab-tabs" }, this.#tabs.element), this.#text, this.#stage];
  /** The tape and the language that are shown. The link also changes with every step. */
  #shown = "";

  constructor() {
    this.showProperties();
  }

  showProperties() {
    this.#tabs.select("properties");
  }

  /** `isNarrow` says whether the stage is one of the tabs. */
  async follow(tape: Tape, link: string, grade: Grade, isNarrow: () => boolean) {
    const shown = JSON.stringify([tape, lang]);
    if (shown === this.#shown) return;
    this.#shown = shown;
    this.#title.textContent = say(`Tape: ${tape.workload}`, `录制文件：${tape.workload}`);
    this.#tabs.label({ properties: say("Properties", "性质"), stage: say("Stage", "集群图") });
    const status = html("p", { role: "status", className: "lab-verdict" }, say("Checking the tape…", "正在检查录制文件…"));
    this.#text.replaceChildren(status);
    try {
      const [report, original] = await grade<[TapeReport, string]>({ tape: { link } }, lang);
      if (shown !== this.#shown) return;
      const { failure, undecided } = report;
      const reveal = (open: (link: string) => void) => () => {
        if (isNarrow()) this.#tabs.select("stage");
        open(original);
      };
      status.textContent = failure ? say(`“${failure.property}” is violated at step ${count(failure.step)}.`, `第 ${count(failure.step)} 步违反了“${failure.property}”。`) : (undecided ?? say("Every property holds in this run.", "这次运行中所有性质都成立。"));
      const buttons = html("p", { className: "button-row" }, button(say("Show the story", "查看复盘"), reveal(openStory), "strong"), button(say("Go to that step", "跳到该步"), reveal(openRun)));
      if (failure?.anomaly) this.#text.append(drawAnomaly(failure.anomaly, (transaction) => transactionCard(tape, transaction)), buttons);
      else if (failure) this.#text.append(html("p", { className: "lab-reason" }, failure.text), buttons);
      this.#text.append(propertyList(report), ...description(tape, report));
    } catch (error) {
      [this.#shown, status.textContent] = ["", (error as Error).message];
    }
  }
}
