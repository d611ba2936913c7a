// The script's text field. Lines count from 0.

import { EditorState, type Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { lang, say } from "../analysis/page.ts";
import { type Listener, basicSetup, createView } from "../../tools/lab/editor/setup.ts";
import { scriptLanguage } from "./language.ts";
import { lineMarks, notes, shownLine } from "./line-marks.ts";
import type { Note } from "./review.ts";

/** On a phone, scrolling the page to the cursor would take away the figure that the author is using. */
const scrollsAlone = EditorView.scrollHandler.of((view, { head }) => {
  if (view.hasFocus) return false;
  const { top, bottom } = view.lineBlockAt(head);
  const { scrollTop, clientHeight } = view.scrollDOM;
  view.scrollDOM.scrollTop = Math.max(Math.min(scrollTop, top), bottom + view.defaultLineHeight - clientHeight);
  return true;
});

export class ScriptField {
  readonly #view: EditorView;
  readonly #extensions: Extension;

  constructor(host: HTMLElement, doc: string, listener: Listener & { onMove(): void }) {
    const moves = EditorView.updateListener.of(({ selectionSet, docChanged }) => selectionSet && !docChanged && listener.onMove());
    this.#extensions = [basicSetup(say("Script", "脚本"), lang, listener), scriptLanguage, lineMarks, moves, scrollsAlone];
    this.#view = createView(host);
    this.open(doc);
  }

  get value() {
    return this.#view.state.doc.toString();
  }

  /** Shows another script. The undo history starts again, or Undo would turn one draft into another. */
  open(doc: string) {
    this.#view.setState(EditorState.create({ doc, extensions: this.#extensions }));
  }

  get cursorLine() {
    const { doc, selection } = this.#view.state;
    return doc.lineAt(selection.main.head).number - 1;
  }

  focus() {
    this.#view.focus();
  }

  /** Puts the cursor at the end of a line, with room for a note below it. */
  moveTo(line: number) {
    const anchor = this.#line(line).to;
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { yMargin: 4 * this.#view.defaultLineHeight }) });
  }

  /** Adds lines below `line`, and puts the cursor on a blank line below them. */
  addActions(line: number, text: string) {
    const from = this.#line(line).to;
    const insert = `\n${text}${this.#isBlank(line + 1) ? "" : "\n"}`;
    this.#view.dispatch({ changes: { from, insert }, selection: { anchor: from + text.length + 2 }, scrollIntoView: true });
  }

  /** Adds a `say` below `line`, in the blank line that may be there, and selects its caption. */
  addStop(line: number, caption: string) {
    const from = this.#line(line).to;
    const opening = '\nsay "';
    const changes = { from, to: this.#isBlank(line + 1) && this.cursorLine === line + 1 ? this.#line(line + 1).to : from, insert: `${opening}${caption}"` };
    const anchor = from + opening.length;
    this.#view.dispatch({ changes, selection: { anchor, head: anchor + caption.length }, scrollIntoView: true });
    this.#view.focus();
  }

  /** Adds a line below `line`. The cursor stays in its text. */
  addLine(line: number, text: string) {
    this.#view.dispatch({ changes: { from: this.#line(line).to, insert: `\n${text}` }, scrollIntoView: true });
  }

  showNotes(all: Note[]) {
    this.#view.dispatch({ effects: notes.effect.of(all) });
    this.#view.contentDOM.ariaInvalid = all.some(({ kind }) => kind === "error") ? "true" : null;
  }

  markShown(line: number) {
    this.#view.dispatch({ effects: shownLine.effect.of(line + 1) });
  }

  #line(line: number) {
    const { doc } = this.#view.state;
    return doc.line(Math.min(Math.max(line + 1, 1), doc.lines));
  }

  #isBlank(line: number) {
    return line < this.#view.state.doc.lines && this.#line(line).text.trim() === "";
  }
}
