// Shows notes at their lines, and marks the line whose picture the figure shows.

import { type EditorState, type Range, StateEffect, StateField } from "@codemirror/state";
import { Decoration, type DecorationSet, EditorView, WidgetType } from "@codemirror/view";
import { say } from "../analysis/page.ts";
import { html } from "../embed/dom.ts";
import type { Note } from "./review.ts";

class NoteWidget extends WidgetType {
  constructor(readonly note: Note) {
    super();
  }

  eq({ note }: NoteWidget) {
    return note.kind === this.note.kind && note.text === this.note.text;
  }

  toDOM() {
    const { kind, text } = this.note;
    if (kind === "success") return html("span", { className: "holds", title: text }, say("✓ holds", "✓ 成立"));
    return html("span", { className: `note is-${kind}` }, text);
  }
}

/** Decorations that move with the text until they are replaced. */
function marks<Value>(decorate: (value: Value, state: EditorState) => Range<Decoration>[]) {
  const effect = StateEffect.define<Value>();
  const field = StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update(old, { effects, changes, state }) {
      const replacement = effects.findLast((one) => one.is(effect));
      return replacement ? Decoration.set(decorate(replacement.value as Value, state), true) : old.map(changes);
    },
    provide: (self) => EditorView.decorations.from(self),
  });
  return { effect, field };
}

const lineOf = ({ doc }: EditorState, number: number) => doc.line(Math.min(Math.max(number, 1), doc.lines));

/** A note is part of its line. Below a block widget, CodeMirror 6.44 joins the next line to the one that is typed in. */
export const notes = marks<Note[]>((all, state) =>
  all.map((note) => Decoration.widget({ widget: new NoteWidget(note), side: 1 }).range(lineOf(state, note.line).to)),
);

export const shownLine = marks<number>((line, state) => [Decoration.line({ class: "ran" }).range(lineOf(state, line).from)]);

export const lineMarks = [
  notes.field,
  shownLine.field,
  EditorView.theme({
    ".holds": { marginLeft: "1em", color: "var(--good)", font: "0.9em var(--sans)", whiteSpace: "nowrap" },
    ".note": {
      display: "inline-block", boxSizing: "border-box", width: "calc(100% - 2px)", margin: "0.15em 0 0.3em", padding: "0.2em 0.6em", verticalAlign: "top",
      borderLeft: "3px solid var(--bad)", background: "var(--bad-soft)", font: "1em/1.4 var(--sans)", whiteSpace: "pre-wrap",
    },
    ".note.is-warning": { borderColor: "var(--amber)", background: "var(--amber-soft)" },
  }),
];
