// The scripts that the editor can open: templates, examples and the author's drafts.

import { withFirstFormat } from "../../view/saved/script.ts";
import { say } from "../analysis/page.ts";
import { html } from "../embed/dom.ts";
import { linesOf, scriptProtocol, stopTexts } from "../embed/script-source.ts";
import { Draft, entriesBelow } from "../../tools/lab/panel/drafts.ts";
import { knownProtocol, protocols } from "./engines.ts";

interface Entry {
  name: string;
  text: string;
}

/** The files of `docs/scripts/`. Defined by `src/tools/site/editor-page.mjs`. */
declare const EXAMPLE_SCRIPTS: Entry[];

const DRAFTS_KEY = "lamplight.scripts";
/** A browser may still hold drafts as plain text, under this and `PROTOCOL` or `PROTOCOL.previous`. */
const PLAIN_TEXT_PREFIX = "lamplight.script.";
/** The entry with the protocol of the latest draft. */
const PLAIN_TEXT_LATEST = ".latest";
/** How much of a draft's first caption the list shows. */
const CAPTION_CHARS_MAX = 48;

const isUsable = ({ text }: Entry) => knownProtocol(text) !== undefined;

/** They are the reference's examples. */
const templates = (): Entry[] => [...document.querySelectorAll("#reference details")].map((example) => ({ name: example.firstElementChild?.textContent ?? "", text: example.querySelector("pre")?.textContent ?? "" })).filter(isUsable);

/**
 * Each key with its script. Only a deletion changes these entries, because an older copy of the site on this origin may
 * still use them.
 */
function plainTextDrafts(): Entry[] {
  const entries = entriesBelow(PLAIN_TEXT_PREFIX);
  const latest = entries.get(PLAIN_TEXT_LATEST);
  const stored = [...entries].filter(([key, text]) => key !== PLAIN_TEXT_LATEST && text.trim());
  stored.sort(([one], [other]) => Number(other === latest) - Number(one === latest));
  // A draft that was saved in the workbench may lack its first line, which the key then supplies.
  const hasProtocol = (text: string) => scriptProtocol(text) !== undefined || linesOf(text).some((line) => /^\s*(protocol|scenario)\b/i.test(line));
  return stored.map(([key, text]) => ({ name: PLAIN_TEXT_PREFIX + key, text: withFirstFormat(hasProtocol(text) ? text : `protocol ${key.split(".")[0]}\n${text}`) }));
}

/** Every script that the author has edited, newest first. */
export const drafts = () => [...new Set([...draftStore().texts, ...plainTextDrafts().map(({ text }) => text)])];

export const draftStore = () => Draft.at(DRAFTS_KEY);

export function deleteDraft(text: string): void {
  for (const { name } of plainTextDrafts().filter((entry) => entry.text === text)) localStorage.removeItem(name);
  draftStore().delete(text);
}

/** The script to open if the URL has none. */
export function firstScript(protocol: string | undefined): string {
  const scripts = [...drafts(), ...templates().map(({ text }) => text)];
  return scripts.find((text) => !protocol || knownProtocol(text) === protocol) ?? `protocol ${protocol ?? protocols()[0]}\n\nwait 500ms\n`;
}

/** As in "2. raft: east wins the election." The oldest draft has the number 1. */
function draftEntry(text: string, index: number, all: string[]): Entry {
  const caption = [...(stopTexts(text).at(0) ?? "").replace(/[*`]/g, "")];
  const summary = caption.length > CAPTION_CHARS_MAX ? `${caption.slice(0, CAPTION_CHARS_MAX).join("")}…` : caption.join("");
  return { name: `${String(all.length - index)}. ${[scriptProtocol(text), summary].filter(Boolean).join(say(": ", "："))}`, text };
}

/** Fills the list whenever it is about to open, because the drafts change. */
export function offerScripts(list: HTMLSelectElement, open: (text: string) => void): void {
  const [title] = list.options;
  const fill = () => {
    const groups: [string, Entry[]][] = [
      [say("Templates", "模板"), templates()],
      [say("Your drafts", "你的草稿"), drafts().map(draftEntry)],
      [say("More examples", "更多示例"), EXAMPLE_SCRIPTS.filter(isUsable)],
    ];
    const filled = groups.filter(([, entries]) => entries.length);
    list.replaceChildren(title, ...filled.map(([label, entries]) => html("optgroup", { label }, ...entries.map(({ name, text }) => html("option", { value: text }, name)))));
    list.selectedIndex = 0;
  };
  list.onfocus = fill;
  list.onchange = () => list.value && open(list.value);
  list.onblur = () => (list.selectedIndex = 0);
  fill();
}
