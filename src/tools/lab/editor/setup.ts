// The CodeMirror setup that the code editor and the script editor share.

import { autocompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import { EditorView, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";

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
  "[data-note]": { boxShadow: "inset 3px 0 var(--bad)" },
  "[data-note]::after": { content: "attr(data-note)", marginLeft: "1em", padding: "0 0.5em", border: "1px solid var(--bad)", borderRadius: "1em", fontSize: "0.9em", whiteSpace: "nowrap" },
  ".ran": { background: "var(--marker)", boxShadow: "inset 3px 0 var(--cursor)" },
  ".failed": { background: "var(--bad-soft)", boxShadow: "inset 3px 0 var(--bad)" },
});

/** When typing replaces a selection, Chromium copies its colors into inline styles, which the page's policy reports as errors. */
const replaceSelection = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== "insertText" || !data || view.state.readOnly || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
});

export interface Listener {
  onEdit(): void;
  /** Ctrl-Enter. */
  onRun(): void;
}

export function createView(host: HTMLElement) {
  // In a document, CodeMirror adds a style element, which a strict content security policy blocks.
  const root = host.attachShadow({ mode: "open" });
  // Outside the shadow root, typing would look like the page's shortcuts, and a dropped file like a scenario.
  for (const type of ["keydown", "keypress", "keyup", "drop"]) host.addEventListener(type, (event) => event.stopPropagation());
  return new EditorView({ parent: root, root });
}

export const basicSetup = (label: string, lang: string, listener: Listener) => [
  [lineNumbers(), history(), autocompletion({ icons: false }), EditorView.lineWrapping],
  [theme, syntaxHighlighting(highlighting), replaceSelection],
  keymap.of([{ key: "Mod-Enter", run: () => (listener.onRun(), true) }, ...defaultKeymap, ...historyKeymap]),
  EditorState.phrases.of(lang.startsWith("zh") ? { Completions: "补全" } : {}),
  EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
  EditorView.updateListener.of(({ docChanged }) => docChanged && listener.onEdit()),
];
