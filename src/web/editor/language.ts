// Highlighting and completion of scripts. Only the engine parses them.

import type { CompletionContext } from "@codemirror/autocomplete";
import { StreamLanguage } from "@codemirror/language";
import { cheatSheet } from "./cheat-sheet.ts";

/** The text before a statement's first word: nothing, or `when …:` or `at …:`. */
const BEFORE_STATEMENT = /^\s*((when|at)\b[^"“#]*[:：]\s*)?$/i;

/** Completes a statement's first word. A complete word gets no suggestion, so that Enter starts a new line. */
function complete({ state, pos, explicit }: CompletionContext) {
  const typed = state.sliceDoc(state.doc.lineAt(pos).from, pos);
  const word = typed.split(/\W/).at(-1) ?? "";
  if (!(word || explicit) || !BEFORE_STATEMENT.test(typed.slice(0, typed.length - word.length))) return null;
  const options = cheatSheet().map(([example, info]) => {
    const [label, ...rest] = example.split(" ");
    return { label, detail: rest.join(" "), info };
  });
  return { from: pos - word.length, options: options.filter(({ label }) => label.startsWith(word) && label !== word) };
}

export const scriptLanguage = StreamLanguage.define({
  languageData: { autocomplete: complete, commentTokens: { line: "#" } },
  startState: () => ({ verb: "" }),
  token(stream, state) {
    if (stream.eatSpace()) return null;
    if (stream.match(/^#.*/)) return "comment";
    // Only the outermost quotes delimit a caption or a name.
    if (stream.match(/^(say|name)$/i.test(state.verb) ? /^["“].*/ : /^["“](\\.|[^"”])*["”]?/)) return "string";
    if (!stream.match(/^\w[\w.#%-]*/)) return (stream.next(), null);
    if (!BEFORE_STATEMENT.test(stream.string.slice(0, stream.start))) return /^\d/.test(stream.current()) ? "number" : null;
    state.verb = stream.current();
    return "keyword";
  },
});
