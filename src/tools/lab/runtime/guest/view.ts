// Runs inside QuickJS. Converts what `node.show` returns to the JSON that `guest/view.rs` reads.

import { stringify } from "./json.ts";

/** Only the last items of a collection are shown, so that the cost of a step does not grow with the run. */
const ITEMS_MAX = 100;

/** A replacer for `JSON.stringify`, which would write a Set or a Map as `{}`. */
export function showable(_key: string, value: unknown) {
  if (value instanceof Set) return [...value];
  if (value instanceof Map) return Object.fromEntries(value);
  return typeof value === "bigint" ? String(value) : value;
}

/** The shown end of a list. */
class Tail {
  skipped: number;
  items: unknown[];

  constructor(list: unknown[]) {
    this.items = list.slice(-ITEMS_MAX);
    this.skipped = list.length - this.items.length;
  }

  map(callback: (item: unknown) => unknown) {
    this.items = this.items.map(callback);
    return this;
  }
}

/** `instrument.ts` also inserts its calls, so that a view maps only the items that are shown. */
export const tailOf = (value: unknown) => (Array.isArray(value) ? new Tail(value) : value);

/** A field as it was last written. Most steps change few fields, and comparing is much faster than writing. */
interface Field {
  name: string;
  value?: unknown;
  /** The shown items of a list or a set, if they are all numbers. */
  numbers?: unknown[];
  itemsText?: string;
  text?: string;
}

const fields: Field[] = [];

function isSame(items: unknown[], others?: unknown[]) {
  let index = items.length;
  if (others?.length !== index) return false;
  while (index--) if (items[index] !== others[index]) return false;
  return true;
}

function listText(items: unknown[], field: Field) {
  if (isSame(items, field.numbers)) return field.itemsText;
  // QuickJS joins numbers several times faster than it writes them as JSON, and most lists are logs of terms.
  field.numbers = items.every(Number.isFinite) && !items.includes(undefined) ? items : undefined;
  return (field.itemsText = field.numbers ? `[${items}]` : JSON.stringify(items));
}

function shownText(value: unknown, field: Field, isHeadless: boolean) {
  if (typeof value !== "object" || value === null) return `{"value":${stringify(typeof value === "function" ? "function" : typeof value === "bigint" ? String(value) : value) ?? null}}`;
  if (value instanceof Tail) {
    // The monitors read only the term of a log entry.
    if (isHeadless && field.name === "log" && typeof value.items.at(-1) === "object") value.map((entry) => (entry as { term?: unknown } | null)?.term ?? entry);
    return `{"list":{"skipped":${value.skipped},"items":${listText(value.items, field)}}}`;
  }
  if (value instanceof Set) return `{"set":${listText([...value].slice(-ITEMS_MAX), field)}}`;
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  return `{"map":${JSON.stringify(entries.slice(-ITEMS_MAX).map((entry) => [entry[0], showable("", entry[1])]))}}`;
}

/** In a headless run, `wanted` lists the fields to write. If the lab `compacts`, `log` starts after `snapshot` entries. */
export function viewText(view: object, wanted?: string[], compacts = false) {
  const names = Object.keys(view);
  const texts = [];
  for (let index = 0; index < names.length; index++) {
    const name = names[index];
    if (wanted && !wanted.includes(name)) continue;
    const value = tailOf(Reflect.get(view, name));
    if (compacts && name === "log" && value instanceof Tail) value.skipped += Math.max(Reflect.get(view, "snapshot") | 0, 0);
    const field: Field = fields[index]?.name === name ? fields[index] : (fields[index] = { name });
    if (!field.text || value !== field.value || typeof value === "object") field.text = `[${stringify(name)},${shownText(value, field, !!wanted)}]`;
    field.value = value;
    texts.push(field.text);
  }
  return `[${texts.join()}]`;
}
