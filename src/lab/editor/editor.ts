// The code editor of the labs and of an editable figure.

import { type CompletionContext, autocompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { javascript, javascriptLanguage } from "@codemirror/lang-javascript";
import { HighlightStyle, bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { linter } from "@codemirror/lint";
import { EditorState, StateEffect, StateField } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { retryImport } from "../../embed/retry-import.js";
import { API } from "./api-entries.ts";

const setMarks = StateEffect.define<DecorationSet>();

/** Marks describe a run of one text, so an edit removes them. */
const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (value, change) => change.effects.find((effect) => effect.is(setMarks))?.value ?? (change.docChanged ? Decoration.none : value),
  provide: (field) => EditorView.decorations.from(field),
});

const highlighting = HighlightStyle.define([
  { tag: [tags.keyword, tags.null, tags.bool], color: "var(--contender)" },
  { tag: [tags.string, tags.number], color: "var(--good)" },
  { tag: tags.comment, color: "var(--muted)" },
  { tag: tags.function(tags.propertyName), color: "var(--focus)" },
]);

const theme = EditorView.theme({
  "&": { height: "100%", maxHeight: "inherit", background: "var(--raised)", color: "var(--ink)", fontSize: "0.9em" },
  "&.cm-focused": { outline: "none" },
  "&.cm-focused .cm-gutters": { boxShadow: "inset 3px 0 var(--focus)" },
  ".cm-scroller": { overflow: "auto", fontFamily: "var(--mono, ui-monospace, monospace)", lineHeight: "1.5" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-gutters": { border: "0", paddingLeft: "0.4em", background: "var(--raised)", color: "var(--muted)" },
  ".cm-tooltip": { border: "1px solid var(--edge)", borderRadius: "6px", background: "var(--raised)", color: "var(--ink)" },
  ".ran": { background: "var(--marker)", boxShadow: "inset 3px 0 var(--cursor)" },
  ".failed": { background: "var(--bad-soft)", boxShadow: "inset 3px 0 var(--bad)" },
});

const syntaxErrors = linter(async ({ state: { doc } }) => {
  // With the parser in it, the editor's chunk would exceed the 500 kB at which Vite warns in users' builds.
  const { parseProgram }: typeof import("../runtime/parse.ts") = await retryImport(import("../runtime/parse.ts"));
  const parsed = parseProgram(doc.toString());
  return "tree" in parsed ? [] : [{ from: parsed.position, to: Math.min(parsed.position + 1, doc.length), severity: "error", message: parsed.text }];
});

/** When typing replaces a selection, Chromium copies its colors into inline styles, which the page's policy reports as errors. */
const replaceSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== "insertText" || !data || view.state.readOnly || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
});

const completeApi = (lang: "en" | "zh") => (context: CompletionContext) => {
  const word = context.matchBefore(/[\w.]+/);
  const start = (word?.text.lastIndexOf(".") ?? -1) + 1;
  const entries = API.filter(({ name }) => name.startsWith(word?.text.slice(0, start) ?? ""));
  const options = entries.map((entry) => ({ label: entry.name.slice(start), detail: entry.type, info: entry[lang] }));
  return word || context.explicit ? { from: (word?.from ?? context.pos) + start, options } : null;
};

export interface Listener {
  onEdit(): void;
  /** Ctrl-Enter. */
  onRun(): void;
}

export class Editor {
  readonly element = document.createElement("div");
  #view: EditorView;
  #listener: Listener;

  constructor(listener: Listener) {
    // In a document, CodeMirror adds a style element, which a strict content security policy blocks.
    const root = this.element.attachShadow({ mode: "open" });
    this.#view = new EditorView({ parent: root, root });
    this.#listener = listener;
    // Outside the shadow root, typing would look like the page's shortcuts, and a dropped file like a scenario.
    for (const type of ["keydown", "keypress", "keyup", "drop"]) this.element.addEventListener(type, (event) => event.stopPropagation());
  }

  get text() {
    return this.#view.state.doc.toString();
  }

  /** Shows another text, with an empty undo history. */
  open(doc: string, lang: "en" | "zh", isReadOnly = false) {
    const label = lang === "zh" ? "程序。按 Esc 再按 Tab 可离开编辑器。" : "Program. Press Escape and then Tab to leave the editor.";
    const run = () => (this.#listener.onRun(), true);
    const extensions = [
      [lineNumbers(), history(), indentOnInput(), bracketMatching(), autocompletion({ icons: false }), EditorView.lineWrapping],
      [javascript(), javascriptLanguage.data.of({ autocomplete: completeApi(lang) }), syntaxErrors],
      [theme, syntaxHighlighting(highlighting), marks, replaceSelection],
      keymap.of([{ key: "Mod-Enter", run }, ...defaultKeymap, ...historyKeymap, indentWithTab]),
      EditorState.readOnly.of(isReadOnly),
      EditorState.phrases.of(lang === "zh" ? { Completions: "补全" } : {}),
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      EditorView.updateListener.of(({ docChanged }) => docChanged && this.#listener.onEdit()),
    ];
    this.#view.setState(EditorState.create({ doc, extensions }));
  }

  /** Marks the lines that ran, and the line of an error unless that is 0. */
  mark(ran: number[], failed = 0) {
    const { doc } = this.#view.state;
    const lines = [...new Set([failed, ...ran])].filter((line) => line >= 1 && line <= doc.lines);
    const ranges = lines.map((line) => Decoration.line({ class: line === failed ? "failed" : "ran" }).range(doc.line(line).from));
    const scroll = lines.length && (failed || !this.#view.hasFocus) ? [EditorView.scrollIntoView(doc.line(lines[0]).from, { yMargin: 90 })] : [];
    this.#view.dispatch({ effects: [setMarks.of(Decoration.set(ranges, true)), ...scroll] });
  }

  focus() {
    this.#view.focus();
  }

  close() {
    this.#view.destroy();
  }
}
