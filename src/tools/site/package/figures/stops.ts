// What `npx lamplight figures` tells an author about a script's stops.

import type { Still } from "../../../../web/embed/stills.ts";
import { message } from "../npx/messages.mjs";
import { type Location, located } from "./input.ts";
import { type Run, stepOf, stopsOf } from "./runs.ts";

/** The stage of a docs column. */
const SIZE = { width: 688, height: 360 };
/** A longer way between two stops is listed up to this many steps. */
const STEPS_MAX = 200;

export const at = (script: Location, line: number) => ({ ...script, line: script.line + line - 1 });

/** A line of the script, and what is wrong there. */
export type Warning = [line: number, text: string];

/** The stops that repeat a picture, and what is cut off, covered or missing on a phone, in a docs column or on a wide page. */
export async function stopWarnings(run: Run): Promise<Warning[]> {
  const stills: Still[] = JSON.parse(await run.draw({ picture: "stills", ...SIZE }));
  // An action only starts something, so a `say` right after one often has the picture of the stop before.
  const repeated = (await stopsOf(run)).filter((_, index) => index > 0 && stills[index]?.svg === stills[index - 1]?.svg);
  const defects: Warning[] = JSON.parse(await run.draw({ picture: "warnings" }));
  return [...repeated.map(({ line }): Warning => [line, message("sameStop")]), ...defects];
}

/** Each stop of the first run, after a sentence for each step that leads to it. */
export async function stepsAndStops(run: Run, script: Location): Promise<string[]> {
  const [lines, cursor] = [[] as string[], stepOf(run)];
  let from = 0;
  for (const { line, step, text } of await stopsOf(run)) {
    if (step < from) break;
    for (let next = from + 1; next <= Math.min(step, from + STEPS_MAX); next++) {
      await run.seek(next);
      lines.push(`${String(next).padStart(6)}  ${JSON.parse(await run.draw({ picture: "caption" }))?.text ?? ""}`);
    }
    if (step > from + STEPS_MAX) lines.push(`        ${message("moreSteps", String(step - from - STEPS_MAX))}`);
    lines.push(located(at(script, line), text));
    from = step;
  }
  await run.seek(cursor);
  return lines;
}
