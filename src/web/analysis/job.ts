// The start button, progress bar and result area of a long job. While the job runs, its button cancels it.

import { html } from "../embed/dom.ts";
import { row, showError } from "./controls.ts";
import { type Module, Stopped } from "./module.ts";
import { say } from "./page.ts";

export class Job {
  readonly submit = html("button", { type: "submit", className: "strong" });
  readonly result = html("div", { className: "analysis-result" });
  readonly #bar = html("progress", { hidden: true, ariaLabel: say("Progress", "进度") });
  readonly #status = html("p", { className: "hint analysis-progress" });
  readonly controls = row(this.submit, this.#bar, this.#status);
  #isRunning = false;

  constructor(
    readonly module: Module,
    readonly label: string,
  ) {
    this.submit.textContent = label;
  }

  get isRunning() {
    return this.#isRunning;
  }

  /** Without a `total`, the bar only shows activity. */
  progress(text: string, done = 0, total = 0) {
    this.#status.textContent = text;
    if (total) this.#bar.value = done / total;
    else this.#bar.removeAttribute("value");
  }

  /** Resolves when another job can start. */
  async cancel() {
    if (!this.#isRunning) return;
    this.module.stop();
    await new Promise((resolve) => setTimeout(resolve));
  }

  /** Runs `work`, unless a job is running. `canceled` shows what is known if the user cancels it. */
  async start(work: () => Promise<void>, canceled: () => void) {
    if (this.#isRunning) return;
    this.#setRunning(true);
    this.result.replaceChildren();
    this.progress(say("Starting…", "正在启动…"));
    try {
      await work();
    } catch (error) {
      if (error instanceof Stopped) canceled();
      showError(this.result, error, () => (this.submit.focus(), this.start(work, canceled)));
      this.result.scrollIntoView({ block: "nearest" });
    } finally {
      this.#setRunning(false);
      this.progress("");
    }
  }

  #setRunning(isRunning: boolean) {
    this.#isRunning = isRunning;
    this.#bar.hidden = !isRunning;
    this.submit.textContent = isRunning ? say("Cancel", "取消") : this.label;
  }
}
