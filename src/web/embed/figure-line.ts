// Reads the attributes in a script's `figure` lines, which the engine ignores.

import { linesOf } from "./script-source.ts";

/** A script is data that may come from a reader, so it can set nothing that is a URL or opens another run. `src/tools/cli/figure/scripts.rs` has the same list. */
export const SCRIPT_ATTRIBUTES = "start end until speed autoplay loop controls views drawing theme lang loading caption point challenge height".split(" ");

/** Parses `a=b c="d e" flag # comment`. Text that is not an attribute becomes a name, which the caller then reports as unknown. */
export function parseAttributes(text: string): [string, string][] {
  const matches = text.matchAll(/#.*|([^\s=＝]+)(?:\s*[=＝]\s*(?:"((?:\\"|[^"])*)"|'([^']*)'|“([^“”]*)”|([^\s"'“]\S*)))?/g);
  return [...matches].filter(([, name]) => name).map(([, name, quoted = "", ...others]) => [name.toLowerCase(), quoted.replaceAll('\\"', '"') + others.join("")]);
}

/** The attributes of all `figure` lines in a text. */
export const figureAttributes = (script: string) => linesOf(script).flatMap((line) => parseAttributes(/^\s*figure\s(.*)/i.exec(line)?.[1] ?? ""));
