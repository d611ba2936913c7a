// The panel beside the stage in a lab. The run's link says which lab is open, and which program runs. See `src/web/ui/lab.rs`.

import { type View, lang, openRun, openStory, playRun, readRun, replaceRun, say, shareRun } from "../../../web/analysis/page.ts";
import { html } from "../../../web/embed/dom.ts";
import type { Result } from "../runtime/checks.ts";
import { TOO_LARGE, isTooLarge } from "../runtime/source-file.ts";
import type { Lab, Options, Outcome, Tape } from "../runtime/types.ts";
import { CheckList } from "./check-list.ts";
import { Code, button } from "./code.ts";
import { Grader, Stopped } from "./grader.ts";
import { api, language, task } from "./reading.ts";
import { Tabs } from "./tabs.ts";
import { TapePanel } from "./tape.ts";

/** Defined by `src/tools/site/labs/panel.mjs`. The playground is last. */
declare const LABS: Lab[];

const PLAYGROUND = LABS[LABS.length - 1];
/** As in `styles/lab.css`: below this width, the stage is one of the tabs. */
const narrow = matchMedia("(max-width: 999px)");

const labOf = (workload?: string) => LABS.find(({ id }) => id === workload) ?? PLAYGROUND;

class Panel implements View {
  #host: HTMLElement;
  #grader = new Grader();
  #checks = new CheckList(
    (result) => this.#openResult(result),
    () => (this.#isChecking ? this.#grader.stop() : this.#runChecks("keepSearching")),
  );
  #code = new Code({
    onEdit: () => {
      this.#checks.outdate();
      this.#legend.hidden = true;
      this.#warnings.replaceChildren();
      this.#laterError.replaceChildren();
    },
    onRun: () => this.#isChecking || void this.#runChecks(),
    onSwitch: () => {
      this.#checks.outdate();
      this.#tabs.select("code");
      void this.#openSample(openRun);
    },
  });
  #panels = { task: html("div", { className: "lab-text", tabIndex: 0 }), code: this.#code.element, api: html("div", { className: "lab-text", tabIndex: 0 }), files: this.#code.files, stage: html("div") };
  #tabs = new Tabs(this.#panels);
  #title = html("h2");
  #legend = html("small", { className: "lab-legend" });
  /** The style sheet shows the editor in place of the stage while this is checked. */
  #split = html("input", { type: "checkbox" });
  #splitLabel = html("label", { className: "lab-split" });
  #error = html("p", { role: "alert", className: "lab-notice" });
  #warnings = html("p", { role: "status", className: "lab-notice" });
  /** The story ends at the failure, and so does not tell an error after it. */
  #laterError = html("p", { className: "lab-notice" });
  #runButton = button("", () => this.#openSample((link) => this.#reveal(playRun, link)));
  #checkButton = button("", () => (this.#isChecking ? this.#grader.stop() : this.#runChecks()), "strong");
  #elements: HTMLElement[];
  /** It replaces those elements while the run is a tape. */
  #tape?: TapePanel;
  /** The options of the open run. */
  #options?: Options;
  #link = "";
  #lang = "";
  #marks = "";
  #isChecking = false;
  /** The program of the checks' results. */
  #checked = "";
  #failure?: Extract<Outcome, { status: "failed" }> & { program: string };

  constructor(host: HTMLElement) {
    this.#host = host;
    const head = html("div", { className: "lab-head" }, this.#title, this.#runButton, this.#checkButton);
    this.#elements = [head, html("div", { className: "lab-tabs" }, this.#tabs.element, this.#legend, this.#splitLabel), this.#error, this.#warnings, this.#laterError, ...Object.values(this.#panels), this.#checks.element];
    host.replaceChildren(...this.#elements);
    // These keys scroll the panel, and must not also move the run.
    host.onkeydown = (event) => void ([" ", "Home", "End"].includes(event.key) && event.stopPropagation());
    narrow.onchange = () => (this.#tape ? this.#tape.showProperties() : this.#panels.stage.hidden || this.#tabs.select("code"));
    host.addEventListener("lamplight-share", this.#shareEdits);
    this.#tabs.select("task");
    this.update();
  }

  get #lab() {
    return this.#options?.playground ? PLAYGROUND : labOf(this.#options?.workload);
  }

  update() {
    const { link } = readRun(this.#host);
    if (lang !== this.#lang) {
      this.#lang = lang;
      this.#render();
      this.#code.render();
      this.#marks = "";
      if (this.#tape) this.#link = "";
      else if (this.#options) void this.#showWarnings();
    }
    if (link !== this.#link) void this.#attempt(() => this.#follow((this.#link = link)));
    this.#markLines();
  }

  close() {
    this.#host.removeEventListener("lamplight-share", this.#shareEdits);
    this.#link = "";
    this.#grader.stop();
    this.#code.editor.close();
  }

  async #attempt(work: () => Promise<void>) {
    try {
      await work();
    } catch (error) {
      if (!(error instanceof Stopped)) this.#error.textContent = (error as Error).message;
    }
  }

  async #follow(link: string): Promise<void> {
    type Written = Omit<Options, "program"> & { program: string[]; tape?: Tape };
    const written = await this.#grader.grade<Written | null>({ options: { link } }, lang).catch((error) => {
      if (error instanceof Stopped) return error;
      throw error;
    });
    if (!written || link !== this.#link) return;
    if (written instanceof Stopped) return this.#follow(link);
    if (Boolean(written.tape) !== Boolean(this.#tape)) {
      if (this.#isChecking) this.#grader.stop();
      this.#tape = written.tape && new TapePanel();
      this.#host.replaceChildren(...(this.#tape?.elements ?? this.#elements));
    }
    if (written.tape) return this.#tape?.follow(written.tape, link, this.#grader.grade, () => narrow.matches);
    const [before, options] = [this.#options, { ...written, program: written.program.join("\n") }];
    const [labBefore, text] = [before && this.#lab, this.#code.editor.text];
    this.#options = options;
    this.#host.dataset.program = options.program;
    if (options.program !== before?.program || this.#lab !== labBefore) this.#code.follow(this.#lab, options.program);
    if (this.#code.editor.text !== text) this.#checks.outdate();
    if (this.#lab !== labBefore || options.workload !== before?.workload) {
      if (this.#isChecking) this.#grader.stop();
      this.#error.textContent = "";
      this.#checks.reset(labOf(options.workload).checks, this.#lab !== PLAYGROUND && this.#code.passed === this.#code.editor.text, LABS[LABS.indexOf(this.#lab) + 1]);
      if (this.#lab !== labBefore) this.#tabs.select(!options.program || Object.values(this.#lab.text).some(({ starter }) => starter === this.#code.editor.text) ? "task" : "code");
      this.#render();
    }
    this.#markLines();
    // The preset's own history entry is replaced, or Back would lead here again.
    if (!options.program) await this.#openSample(replaceRun);
    else if (options.program !== before?.program || options.workload !== before.workload) await this.#showWarnings(link);
    else await this.#showWarnings();
  }

  /** A link holds the program of its run, so the editor's program runs before the Share dialog opens. */
  #shareEdits = (event: Event) => {
    // The editor normalizes line breaks.
    const ran = this.#options?.program.replace(/\r\n?/g, "\n").trimEnd();
    if (this.#tape || ran === undefined || ran === this.#code.editor.text.trimEnd()) return;
    event.preventDefault();
    void this.#openSample(shareRun);
  };

  #showWarnings(link?: string) {
    return this.#attempt(async () => {
      const program = this.#code.editor.text;
      const text = (await this.#grader.grade<string[]>({ warnings: { program, link } }, lang)).join(" ");
      // A screen reader announces each assignment.
      if (program === this.#code.editor.text && text !== this.#warnings.textContent) this.#warnings.textContent = text;
    });
  }

  #markLines() {
    const isCurrent = this.#options?.program === this.#code.editor.text;
    const lines = isCurrent ? (this.#host.getAttribute("lines") ?? "").split(" ").map(Number) : [];
    const failure = isCurrent && this.#failure?.program === this.#options?.program ? this.#failure : undefined;
    const evidence = failure?.evidence ?? [];
    const { cursor } = readRun(this.#host);
    const failed = failure?.step === cursor ? failure.line || evidence[0]?.line : evidence.find(({ step }) => step === cursor)?.line;
    const cited = evidence.map(({ line }): [number, string] => {
      const steps = evidence.filter((it) => it.line === line).map(({ step }) => step);
      return [line, say(`step ${steps.join(", ")}`, `第 ${steps.join("、")} 步`)];
    });
    this.#laterError.textContent = failure?.evidence.find(({ step }) => step > failure.step)?.text ?? "";
    this.#legend.hidden = !lines.some(Boolean);
    const marks = JSON.stringify([lines, failed, cited, this.#options?.program]);
    if (marks !== this.#marks) this.#code.editor.mark(lines, failed, new Map(cited));
    this.#marks = marks;
  }

  /** The options that run the editor's program. */
  #submit(): Options {
    const program = this.#code.submit();
    [this.#error.textContent, this.#failure] = ["", undefined];
    if (isTooLarge(program)) throw new Error(TOO_LARGE[language()]);
    return { workload: this.#options?.workload ?? "none", playground: this.#lab === PLAYGROUND, program };
  }

  #openSample(open: (link: string) => void, changes?: Partial<Options>) {
    return this.#attempt(async () => open(await this.#grader.grade<string>({ sample: { options: { ...this.#submit(), ...changes } } }, lang)));
  }

  #reveal(open: (link: string) => void, link: string) {
    this.#tabs.select(narrow.matches ? "stage" : "code");
    open(link);
  }

  #openResult({ outcome }: Result) {
    this.#failure = outcome.status === "failed" ? { ...outcome, program: this.#checked } : undefined;
    if (outcome.status !== "passed" && outcome.link) this.#reveal(outcome.status === "failed" ? openStory : openRun, outcome.link);
    // The same run may be open already.
    this.#marks = "";
    this.#markLines();
  }

  async #runChecks(method: "run" | "keepSearching" = "run") {
    this.#isChecking = true;
    this.#renderButtons();
    await this.#attempt(async () => {
      const options = this.#submit();
      this.#checked = options.program;
      const hasFailed = await this.#checks[method]({ grade: this.#grader.grade, options, lang });
      if (this.#checks.allPass) this.#code.passed = options.program;
      if (hasFailed) this.#code.retractPass(options.program);
      // The stage may still tell the failure of an earlier program.
      if (!hasFailed && options.program !== this.#options?.program) await this.#openSample(openRun);
      void this.#showWarnings();
    });
    this.#isChecking = false;
    this.#renderButtons();
  }

  #workloadPicker() {
    const option = ({ id, text }: Lab) => (id === PLAYGROUND.id ? new Option(say("None", "无"), "none") : new Option(text[language()].title, id));
    const select = html("select", { id: "lab-workload", className: "boxed" }, ...LABS.map(option));
    select.value = this.#options?.workload ?? "none";
    select.onchange = () => this.#openSample(openRun, { workload: select.value });
    return html("p", {}, html("label", {}, say("Workload: ", "工作负载："), select));
  }

  #renderButtons() {
    this.#runButton.textContent = say("Run", "运行");
    this.#runButton.title = say("Play a sample run of this program, without faults", "播放该程序的一次无故障示例运行");
    this.#checkButton.textContent = this.#isChecking ? say("Stop", "停止") : say("Run checks", "运行检查");
    // The lab's program replaces whatever the editor holds before it has loaded.
    this.#runButton.disabled = this.#checkButton.disabled = this.#panels.code.inert = this.#panels.files.inert = !this.#options;
  }

  #render() {
    this.#tabs.label({ task: say("Task", "任务"), code: say("Code", "代码"), api: "API", files: say("Files", "文件"), stage: say("Stage", "集群图") });
    this.#title.textContent = this.#options ? this.#lab.text[language()].title : say("Loading…", "正在加载…");
    this.#legend.textContent = say("ran in this step", "本步执行的行");
    this.#splitLabel.replaceChildren(this.#split, say("Show the code beside it", "并排显示代码"));
    this.#panels.api.replaceChildren(...api());
    this.#renderButtons();
    this.#checks.render();
    if (!this.#options) return;
    const hadFocus = document.activeElement?.id === "lab-workload";
    this.#panels.task.replaceChildren(...(this.#lab === PLAYGROUND ? [this.#workloadPicker()] : []), ...task(labOf(this.#options.workload)));
    if (hadFocus) document.getElementById("lab-workload")?.focus();
  }
}

export const mount = (host: HTMLElement): View => new Panel(host);
