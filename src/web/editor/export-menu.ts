// The Export menu: the figure as text for a page, and as images.

import { download, wholeNumber } from "../analysis/controls.ts";
import { ModuleError, Stopped, importScript } from "../analysis/module.ts";
import { lang, say } from "../analysis/page.ts";
import { html } from "../embed/dom.ts";
import { downloadDrafts } from "../../tools/lab/panel/draft-archive.ts";
import { Engines, knownProtocol, ownEngine, siteUrl } from "./engines.ts";
import { type StillFormat, archiveOf, drawAnimation, drawSlides, gifOf, printSlides, stillOf } from "./images.ts";
import { drafts } from "./library.ts";
import { editorPage, fragmentOf } from "./link.ts";
import { ENGINE_FOLDER, asHtml, asMarkdown, withOwnEngine } from "./markup.ts";
import { stopLines } from "./outline.ts";
import { byId } from "./parts.ts";
import { runNotes } from "./review.ts";

/** As in `src/view/scene/animation.rs`. */
const WIDTHS = [320, 1600] as const;
const TYPES: Record<string, string> = { svg: "image/svg+xml", png: "image/png", gif: "image/gif", zip: "application/zip", lamp: "text/plain" };
const DRAFTS_FILE = "lamplight-drafts.zip";

/** What is being exported. */
export interface Subject {
  script: string;
  /** The stop that the figure shows. */
  stop: number;
  isDark: boolean;
}

export class ExportMenu {
  readonly #engines = new Engines();
  readonly #status = byId("export-status", HTMLElement);
  #cancellation = new AbortController();

  /** Each button's `data-export` says what it exports, and its `value` in which format. */
  constructor(menu: HTMLElement, subject: () => Subject) {
    for (const button of menu.querySelectorAll<HTMLButtonElement>("[data-export]")) button.onclick = () => this.#start(button.dataset.export ?? "", button.value, subject());
    menu.ontoggle = () => this.#cancel();
  }

  #cancel() {
    this.#cancellation.abort(new Stopped());
    this.#engines.stop();
    this.#status.replaceChildren();
  }

  async #start(what: string, format: string, subject: Subject) {
    this.#cancel();
    const { signal } = (this.#cancellation = new AbortController());
    try {
      if (what === "text") await this.#exportText(format, subject.script, signal);
      else await this.#exportImage(what, format, subject, signal);
    } catch (error) {
      if (error instanceof Stopped) return;
      const text = error instanceof ModuleError ? error.message : say("The browser could not render the image. Try a smaller width, or SVG.", "浏览器无法生成图片。请减小宽度，或改存为 SVG。");
      this.#status.replaceChildren(html("p", { className: "wrong" }, text));
    }
  }

  #save(name: string, content: BlobPart) {
    download(name, TYPES[name.split(".").at(-1) ?? ""], content);
    this.#status.textContent = say(`Saved ${name}.`, `已保存 ${name}。`);
  }

  async #exportText(format: string, script: string, signal: AbortSignal) {
    const protocol = knownProtocol(script);
    if (format === "lamp") return this.#save(`${protocol ?? "script"}.lamp`, script);
    if (format === "drafts") return this.#saveDrafts(script);
    // A link is a way to share a draft, but a page would show the mistake to its readers.
    if (format === "link") return this.#copy(siteUrl(editorPage(lang) + fragmentOf(script)));
    if (format === "markdown") await this.#copyMarkdown(script.trim(), protocol);
    else if (protocol) await this.#copyHtml(script.trim(), protocol, signal);
    const problem = await this.#problem(script).catch(() => undefined);
    if (problem && !signal.aborted) this.#status.append(html("p", { className: "wrong" }, problem));
  }

  /** The script in the field is among them even if it has not been edited. */
  #saveDrafts(script: string) {
    const stored = drafts();
    const all = stored.includes(script) ? stored : [script, ...stored];
    downloadDrafts(DRAFTS_FILE, all.map((text, index) => [`${String(all.length - index)}-${knownProtocol(text) ?? "script"}.lamp`, text]));
    this.#status.textContent = say(`Saved ${DRAFTS_FILE}.`, `已保存 ${DRAFTS_FILE}。`);
  }

  async #copy(value: string) {
    const field = html("textarea", { value, readOnly: true, rows: 3, ariaLabel: say("Text to copy", "要复制的文本") });
    try {
      await navigator.clipboard.writeText(value);
      this.#status.replaceChildren(say("Copied.", "已复制。"), field);
    } catch {
      this.#status.replaceChildren(say("The browser blocked clipboard access. Copy the selected text yourself.", "浏览器不允许复制，请手动复制已选中的文本。"), field);
      field.focus();
      field.select();
    }
  }

  async #copyMarkdown(script: string, protocol = "") {
    if (!ownEngine(protocol)) return this.#copy(asMarkdown(script));
    await this.#copy(withOwnEngine(script));
    this.#status.append(say(`Put your engine's folder beside the page, as ${ENGINE_FOLDER}.`, `请把引擎目录放在页面旁边，并命名为 ${ENGINE_FOLDER}。`));
  }

  async #copyHtml(script: string, protocol: string, signal: AbortSignal) {
    this.#status.textContent = say("Copying…", "正在复制…");
    const failure = say("The simulator could not be loaded. Check your connection.", "无法加载模拟器。请检查网络连接。");
    // Only the element's own modules know where the engines are.
    const { copyFigure } = await importScript<typeof import("../embed/copy-figure.ts")>(siteUrl("embed/copy-figure.js"), failure);
    const outcome = await copyFigure(asHtml(script), protocol, lang);
    signal.throwIfAborted();
    this.#status.textContent = outcome;
  }

  async #problem(script: string) {
    const wrong = (await runNotes(this.#engines.of(script), script)).find(({ kind }) => kind === "error" || kind === "failure");
    return wrong && say(`Correct line ${String(wrong.line)} first: ${wrong.text}`, `请先修正第 ${String(wrong.line)} 行：${wrong.text}`);
  }

  async #exportImage(what: string, format: string, { script, stop, isDark }: Subject, signal: AbortSignal) {
    const width = wholeNumber(byId("export-width", HTMLInputElement), ...WIDTHS);
    this.#status.textContent = say("Drawing…", "正在绘制…");
    const engine = await this.#open(script, what === "stop" ? stop : 0, what === "animation");
    const stem = `${knownProtocol(script) ?? "script"}-figure`;
    if (what === "animation") {
      const animation = await drawAnimation(engine, width);
      const report = (share: number) => {
        signal.throwIfAborted();
        this.#status.replaceChildren(html("progress", { value: share, ariaLabel: say("Making the GIF", "正在生成 GIF") }));
      };
      return this.#save(`${stem}.${format}`, format === "gif" ? await gifOf(animation, isDark, report) : animation.svg);
    }
    const slides = await drawSlides(engine, width, byId("export-captions", HTMLInputElement).checked);
    if (what === "stop") return this.#save(`${stem}-${String(stop + 1)}.${format}`, await stillOf(slides[stop], format as StillFormat));
    if (format !== "pdf") return this.#save(`${stem}-${format}.zip`, await archiveOf(slides, format as StillFormat, stem));
    this.#status.textContent = say("In the print dialog, choose “Save as PDF”.", "请在打印对话框中选择“另存为 PDF”。");
    await printSlides(slides, byId("sheet", HTMLElement));
  }

  /** Throws if an image of the script would be missing or untrue. An animation needs no stop. */
  async #open(script: string, stop: number, isAnimation: boolean) {
    const engine = this.#engines.of(script);
    const problem = await this.#problem(script);
    if (problem) throw new ModuleError(problem, false);
    if (!isAnimation && (stop < 0 || stop >= stopLines(script).length)) throw new ModuleError(say("This moment has no stop. Press “Add a stop” first.", "此处还没有讲解点。请先点击“添加讲解点”。"), false);
    await engine.call("open", script, undefined, lang);
    return engine;
  }
}
