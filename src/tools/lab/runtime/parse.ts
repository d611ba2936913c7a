import { type Program, parse } from "acorn";
import { awaitWarnings } from "./awaits.ts";
import type { Warning } from "./warnings.ts";

export type Parsed = { warnings: Warning[] } & ({ tree: Program } | { text: string; line: number; position: number });
type ParseError = SyntaxError & { loc?: { line: number }; pos?: number };

/** In a script, a misplaced `await` is a name, and the error comes after it. In a module's function, it is the error. */
function isMisplacedAwait(source: string, position: number) {
  if (source.startsWith("await", position)) return source.slice(0, position).trimEnd().endsWith("for");
  const prefix = "()=>{";
  try {
    parse(`${prefix}${source}\n}`, { ecmaVersion: 2023, sourceType: "module" });
    return false;
  } catch (error) {
    return source.startsWith("await", ((error as ParseError).pos ?? 0) - prefix.length);
  }
}

/** A program's syntax tree, or its first syntax error. */
export function parseProgram(source: string): Parsed {
  try {
    const tree = parse(source, { ecmaVersion: 2023, locations: true, preserveParens: true });
    return { tree, warnings: awaitWarnings(tree) };
  } catch (error) {
    const { message, loc, pos: position = 0 } = error as ParseError;
    const line = loc?.line ?? 0;
    if (isMisplacedAwait(source, position)) return { text: "await is only valid in an async function", line, position, warnings: [{ kind: "async", line }] };
    return { text: message.replace(/ \(\d+:\d+\)$/, ""), line, position, warnings: [] };
  }
}
