// The Code and Files tabs. The editor has the learner's draft, or another program that is only read.

import { download } from "../../../web/analysis/controls.ts";
import { say } from "../../../web/analysis/page.ts";
import { html } from "../../../web/embed/dom.ts";
import { progress } from "../../../web/lesson/progress.js";
import { Editor } from "../editor/editor.ts";
import type { Listener } from "../editor/setup.ts";
import { FILE_BYTES_MAX, decodeSource } from "../runtime/source-file.ts";
import type { Lab } from "../runtime/types.ts";
import { downloadDrafts } from "./draft-archive.ts";
import { type Change, Draft } from "./drafts.ts";
import { language } from "./reading.ts";

export const button = (text: string, onclick: () => unknown, className = "boxed") => html("button", { type: "button", className, onclick }, text);

export class Code {
  readonly editor: Editor;
  readonly element = html("div", { className: "lab-code" });
  readonly files = html("div", { className: "lab-text" });
  #notice = html("div", { className: "lab-notice", role: "status" });
  #lab?: Lab;
  #draft?: Draft;
  /** The program that is shown in place of the draft. */
  #other?: string;
  /** The learner has chosen another program. */
  #onSwitch: () => void;
  #onEdit: () => void;

  constructor({ onEdit, onRun, onSwitch }: Listener & { onSwitch(): void }) {
    this.#onSwitch = onSwitch;
    this.#onEdit = onEdit;
    this.editor = new Editor({
      onRun,
      onEdit: () => {
        this.#save();
        onEdit();
      },
    });
    this.element.append(this.#notice, this.editor.element);
  }

  get isDraft() {
    return this.#other === undefined;
  }

  /** Shows the draft, unless the run has a program that is not the learner's own. */
  follow(lab: Lab, program: string) {
    if (lab === this.#lab && program === this.editor.text) return;
    const [wasDraft, draft] = [lab === this.#lab && this.isDraft, Draft.ofLab(lab.id)];
    [this.#lab, this.#draft] = [lab, draft];
    const own = draft.value ? [draft.value.source, draft.value.ran] : [lab.text.en.starter, lab.text.zh.starter];
    this.#other = !program.trim() || own.includes(program) ? undefined : program;
    // Opening the same text again would lose the cursor and the undo history.
    if (!(wasDraft && this.isDraft && this.#text === this.editor.text)) this.render();
  }

  /** The text to run. */
  submit() {
    if (this.isDraft && this.#draft?.value) this.#save({ ran: this.editor.text });
    // An empty program stands for "open the draft".
    return this.editor.text || "\n";
  }

  /** The text that last passed every check. Only the learner's own is remembered. */
  get passed() {
    return this.#draft?.value?.passed;
  }

  set passed(passed) {
    if (!this.#lab || !this.isDraft || passed !== this.#draft?.value?.ran) return;
    this.#save({ passed });
    progress.add(`lab/${this.#lab.id}`, { passed: true });
  }

  /** A longer search has found a failure in a program that may have passed. */
  retractPass(program: string) {
    if (this.isDraft && this.passed === program) this.#save({ passed: "" });
  }

  get #text() {
    return this.#other ?? this.#draft?.value?.source ?? this.#lab?.text[language()].starter ?? "";
  }

  #save(change?: Change) {
    // Before the first edit, the run has the starter.
    this.#draft?.save(this.editor.text, { from: this.#text, ran: this.#draft.value ? undefined : this.#text, ...change });
    this.#renderAround();
  }

  #switchTo(other: string | undefined) {
    this.#other = other;
    this.render();
    this.#onSwitch();
    this.editor.focus();
  }

  render() {
    this.editor.open(this.#text, language(), !this.isDraft);
    this.#renderAround();
  }

  #renderAround() {
    const adopt = () => {
      this.#save({ from: undefined, ran: this.editor.text });
      this.#other = undefined;
      this.render();
      this.editor.focus();
    };
    const notice = this.isDraft
      ? [this.#draft?.isSaved === false ? say("This browser cannot save your draft. In the Files tab, export it or delete other drafts.", "此浏览器无法保存草稿。请在“文件”页中将其导出，或删除其他草稿。") : []].flat()
      : [
          html("span", {}, say("This is not your draft. If you edit a copy, Files keeps your draft.", "这不是你的草稿。如果编辑副本，原草稿会保留在“文件”页中。")),
          button(say("Edit a copy", "编辑副本"), adopt),
          button(say("Back to my draft", "返回我的草稿"), () => this.#switchTo(undefined)),
        ];
    this.#notice.replaceChildren(...notice);
    this.#renderFiles();
  }

  /** Deletes a text or puts one back. The button that did so is gone afterward, so the focus goes to the one that reverses it. */
  #changeDrafts(change: (draft: Draft) => unknown) {
    if (!this.#draft) return;
    change(this.#draft);
    if (this.#text === this.editor.text) this.#renderAround();
    else {
      this.render();
      this.#onEdit();
    }
    (this.files.querySelector<HTMLElement>(".undo") ?? this.files.querySelector("button"))?.focus();
  }

  #renderFiles() {
    if (!this.#lab) return;
    const { id, text, reference } = this.#lab;
    const error = html("p", { role: "alert" });
    const input = html("input", { type: "file", hidden: true, accept: ".js,.mjs,.txt" });
    input.onchange = async () => {
      const bytes = await input.files?.[0]?.slice(0, FILE_BYTES_MAX + 1).arrayBuffer().catch(() => undefined);
      const source = bytes ? decodeSource(new Uint8Array(bytes)) : { en: "The file cannot be read.", zh: "无法读取该文件。" };
      input.value = "";
      if (typeof source === "string") this.#switchTo(source);
      else error.textContent = source[language()];
    };
    const exportCode = () => download(`${id}.js`, "text/javascript", this.editor.text);
    const earlier = this.#draft?.value?.earlier ?? [];
    const exportDrafts = () => {
      const files: [string, string][] = earlier.map((source, index) => [`${id}-earlier-${String(earlier.length - index)}.js`, source]);
      if (this.passed) files.push([`${id}-passed.js`, this.passed]);
      downloadDrafts(`${id}-drafts.zip`, [[`${id}.js`, this.#draft?.value?.source ?? text[language()].starter], ...files]);
    };
    const others: [name: string, source?: string, canDelete?: boolean][] = [
      [say("The starter code", "初始代码"), text[language()].starter],
      [say("The reference solution", "参考答案"), reference],
      [say("Your last program that passed", "你最近一次通过检查的程序"), this.passed],
      ...earlier.map((source, index, all): [string, string, boolean] => [say(`Earlier draft ${all.length - index}`, `较早的草稿 ${all.length - index}`), source, source !== this.#draft?.value?.source]),
    ];
    const { starter } = text[language()];
    const present = this.#draft?.value?.source;
    const deletion = (label: string, source: string, className?: string) => button(label, () => this.#changeDrafts((draft) => draft.delete(source, starter)), className);
    const item = ([name, source = "", canDelete]: (typeof others)[number]) => {
      const remove = Object.assign(deletion(say("Delete", "删除"), source, "link-like"), { ariaLabel: say(`Delete: ${name}`, `删除：${name}`) });
      return html("li", {}, button(name, () => this.#switchTo(source), "link-like"), ...(canDelete ? [" · ", remove] : []));
    };
    const ownDeletion = present === undefined || present === starter ? [] : [" ", deletion(say("Delete my draft", "删除我的草稿"), present)];
    const undo = button(say("Undo", "撤销"), () => this.#changeDrafts((draft) => draft.undelete()), "boxed undo");
    this.files.replaceChildren(
      html("p", {}, say("Your draft is saved in this browser as you type. Download what you want to keep, because Safari can clear it after a week without a visit.", "草稿会自动保存在此浏览器中。Safari 可能在一周未访问后清除草稿，需要长期保留的请下载。")),
      html("p", {}, button(say("Export the code", "导出代码"), exportCode), " ", button(say("Download all drafts", "下载全部草稿"), exportDrafts), " ", button(say("Import a file", "导入文件"), () => input.click()), input, ...ownDeletion),
      ...(this.#draft?.canUndelete ? [html("p", { role: "status" }, say("The draft is deleted.", "草稿已删除。"), " ", undo)] : []),
      error,
      html("p", {}, say("Open another program. Your draft stays as it is.", "打开其他程序，你的草稿保持不变。")),
      html("ul", {}, ...others.filter(([, source]) => source).map(item)),
    );
  }
}
