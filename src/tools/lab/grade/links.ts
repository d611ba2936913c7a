// Finds links to runs in text. `src/view/scenario/link.rs` reads them.

const ENCODINGS_MAX = 4;

/** The fragments. Each includes the words after it, because mail wraps long lines, and only the engine can tell where a link ends. */
export function linksIn(text: string): string[] {
  let plain = text.replace(/^[> ]+/gm, "");
  for (let round = 0; round < ENCODINGS_MAX; round += 1) plain = plain.replace(/%[2-7][\da-f]/gi, decodeURIComponent);
  return plain.split(/(?:#|^[ \t]*)run=/m).slice(1).map((rest) => `run=${/^\d+\.[\w\s-]*/.exec(rest)?.[0].trim() ?? ""}`);
}

export const hasLink = (text: string) => linksIn(text).length > 0;
