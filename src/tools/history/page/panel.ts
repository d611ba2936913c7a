// Takes a file, has a worker check it, and shows each reply.

import { html } from "../../../web/embed/dom.ts";
import { drawAnomalies } from "./anomalies.ts";
import { drawContradiction } from "./contradiction.ts";
import { optionsForm } from "./options.ts";
import { button, hint, pageLang, row, say } from "./parts.ts";
import { TimelineView } from "./timeline.ts";
import type { Failure, Reply, Report, Request } from "./types.ts";

/** Defined by `src/tools/site/history.mjs`. */
declare const HISTORY_WORKER: string;
declare const HISTORY_EXAMPLES: { registers: string; transactions: string };

/** The budget of a longer search, as a multiple of the default. Memory grows with it. */
const LONGER = 4;

const failureText = (failure: Failure) =>
  ({
    load: say("The history checker could not be started. Check your connection, and that the browser allows web workers.", "无法启动历史记录检查器。请检查网络连接，并确认浏览器允许使用 Web Worker。"),
    file: say("The file could not be read. If it has changed, choose it again.", "无法读取文件。如果文件已更改，请重新选择。"),
    trap: say("The check ran out of memory or hit an internal error. Try the command “lamplight history”.", "检查因内存不足或内部错误而停止。请尝试使用“lamplight history”命令。"),
  })[failure];

export class Panel {
  readonly lang = pageLang();
  readonly element: HTMLElement;
  readonly #options: ReturnType<typeof optionsForm>;
  readonly #name = html("b", { className: "history-name" });
  readonly #status = html("div", { className: "history-verdict", role: "status", tabIndex: -1 });
  readonly #result = html("div", { className: "history-result" });
  #timeline?: TimelineView;
  #file?: File;
  #worker?: Worker;

  /** Takes over the file and options of a panel in another language. */
  constructor(previous?: Panel) {
    this.#options = optionsForm(() => this.#check(), previous && previous.#options.read());
    const input = html("input", { type: "file", className: "visually-hidden" });
    input.onchange = () => {
      if (input.files?.[0]) this.open(input.files[0]);
      // Otherwise choosing the same file after an edit sends no event.
      input.value = "";
    };
    const choose = html("label", { className: "boxed file" }, input, say("Choose a history …", "选择历史记录……"));
    this.element = html("div", { className: "history" }, row(choose, this.#name, this.#options.element), this.#result);
    this.#result.append(this.#status);
    this.#show("none", [
      html("p", {}, say("Check a register or key-value store for linearizability, transactions for isolation anomalies, or a set or counter for lost updates. Choose or drop history.edn, history.txt or jepsen.log from Jepsen or Maelstrom, or NDJSON like this:", "检查寄存器或键值存储是否满足线性一致性、事务是否存在隔离异常，以及集合或计数器是否丢失更新。请选择或拖入 Jepsen 或 Maelstrom 生成的 history.edn、history.txt、jepsen.log，或如下格式的 NDJSON：")),
      html("pre", {}, ["invoke", "ok"].map((type) => `{"process": 0, "type": "${type}", "f": "write", "key": "x", "value": 1}`).join("\n")),
      hint(say("The file stays in your browser, and your run stays open.", "文件不会离开你的浏览器，当前的运行也会保留。")),
      row(
        button(say("Show an example", "查看示例"), () => this.open(new File([HISTORY_EXAMPLES.registers], "example.edn"))),
        button(say("Show one with transactions", "查看事务示例"), () => this.open(new File([HISTORY_EXAMPLES.transactions], "list-append.edn"))),
      ),
    ]);
    if (previous) {
      previous.#stop();
      this.#file = previous.#file;
      this.#check();
    }
  }

  open(file: File) {
    // Options that are out of sight must not change the verdict on another file.
    if (this.#file && !this.#options.element.open) this.#options.reset();
    this.#file = file;
    this.#check();
  }

  #check(effort = 1) {
    if (!this.#file) return;
    this.#stop();
    this.#name.textContent = this.#file.name;
    this.#showProgress(say("Reading…", "正在读取…"));
    this.#keepFocus(() => this.#timeline?.remove());
    this.#timeline = undefined;
    try {
      const worker = (this.#worker = new Worker(new URL(HISTORY_WORKER, import.meta.url), { type: "module" }));
      const receive = (reply: Reply) => void (worker === this.#worker && this.#receive(reply, effort));
      worker.onmessage = ({ data }) => receive(data);
      worker.onerror = () => receive({ failure: "load" });
      worker.postMessage({ file: this.#file, options: this.#options.read(), lang: this.lang, effort } satisfies Request);
    } catch {
      this.#receive({ failure: "load" }, effort);
    }
  }

  #stop() {
    this.#worker?.terminate();
    this.#worker = undefined;
  }

  #receive(reply: Reply, effort: number) {
    if ("timeline" in reply) {
      this.#showProgress(say("Checking…", "正在检查…"));
      if (!reply.timeline.start.length) return;
      this.#timeline = new TimelineView(reply.timeline, this.element.clientWidth || innerWidth);
      return this.element.append(this.#timeline.element);
    }
    this.#stop();
    if ("report" in reply) return this.#showReport(reply.report, effort);
    if ("failure" in reply) return this.#showProblem(failureText(reply.failure), this.#retryButton());
    this.#options.element.open = true;
    this.#showProblem(reply.refused);
  }

  #retryButton() {
    return button(say("Try again", "再试一次"), () => this.#check());
  }

  #showProgress(text: string) {
    const cancel = () => {
      this.#stop();
      this.#showProblem(say("The check was canceled.", "检查已取消。"), this.#retryButton());
    };
    this.#show("busy", [row(text, html("progress", { ariaLabel: text }), button(say("Cancel", "取消"), cancel))]);
  }

  #showProblem(text: string, ...controls: Node[]) {
    this.#show("problem", [html("h3", {}, say("No verdict", "没有结论")), html("p", {}, text), ...controls]);
  }

  #showReport(report: Report, effort: number) {
    const content: Node[] = [html("h3", {}, report.headline), html("p", {}, report.explanation), ...[report.summary, ...report.notes].map(hint)];
    if (report.budget_exhausted && effort < LONGER) content.push(button(say("Search longer", "延长搜索"), () => this.#check(LONGER)));
    this.#show(report.verdict, content);
    if (report.anomalies) return this.#result.append(drawAnomalies(report.anomalies, this.#timeline));
    if (!report.contradiction.length) return;
    this.#result.append(drawContradiction(report, (cited) => this.#timeline?.reveal(cited)));
    this.#timeline?.mark(report.contradiction);
  }

  #show(state: Report["verdict"] | "none" | "busy" | "problem", content: Node[]) {
    this.#status.dataset.state = state;
    this.#keepFocus(() => {
      this.#status.replaceChildren(...content);
      this.#status.nextElementSibling?.remove();
    });
  }

  /** If `change` removes the focused control, keys would go to the page behind the dialog. */
  #keepFocus(change: () => void) {
    const focused = document.activeElement;
    change();
    if (focused && !focused.isConnected) this.#status.focus();
  }
}
