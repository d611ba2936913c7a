// Checks a script as `npx lamplight figures` does.

import type { Module } from "../analysis/module.ts";
import { lang, say } from "../analysis/page.ts";
import { readDesired } from "../embed/desired.ts";
import { figureAttributes } from "../embed/figure-line.ts";
import type { ScriptReport } from "../embed/lamplight.d.ts";
import { splitLine } from "../embed/script-source.ts";
import { SLIDE_SIZE } from "../embed/slides.ts";
import type { Still } from "../embed/stills.ts";

/** Lines count from 1. */
export interface Note {
  line: number;
  kind: "error" | "failure" | "warning" | "success";
  text: string;
}

/** Errors, refusals and the results of the claims. */
export async function runNotes(engine: Module, script: string): Promise<Note[]> {
  const { error, expectations, warnings, hints = [] } = await engine.json<ScriptReport>("script", script, lang);
  const notes: Note[] = error ? [{ line: error.line, kind: "error", text: splitLine(error.text).text }] : [];
  for (const { line, holds, message } of expectations) notes.push({ line, kind: holds ? "success" : "failure", text: splitLine(message).text });
  for (const warning of [...warnings, ...hints]) notes.push({ ...splitLine(warning), kind: "warning" });
  for (const [index, file] of script.split("\n").entries()) {
    const warn = (text: string) => notes.push({ line: index + 1, kind: "warning", text });
    if (figureAttributes(file).length) readDesired({ attribute: () => undefined, file, lang, warn });
  }
  return notes;
}

/** What is wrong with the pictures of a script that runs. */
export async function pictureNotes(engine: Module, script: string): Promise<Note[]> {
  await engine.call("open", script, undefined, lang);
  const draw = <Reply>(request: object) => engine.json<Reply>("draw", request, lang);
  const { stops } = await draw<{ stops: { line: number }[] }>({ picture: "guide" });
  const stills = await draw<Still[]>({ picture: "stills", ...SLIDE_SIZE });
  const repeated = say(
    "This stop has the same picture as the one before. Wait for an effect with `expect` or `when` above this `say`.",
    "这个讲解点的图与上一个相同。请在这条 `say` 之前用 `expect` 或 `when` 等待效果出现。",
  );
  const warnings = await draw<[line: number, text: string][]>({ picture: "warnings" });
  for (const [index, { line }] of stops.entries()) if (index > 0 && stills[index]?.svg === stills[index - 1]?.svg) warnings.push([line, repeated]);
  return warnings.map(([line, text]) => ({ line, kind: "warning", text }));
}
