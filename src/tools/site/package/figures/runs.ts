// Opens runs in the package's own engines.

import type { Desired } from "../../../../web/embed/desired.ts";
import type { Cluster, ScriptReport } from "../../../../web/embed/lamplight.d.ts";
import { scriptProtocol, splitLine } from "../../../../web/embed/script-source.ts";
import { lang, message } from "../npx/messages.mjs";
import { type Location, located, reason } from "./input.ts";

/** `src/view/wire/picture.rs` defines the requests. */
export type Run = Cluster & { draw(request: object): Promise<string> };

const importLibrary = () => import(new URL("../package.js", import.meta.url).href);

export async function openRun(source: object, language = lang): Promise<Run> {
  const library = await importLibrary();
  // A cluster logs its notices, which the commands report with their location.
  const { warn } = console;
  console.warn = () => undefined;
  try {
    return await library.Cluster.open({ ...source, lang: language });
  } finally {
    console.warn = warn;
  }
}

/** What a site publishes of a script, whose comments may be the author's private notes. A scenario file stays as it is. */
export async function withoutComments(text: string): Promise<string> {
  if (!scriptProtocol(text)) return text;
  // Any engine will do, and the package may lack the script's.
  const run = await openRun({ protocol: (await importLibrary()).protocols()[0] });
  try {
    return await Reflect.get(run, Symbol.for("lamplight.withoutComments")).call(run, text);
  } finally {
    run.close();
  }
}

export const stepOf = (run: Run) => run.state().place.step;
export const stopsOf = async (run: Run): Promise<NonNullable<ScriptReport["stops"]>> => JSON.parse(await run.draw({ picture: "guide" })).stops;

/** Moves the cursor, and returns its step. Throws if the run does not get there. */
export async function goTo(run: Run, place: Desired["start"]): Promise<number> {
  if (place && "step" in place) {
    if ((await run.seek(place.step)) !== place.step) throw new Error(message("noStep", String(stepOf(run)), String(place.step)));
  } else if (place && !(await run.holds(place.condition)) && (await run.until(place.condition)) === undefined) {
    throw new Error(message("neverHolds", place.condition));
  }
  return stepOf(run);
}

/** Runs a script that starts at `start`. Each message has the location of its own line. */
export async function checkScript(text: string, start: Location): Promise<{ steps: number; error?: string; failures: string[]; warnings: string[] }> {
  const at = (line: number, words: string) => located({ ...start, line: start.line + Math.max(line, 1) - 1 }, words);
  const relocated = (words: string) => {
    const { line, text } = splitLine(words);
    return at(line, text);
  };
  let run: Run | undefined;
  try {
    // Any engine explains a missing header.
    run = await openRun({ protocol: scriptProtocol(text) ?? "raft" });
    const { steps, error, expectations, warnings, hints = [] } = await run.runScript(text);
    return {
      steps,
      error: error ? relocated(error.text) : undefined,
      failures: expectations.filter(({ holds }) => !holds).map((failure) => relocated(failure.message)),
      warnings: [...warnings, ...hints].map(relocated),
    };
  } catch (error) {
    return { steps: 0, error: at(1, reason(error)), failures: [], warnings: [] };
  } finally {
    run?.close();
  }
}
