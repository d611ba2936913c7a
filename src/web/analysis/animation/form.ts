// The form that saves a run as an animated image, in the share dialog.

import { html } from "../../embed/dom.ts";
import { download, field, hint, row, select, textInput, wholeNumber } from "../controls.ts";
import { Job } from "../job.ts";
import { Module, ModuleError, Stopped, importScript } from "../module.ts";
import { count, say } from "../page.ts";
import { type Animation, type Subject, drawAnimation } from "./svg.ts";

/** Defined by `src/tools/site/analysis.mjs`. */
declare const GIF_SCRIPT: string;

/** As in `src/view/scene/animation.rs`. */
const WIDTHS = [320, 1600] as const;

/** The next form starts with the user's last choice. */
let choice = { format: "svg", width: "720" };

function isPageDark() {
  const { theme } = document.documentElement.dataset;
  return theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
}

export class AnimationForm {
  readonly element: HTMLElement;
  readonly #format = select([
    ["svg", say("SVG, for web pages", "SVG，用于网页")],
    ["gif", say("GIF, for slides and chat", "GIF，用于幻灯片和聊天")],
  ]);
  readonly #width = Object.assign(textInput(choice.width), { inputMode: "numeric" });
  readonly #job: Job;
  #cancellation?: AbortController;

  constructor(readonly subject: Subject) {
    const job = (this.#job = new Job(Module.engine(subject.protocol), say("Save the animation", "保存动图")));
    job.submit.className = "boxed";
    job.result.ariaLive = "polite";
    this.#format.value = choice.format;
    const start = () => job.start(() => this.#save(), () => job.result.append(hint(say("Canceled.", "已取消。"))));
    this.element = html(
      "form",
      {
        oninput: () => (choice = { format: this.#format.value, width: this.#width.value }),
        onsubmit: (event) => (event.preventDefault(), job.isRunning ? this.cancel() : start()),
      },
      row(field(say("Format", "格式"), this.#format), field(say("Width in pixels", "宽度（像素）"), this.#width)),
      job.controls,
      job.result,
    );
  }

  cancel() {
    this.#cancellation?.abort(new Stopped());
    this.#job.module.stop();
  }

  async #save() {
    const { module, result } = this.#job;
    const { signal } = (this.#cancellation = new AbortController());
    const format = this.#format.value;
    const animation = await drawAnimation(module, this.subject, wholeNumber(this.#width, ...WIDTHS)).finally(() => module.stop());
    const content = format === "gif" ? await this.#toGif(animation, signal) : new Blob([animation.svg]);
    const name = `${this.subject.name}.${format}`;
    download(name, format === "gif" ? "image/gif" : "image/svg+xml", content);
    const seconds = Math.round(animation.duration_ms / 1000);
    const facts = [name, `${animation.width} × ${animation.height}`, say(`${seconds} s`, `${seconds} 秒`), `${count(Math.ceil(content.size / 1000))} KB`];
    result.append(hint(facts.join(" · ")));
  }

  async #toGif(animation: Animation, signal: AbortSignal) {
    const failure = say("The GIF encoder could not be loaded. Check your connection.", "无法加载 GIF 编码器。请检查网络连接。");
    const { encodeGif } = await importScript<typeof import("./gif.ts")>(GIF_SCRIPT, failure);
    try {
      return await encodeGif(animation, isPageDark(), (done, total) => {
        signal.throwIfAborted();
        const percent = Math.floor((100 * done) / total);
        this.#job.progress(say(`Making the GIF: ${percent}%`, `正在生成 GIF：${percent}%`), done, total);
      });
    } catch {
      signal.throwIfAborted();
      throw new ModuleError(say("The browser could not render the GIF. Try a smaller width, or SVG.", "浏览器无法生成 GIF。请减小宽度，或改存为 SVG。"), false);
    }
  }
}
