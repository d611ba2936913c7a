// The code editor of the labs and of an editable figure.

import type { CompletionContext } from "@codemirror/autocomplete";
import { indentWithTab } from "@codemirror/commands";
import { javascript, javascriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { type Diagnostic, linter } from "@codemirror/lint";
import { EditorState, StateEffect, StateField } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, keymap } from "@codemirror/view";
import { retryImport } from "../../../web/embed/retry-import.js";
import { WARNINGS } from "../runtime/warnings.ts";
import { API } from "./api-entries.ts";
import { type Listener, basicSetup, createView } from "./setup.ts";

const setMarks = StateEffect.define<DecorationSet>();

/** Marks describe a run of one text, so an edit removes them. */
const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (value, change) => change.effects.find((effect) => effect.is(setMarks))?.value ?? (change.docChanged ? Decoration.none : value),
  provide: (field) => EditorView.decorations.from(field),
});

const mistakes = (lang: "en" | "zh") => linter(async ({ state: { doc } }): Promise<Diagnostic[]> => {
  // With the parser in it, the editor's chunk would exceed the 500 kB at which Vite warns in users' builds.
  const { parseProgram }: typeof import("../runtime/parse.ts") = await retryImport(import("../runtime/parse.ts"));
  const parsed = parseProgram(doc.toString());
  const warnings = parsed.warnings.map(({ kind, line }): Diagnostic => {
    // JavaScript has more line separators than the editor.
    const { from, to } = doc.line(Math.min(line, doc.lines));
    return { from, to, severity: "warning", message: WARNINGS[kind][lang] };
  });
  return "tree" in parsed ? warnings : [{ from: parsed.position, to: Math.min(parsed.position + 1, doc.length), severity: "error", message: warnings[0]?.message ?? parsed.text }];
});

const completeApi = (lang: "en" | "zh") => (context: CompletionContext) => {
  const word = context.matchBefore(/[\w.]+/);
  const start = (word?.text.lastIndexOf(".") ?? -1) + 1;
  const entries = API.filter(({ name }) => name.startsWith(word?.text.slice(0, start) ?? ""));
  const options = entries.map((entry) => ({ label: entry.name.slice(start), detail: entry.type, info: entry[lang] }));
  return word || context.explicit ? { from: (word?.from ?? context.pos) + start, options } : null;
};

export class Editor {
  readonly element = document.createElement("div");
  #view = createView(this.element);
  #listener: Listener;

  constructor(listener: Listener) {
    this.#listener = listener;
  }

  get text() {
    return this.#view.state.doc.toString();
  }

  /** Shows another text, with an empty undo history. */
  open(doc: string, lang: "en" | "zh", isReadOnly = false) {
    const label = lang === "zh" ? "程序。按 Esc 再按 Tab 可离开编辑器。" : "Program. Press Escape and then Tab to leave the editor.";
    const extensions = [
      [basicSetup(label, lang, this.#listener), indentOnInput(), bracketMatching(), keymap.of([indentWithTab]), marks],
      [javascript(), javascriptLanguage.data.of({ autocomplete: completeApi(lang) }), mistakes(lang)],
      EditorState.readOnly.of(isReadOnly),
    ];
    this.#view.setState(EditorState.create({ doc, extensions }));
  }

  /** Marks the lines that ran, the line of an error unless that is 0, and the lines that a failure cites, each with its note. */
  mark(ran: number[], failed = 0, cited = new Map<number, string>()) {
    const { doc } = this.#view.state;
    const lines = [...new Set([failed, ...ran, ...cited.keys()])].filter((line) => line >= 1 && line <= doc.lines);
    const ranges = lines.map((line) => {
      const note = cited.get(line);
      const look = [ran.includes(line) && "ran", line === failed && "failed"].filter(Boolean).join(" ");
      return Decoration.line({ class: look, attributes: note ? { "data-note": note } : {} }).range(doc.line(line).from);
    });
    const target = lines.find((line) => line === failed || (ran.includes(line) && !this.#view.hasFocus));
    // A mistake is more often above the line at which it shows.
    const scroll = target ? [EditorView.scrollIntoView(doc.line(target).from, target === failed ? { y: "end", yMargin: 110 } : { yMargin: 90 })] : [];
    this.#view.dispatch({ effects: [setMarks.of(Decoration.set(ranges, true)), ...scroll] });
  }

  focus() {
    this.#view.focus();
  }

  close() {
    this.#view.destroy();
  }
}
