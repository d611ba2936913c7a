// Runs a lab's checks, and lists their results.

import { lang, say } from "../../../web/analysis/page.ts";
import { html } from "../../../web/embed/dom.ts";
import { type Grading, Progress, type Result, runCheck, runTrial } from "../runtime/checks.ts";
import { tallyText } from "../runtime/tally.ts";
import type { Check, Lab } from "../runtime/types.ts";

const MARKS = { passed: "✓", failed: "✕", inconclusive: "?", unreached: "?" };

export class CheckList {
  #summary = html("p", { role: "status", className: "lab-summary" });
  #next = html("a");
  #course = html("a");
  #toggle = html("button", { type: "button", className: "link-like", onclick: () => this.#expand(!this.#isExpanded) });
  #keepSearching = html("button", { type: "button", className: "link-like" });
  #head = html("div", { className: "lab-checks-head" }, this.#summary, this.#keepSearching, this.#course, this.#next, this.#toggle);
  #list = html("ul");
  readonly element = html("div", { className: "lab-checks", role: "group", tabIndex: 0 }, this.#head, this.#list);
  #checks: Check[] = [];
  #results = new Map<Check, Result>();
  #progress = new Map<Check, Progress>();
  #running?: Check;
  #frame = 0;
  /** The failure that was last opened. It is replayed before anything else. */
  #failure?: Result;
  #replay?: "same" | "fixed";
  #isOutdated = false;
  #isExpanded = true;
  /** The draft passed during an earlier visit. */
  #hasPassed = false;
  #nextLab?: Lab;
  #open: (result: Result) => void;

  constructor(open: (result: Result) => void, toggleSearch: () => void) {
    this.#keepSearching.onclick = toggleSearch;
    this.#open = open;
  }

  reset(checks: Check[], hasPassed: boolean, nextLab?: Lab) {
    [this.#hasPassed, this.#nextLab] = [hasPassed, nextLab];
    this.#isOutdated = false;
    [this.#checks, this.#failure, this.#replay] = [checks, undefined, undefined];
    this.#results.clear();
    this.render();
  }

  /** The editor no longer has the program that was checked. */
  outdate() {
    if (this.#isOutdated) return;
    [this.#isOutdated, this.#hasPassed] = [true, false];
    // The editor needs the room.
    this.#expand(false);
  }

  #expand(isExpanded: boolean) {
    this.#isExpanded = isExpanded;
    this.render();
  }

  get allPass() {
    return this.#checks.length > 0 && this.#checks.every((check) => this.#results.get(check)?.outcome.status === "passed");
  }

  get #hasError() {
    return [...this.#results.values()].some(({ outcome }) => outcome.status === "failed" && outcome.is_error);
  }

  /** Opens the first failure as soon as it is known, and then runs the remaining checks. Returns whether there was one. */
  async run(grading: Grading): Promise<boolean> {
    const previous = this.#failure;
    let hasFailed = false;
    const finish = (result: Result) => {
      this.#results.set(result.check, result);
      if (result.outcome.status !== "failed" || hasFailed) return;
      hasFailed = true;
      this.#show(result);
    };
    this.#results.clear();
    this.#progress.clear();
    [this.#replay, this.#isOutdated, this.#hasPassed, this.#isExpanded] = [undefined, false, false, true];
    try {
      if (previous) {
        this.#begin(previous.check);
        const again = await runTrial(grading, previous);
        if (again.outcome.status === "passed") [this.#replay, this.#failure] = ["fixed", undefined];
        if (again.outcome.status === "failed") this.#replay = "same";
        if (this.#replay === "same") finish(again);
      }
      for (const check of this.#checks.filter((it) => !this.#results.has(it))) {
        // The other checks would only repeat the error.
        if (this.#hasError) break;
        finish(await runCheck(grading, check, this.#renderSoon, this.#begin(check)));
      }
      return hasFailed;
    } finally {
      this.#end();
    }
  }

  /** Continues the search that has passed, until it finds something or the grader is stopped. Returns whether it failed. */
  async keepSearching(grading: Grading): Promise<boolean> {
    const check = this.#checks.find(({ steps }) => steps);
    if (!check) return false;
    this.#isExpanded = true;
    try {
      const result = { ...(await runCheck(grading, { ...check, steps: Infinity }, this.#renderSoon, this.#begin(check))), check };
      this.#results.set(check, result);
      this.#replay = undefined;
      if (result.outcome.status === "failed") this.#show(result);
      return result.outcome.status === "failed";
    } finally {
      this.#end();
    }
  }

  #begin(check: Check) {
    const progress = this.#progress.get(check) ?? new Progress();
    this.#progress.set(check, progress);
    this.#running = check;
    this.render();
    if (!this.#failure) this.#list.children[this.#checks.indexOf(check)]?.scrollIntoView({ block: "nearest" });
    return progress;
  }

  #end() {
    this.#running = undefined;
    this.render();
    this.#list.querySelector(".lab-reason")?.scrollIntoView({ block: "nearest" });
  }

  /** Only the running check's row changes, so that a click on another one is not lost. */
  #renderSoon = () => {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => this.#running && this.#list.children[this.#checks.indexOf(this.#running)]?.replaceWith(this.#row(this.#running)));
  };

  #show(result: Result) {
    if (result.outcome.status === "failed") this.#failure = result;
    this.#open(result);
  }

  #summaryText() {
    const total = this.#checks.length;
    const passed = [...this.#results.values()].filter(({ outcome }) => outcome.status === "passed").length;
    const replay = { same: say(" The run that failed before still fails.", "先前失败的那次运行仍然失败。"), fixed: say(" The run that failed before now passes.", "先前失败的那次运行现已通过。") };
    if (this.#running && this.allPass) return say("Searching for a failure…", "正在搜索反例…");
    if (this.#running) return say("Running the checks…", "正在运行检查…");
    if (this.#hasPassed) return say("This program has passed all checks.", "此程序已通过所有检查。");
    if (!this.#results.size) return say("The checks have not run yet.", "尚未运行检查。");
    if (this.#isOutdated) return say(`${passed} of ${total} checks passed before the program changed.`, `程序改动之前，${total} 项检查中有 ${passed} 项通过。`);
    if (passed === total) return say("All checks pass.", "所有检查均已通过。");
    return say(`${passed} of ${total} checks pass.`, `${total} 项检查中有 ${passed} 项通过。`) + (this.#replay ? replay[this.#replay] : "");
  }

  #row(check: Check) {
    const result = this.#results.get(check);
    const title = say(check.title.en, check.title.zh);
    const mark = html("span", { ariaHidden: "true" }, result ? MARKS[result.outcome.status] : "·");
    const row = html("li", { className: result ? `is-${result.outcome.status}` : "" }, mark, html("span", {}, title));
    const { passed, work, tally } = this.#progress.get(check) ?? new Progress();
    const done = check.steps ? `${Math.min(Math.floor((100 * work) / check.steps), 100)}%` : `${passed} / ${check.seeds.length}`;
    if (this.#running === check && !result) row.append(html("small", {}, done));
    if (!result && !this.#running) row.append(html("small", {}, this.#hasError ? say("skipped after the error", "因程序出错而跳过") : say("not run", "未运行")));
    if (!result) return row;
    const { outcome } = result;
    if (outcome.status === "passed") {
      row.append(html("small", {}, say(`passed ${passed} run${passed === 1 ? "" : "s"}`, `${passed} 次运行通过`)));
      if (tally) row.append(html("p", { className: "lab-reason" }, tallyText(passed, tally, lang)));
      return row;
    }
    const label = outcome.status === "failed" ? say("failed: show why", "失败：查看原因") : say("inconclusive: show the run", "无法判定：查看运行");
    const onclick = () => {
      this.#show(result);
      this.render();
    };
    row.append(html("button", { type: "button", id: `lab-check-${check.id}`, className: "link-like", ariaLabel: `${label}: ${title}`, disabled: !outcome.link, onclick }, label));
    // A failure usually explains why later scripts got nowhere.
    if (result === this.#failure || !this.#failure) row.append(html("p", { className: "lab-reason" }, outcome.text));
    return row;
  }

  render() {
    const focused = this.#list.querySelector(":focus")?.id;
    const summary = this.#summaryText();
    // A screen reader announces each assignment.
    if (this.#summary.textContent !== summary) this.#summary.textContent = summary;
    const isSolved = this.#hasPassed || (this.allPass && !this.#isOutdated);
    this.#head.classList.toggle("is-solved", isSolved);
    this.#keepSearching.hidden = !this.allPass || (this.#isOutdated && !this.#running);
    this.#keepSearching.textContent = this.#running ? say("Stop searching", "停止搜索") : say("Keep searching", "继续搜索");
    Object.assign(this.#course, { hidden: !isSolved, href: say("./learn/index.html", "./learn/index.zh.html"), textContent: say("Course map", "课程地图") });
    Object.assign(this.#next, { hidden: !isSolved || !this.#nextLab, href: `#lab/${this.#nextLab?.id}`, textContent: say("Next lab →", "下一个实验 →") });
    Object.assign(this.#toggle, { hidden: !this.#results.size, ariaExpanded: String(this.#isExpanded), textContent: this.#isExpanded ? say("Hide", "收起") : say("Show", "展开") });
    this.#list.hidden = !this.#isExpanded;
    this.element.ariaLabel = say("Checks", "检查");
    this.#list.replaceChildren(...(this.#results.size || this.#running ? this.#checks.map((check) => this.#row(check)) : []));
    if (focused) document.getElementById(focused)?.focus();
  }
}
