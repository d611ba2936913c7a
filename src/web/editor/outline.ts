// Finds the moment of a script that the cursor is at.

type Kind = "blank" | "header" | "picture" | "stop" | "annotation" | "new-run" | "what-if" | "statement";

const KINDS: [Kind, RegExp][] = [
  ["blank", /^(#|\/\/|$)/],
  ["stop", /^(((when|at)\b[^#]*?:\s*)?say|decide)(\s|")/i],
  ["header", /^(protocol|scenario|format|seed|nodes|clients|break|set|name|group|region|zone|rack|rtt|replicas|word|figure|slot|control|option|\{\w+\})(\s|$)/i],
  ["picture", /^(show|hide|follow|chapter|view)(\s|$)/i],
  ["annotation", /^(zh|why|invite|goal|reach|outcome|histogram)(\s|$)/i],
  ["new-run", /^---/],
];

/** Lines count from 0. */
export interface Moment {
  /** A script that has a stop at this moment. */
  script: string;
  /** The same without the lines below the stop, which may have a mistake of their own. */
  opening: string;
  stop: number;
  /** The line of its `say`. Undefined if the author has written none here, so that `script` has one of ours. */
  sayLine: number | undefined;
  /** The last line before whatever happens next. */
  endLine: number;
}

function kindsOf(lines: string[]): Kind[] {
  let isInWhatIf = false;
  return lines.map((line) => {
    const text = line.normalize("NFKC").trim().replace(/^(if \{\w+\} is [^:]*:\s*)+/, "");
    isInWhatIf ||= /^whatif\b/i.test(text);
    const kind = isInWhatIf ? "what-if" : (KINDS.find(([, pattern]) => pattern.test(text))?.[0] ?? "statement");
    isInWhatIf &&= !/^end\b/i.test(text);
    return kind;
  });
}

const stopsAmong = (kinds: Kind[]) => kinds.flatMap((kind, line) => (kind === "stop" ? [line] : []));

/** The line of each `say`. */
export const stopLines = (script: string) => stopsAmong(kindsOf(script.split("\n")));

/** The script as far as its last stop above a line. */
export function stopsAbove(script: string, line: number): { script: string; stops: number } {
  const stops = stopLines(script).filter((at) => at < line);
  return { script: script.split("\n").slice(0, (stops.at(-1) ?? -1) + 1).join("\n"), stops: stops.length };
}

export const isStatement = (script: string, line: number) => kindsOf(script.split("\n"))[line] === "statement";

/**
 * A statement leads to the next stop. A blank line, or a line below the last stop, is a moment of its own if something has
 * happened since the stop above; it gets the caption `unsaid`. In the header, the figure stays at `shownStop`.
 */
export function momentAt(script: string, cursor: number, shownStop: number, unsaid: string): Moment {
  const lines = script.split("\n");
  const kinds = kindsOf(lines);
  const stops = stopsAmong(kinds);
  const written = (stop: number): Moment => {
    let endLine = stops[stop];
    while (kinds[endLine + 1] === "annotation") endLine += 1;
    return { script, opening: lines.slice(0, endLine + 1).join("\n"), stop, sayLine: stops[stop], endLine };
  };
  const unwritten = (line: number): Moment => {
    const endLine = kinds.findLastIndex((kind, at) => at <= line && kind !== "blank");
    const stop = stops.filter((at) => at <= endLine).length;
    const opening = [...lines.slice(0, endLine + 1), `say "${unsaid}"`].join("\n");
    return { script: opening, opening, stop, sayLine: undefined, endLine };
  };
  const above = kinds.slice(0, cursor + 1);
  if (stops.length === 0) return unwritten(above.includes("statement") ? cursor : lines.length);
  const isInHeader = !above.includes("stop") && !above.includes("statement");
  if (isInHeader) return written(Math.min(shownStop, stops.length - 1));
  const before = stops.findLastIndex((line) => line <= cursor);
  const since = above.slice(above.lastIndexOf("stop") + 1);
  const hasNext = before + 1 < stops.length;
  const leadsOn = ["statement", "picture", "header", "new-run"].includes(kinds[cursor]) || since.includes("picture");
  if (kinds[cursor] === "blank" ? since.includes("statement") : !hasNext && kinds[cursor] === "statement") return unwritten(cursor);
  return written(hasNext && (leadsOn || before < 0) ? before + 1 : before);
}
