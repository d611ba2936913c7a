import { html } from "./dom.ts";
import type { Span } from "./tour-place.ts";

/** A sentence of the engine, with its emphasis and code. */
export const spansOf = (spans: Span[]): (Node | string)[] =>
  spans.map(({ text, is_strong: isStrong, is_code: isCode }) => (isStrong || isCode ? html(isCode ? "code" : "strong", {}, text) : text));
