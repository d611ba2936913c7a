// Which words can continue a condition that is being typed.

import type { Word } from "../../view/search/api/search.d.ts";

const SUGGESTIONS_MAX = 40;

const ENDS_WITH_PARTY = /\b([nc]\d+|nodes?|clients?|majority) $/i;

export interface Suggestion {
  text: string;
  /** Where the text starts that it replaces. That text ends at the caret. */
  start: number;
}

/** The kinds of words that can follow a text which ends between two words. */
function kindsAfter(text: string): Word["kind"][] {
  if (/\bcluster\.$/i.test(text)) return ["cluster-fact"];
  if (/\b(c\d+|clients?)\.$/i.test(text)) return ["client-fact"];
  if (text.endsWith(".")) return ["node-fact"];
  if (/\b(delivers|sends) $/i.test(text)) return ["message"];
  if (/([=<>]|\b(has|is|are|an?)) *$/i.test(text)) return ["value"];
  return ENDS_WITH_PARTY.test(text) ? ["verb", "keyword"] : ["party", "keyword"];
}

/** `typed` is the text before the caret. Phrases whose beginning was typed come before words of which nothing was. */
export function suggest(words: Word[], typed: string): Suggestion[] {
  const starts = [0, ...[...typed.matchAll(/[\s.(=<>]/g)].map(({ index }) => index + 1)].slice(-4);
  const found = starts.flatMap((start) => {
    const prefix = typed.slice(start).toLowerCase();
    return kindsAfter(typed.slice(0, start))
      .flatMap((kind) => words.filter((word) => word.kind === kind))
      .filter(({ text }) => text.toLowerCase().startsWith(prefix) && text.length > prefix.length)
      .map(({ text }) => ({ text, start }));
  });
  return found.filter(({ text }, index) => found.findIndex((other) => other.text === text) === index).slice(0, SUGGESTIONS_MAX);
}
