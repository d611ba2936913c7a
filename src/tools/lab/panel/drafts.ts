// Drafts in localStorage: one entry for each lab and each editable figure, and one for the script editor.
// docs/guides/LABS.md describes the format.
//
// Only an edit or a deletion of a text removes that text. The browser's quota is the only bound, and reaching it fails a save visibly.

const LAB_PREFIX = "lamplight.lab.";
const FORMAT = 1;
/** An edit that removes no more characters than this never counts as replacing the text. */
const SMALL_EDIT_CHARS = 40;

interface Stored {
  format: typeof FORMAT;
  source: string;
  /** The text that was last run. A link with it is the learner's own. */
  ran?: string;
  /** The text that last passed every check. */
  passed?: string;
  /** The texts that were replaced as a whole, newest first. */
  earlier: string[];
}

export interface Change extends Pick<Stored, "ran" | "passed"> {
  /** The text that the new one is an edit of. Without it, every text is kept. */
  from?: string;
}

function parse(text: string): Stored {
  try {
    const stored = JSON.parse(text);
    if (stored.format === FORMAT && [stored.source, ...stored.earlier].every((source) => typeof source === "string")) return stored;
  } catch {
    // Kept below.
  }
  // A damaged entry, or one of a later format, may still hold someone's work.
  return { format: FORMAT, source: text, earlier: [text] };
}

const textsOf = (stored?: Stored) => (stored ? [stored.source, ...stored.earlier] : []);

/** Whether one edit has removed most of a text, as pasting over all of it does. */
function isReplacement(before: string, after: string): boolean {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && before[start] === after[start]) start += 1;
  let end = 0;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end += 1;
  return before.length - start - end > Math.max(SMALL_EDIT_CHARS, before.length / 2);
}

/** The stored entries whose keys have this prefix, by the rest of their keys. */
export function entriesBelow(prefix: string): Map<string, string> {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(prefix));
    return new Map(keys.sort().map((key) => [key.slice(prefix.length), localStorage.getItem(key) ?? ""]));
  } catch {
    return new Map();
  }
}

/** The labs whose draft has passed every check, such as `lab/echo`. */
export const passedDrafts = (): string[] => [...entriesBelow(LAB_PREFIX)].filter(([, text]) => parse(text).passed).map(([lab]) => `lab/${lab}`);

export class Draft {
  static #open = new Map<string, Draft>();

  /** False while the browser refuses to store it. It then lasts as long as the page. */
  isSaved = true;
  #key: string;
  #value?: Stored;
  /** The stored text as this tab last saw it. */
  #seen: string | null = null;
  /** The texts that were deleted since the page opened, each with its position and the text that took its place. */
  #deleted: { text: string; position: number; blank: string }[] = [];

  private constructor(key: string) {
    this.#key = key;
  }

  /** The draft under a storage key, with what other tabs have saved there. */
  static at(key: string) {
    const draft = Draft.#open.get(key) ?? new Draft(key);
    Draft.#open.set(key, draft);
    if (draft.isSaved) draft.#value = draft.#readChange() ?? draft.#value;
    return draft;
  }

  static ofLab(lab: string) {
    return Draft.at(LAB_PREFIX + lab);
  }

  get value(): Readonly<Stored> | undefined {
    return this.#value;
  }

  /** The present text and the earlier ones, newest first. */
  get texts(): string[] {
    return [...new Set(textsOf(this.#value))].filter((text) => text.trim());
  }

  /** What another tab has stored in the meantime. */
  #readChange() {
    try {
      const before = this.#seen;
      this.#seen = localStorage.getItem(this.#key);
      return this.#seen !== null && this.#seen !== before ? parse(this.#seen) : undefined;
    } catch {
      return undefined;
    }
  }

  /** The latest entry, and the texts of this tab and of the others. */
  #merged() {
    const other = this.#readChange();
    // The other tab has seen all that this one has stored.
    return { latest: other ?? this.#value, texts: [...textsOf(other), ...(other && this.isSaved ? [] : textsOf(this.#value))] };
  }

  /** Makes `source` the present text. An empty `passed` withdraws the pass. */
  save(source: string, { from, ran, passed }: Change = {}) {
    const { latest, texts } = this.#merged();
    const edited = from === undefined || isReplacement(from, source) ? -1 : texts.indexOf(from);
    this.#store([source, ...texts.filter((_, index) => index !== edited)], { ran: ran ?? this.#value?.ran, passed: passed ?? latest?.passed });
  }

  /** Removes a text. The newest of the others becomes the present one, or else `blank`. */
  delete(text: string, blank = "") {
    const { latest, texts } = this.#merged();
    const others = texts.filter((other) => other !== text);
    this.#deleted.push({ text, position: texts.includes(text) ? texts.indexOf(text) : texts.length, blank });
    this.#store(others.length ? others : [blank], { ran: latest?.ran === text ? undefined : latest?.ran, passed: latest?.passed });
  }

  get canUndelete() {
    return this.#deleted.length > 0;
  }

  /** Puts back the text that was deleted last, and returns it. */
  undelete(): string | undefined {
    const deleted = this.#deleted.pop();
    if (!deleted) return undefined;
    const { latest, texts } = this.#merged();
    const restored = texts.length === 1 && texts[0] === deleted.blank ? [] : texts;
    restored.splice(deleted.position, 0, deleted.text);
    this.#store(restored, { ran: latest?.ran, passed: latest?.passed });
    return deleted.text;
  }

  #store([source, ...others]: string[], { ran, passed }: Change) {
    const earlier = [...new Set(others.filter((text) => text.trim()))];
    this.#value = { format: FORMAT, source, ran, passed: passed || undefined, earlier };
    try {
      const text = JSON.stringify(this.#value);
      localStorage.setItem(this.#key, text);
      this.#seen = text;
      this.isSaved = true;
    } catch {
      this.isSaved = false;
    }
  }
}
