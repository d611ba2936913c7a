// The editor of `<lamplight-cluster editable>`. It is an entry point of its own, so that other figures never download it.

import { Editor } from "../../tools/lab/editor/editor.ts";
import { Draft } from "../../tools/lab/panel/drafts.ts";
import type { Cluster } from "./cluster.js";
import { html } from "./dom.ts";
import type { Review } from "./lamplight.d.ts";
import { textKey } from "./prepared.ts";

const WORDS = {
  run: { en: "Run the code", zh: "运行代码" },
  discard: { en: "Discard my edits", zh: "放弃我的修改" },
  undo: { en: "Restore my edits", zh: "恢复我的修改" },
  unsaved: { en: "This browser cannot save your edits.", zh: "此浏览器无法保存你的修改。" },
};

/** The reader's version of one of this page's programs. */
const draftOf = (original: string) => Draft.at(`lamplight.figure.${textKey(JSON.stringify([location.pathname, original]))}`);

export class ProgramEditor {
  readonly element = html("div", { className: "palette" });
  #editor: Editor;
  #button = html("button", { type: "button" });
  #discardButton = html("button", { type: "button" });
  #storage = html("span", { role: "status" });
  #problems = html("div", { role: "alert" });
  #shown?: { original: string; draft: Draft; lang: "en" | "zh" };
  /** The text before the latest edit. */
  #text = "";

  constructor(run: (program: string) => void) {
    const onRun = () => {
      this.#problems.replaceChildren();
      run(this.#editor.text);
    };
    this.#editor = new Editor({ onEdit: () => this.#save(), onRun });
    this.#button.onclick = onRun;
    this.#discardButton.onclick = () => {
      this.#discardOrRestore();
      onRun();
    };
    for (const button of [this.#button, this.#discardButton]) button.setAttribute("part", "button");
    this.element.setAttribute("part", "editor");
    this.#editor.element.style.maxHeight = "18em";
    // The class provides the colors, but would also lay the editor over the stage.
    Object.assign(this.element.style, { position: "static", flex: "none", blockSize: "auto", borderBlockEnd: "1px solid var(--edge)" });
    Object.assign(this.#problems.style, { paddingInline: "0.75em", background: "var(--bad-soft)", color: "var(--ink)", whiteSpace: "pre-line", overflowWrap: "anywhere" });
    this.element.append(this.#editor.element, this.#problems, html("div", { className: "bar" }, this.#button, this.#discardButton, this.#storage));
  }

  /** Shows the reader's version of the page's program. */
  show(original: string, tag: string) {
    const before = this.#shown;
    const isSame = original === before?.original;
    const draft = isSame ? before.draft : draftOf(original);
    this.#shown = { original, draft, lang: /^zh/i.test(tag) ? "zh" : "en" };
    if (!isSame) this.#problems.replaceChildren();
    if (!isSame || this.#shown.lang !== before.lang) this.#open(isSame ? this.#editor.text : (draft.texts.at(0) ?? original));
  }

  #open(text: string) {
    this.#editor.open(text, this.#shown?.lang ?? "en");
    this.#text = this.#editor.text;
    this.#writeBar();
  }

  #save() {
    this.#shown?.draft.save(this.#editor.text, { from: this.#text });
    this.#text = this.#editor.text;
    this.#writeBar();
  }

  #discardOrRestore() {
    if (!this.#shown) return;
    const { draft, original } = this.#shown;
    if (this.#text !== original) for (const text of draft.texts) draft.delete(text);
    else while (draft.canUndelete) draft.undelete();
    this.#open(draft.texts.at(0) ?? original);
  }

  #writeBar() {
    if (!this.#shown) return;
    const { draft, original, lang } = this.#shown;
    const isEdited = this.#text !== original;
    this.#button.textContent = WORDS.run[lang];
    this.#discardButton.textContent = WORDS[isEdited ? "discard" : "undo"][lang];
    this.#discardButton.style.display = isEdited || draft.canUndelete ? "" : "none";
    this.#storage.textContent = draft.isSaved ? "" : WORDS.unsaved[lang];
  }

  /** Shows the warnings, and the failure that the run has reached. That of a program error has its text and line. */
  async report(cluster: Cluster) {
    const shown = this.#shown;
    const [{ verdicts }, warnings]: [Review, string[]] = await Promise.all([cluster.verdicts(), Reflect.get(cluster, Symbol.for("lamplight.warnings")).call(cluster)]);
    const failure = verdicts.find(({ step }) => step <= cluster.state().place.step);
    const text = [...(failure ? [failure.explanation] : []), ...warnings].join("\n");
    // A screen reader announces each assignment.
    if (shown === this.#shown && text !== this.#problems.textContent) this.#problems.textContent = text;
  }

  close() {
    this.#editor.close();
    this.element.remove();
  }
}
