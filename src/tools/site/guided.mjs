// @ts-check
// Runs the site's own guided scripts in its engines: tours, stories, questions and the figures of the first page.

import { LessonError } from "./lessons/lesson-text.mjs";

/** @import { ScriptReport } from "../../web/embed/lamplight.d.ts" */
/**
 * @typedef {typeof import("../../web/embed/cluster.js").Cluster} Engine
 * @typedef {Awaited<ReturnType<Engine["open"]>>} Run
 * @typedef {{ file: string, line: number, text: string }} Script Its first line is `line + 1` of `file`.
 * @typedef {{ svg: string, height: number, caption: string }} Still
 */

/** @param {Script} script */
export function protocolOf({ file, line, text }) {
  const [, protocol] = /^(?:protocol|scenario) ([\w-]+)/m.exec(text) ?? [];
  if (!protocol) throw new LessonError(file, line + 1, 'The script must start with a line such as "protocol raft"');
  return protocol;
}

/**
 * Opens a script, lends it to `use`, and closes it. A false claim, a warning or an untranslated stop is an error with its line.
 * @template T
 * @param {Script} script
 * @param {Engine} Cluster
 * @param {(run: Run) => Promise<T>} use
 */
export async function withChecked(script, Cluster, use) {
  const { file, line, text } = script;
  if (/<\/script|<!--/i.test(text)) throw new LessonError(file, line, "The script contains HTML that cannot be embedded in a page");
  const untranslated = text.split("\n").findIndex((words, at, all) => /(^|: )(say|chapter|decide) /.test(words) && !/(^|: )zh /.test(all[at + 1] ?? ""));
  if (untranslated >= 0) throw new LessonError(file, line + untranslated + 1, "This line needs a `zh` line below it");
  const run = await Cluster.open({ protocol: protocolOf(script), carrier: "thread" });
  try {
    /** @type {ScriptReport} */
    const { error, expectations, warnings } = await run.runScript(text);
    const failure = error ?? expectations.find(({ holds }) => !holds);
    if (failure) throw new LessonError(file, line + failure.line, error?.text ?? failure.message);
    if (warnings.length) throw new LessonError(file, line, warnings[0]);
    await run.load({ file: text, carrier: "thread" });
    return await use(run);
  } finally {
    run.close();
  }
}

/**
 * The picture of every stop, in light colors.
 * @type {(run: Run, size: { width: number, height: number }) => Promise<Still[]>}
 */
export const stillsOf = async (run, size) => JSON.parse(await run.draw({ picture: "stills", composed: true, ...size }));

/** @type {(run: Run) => Promise<NonNullable<ScriptReport["stops"]>>} */
export const stopsOf = async (run) => JSON.parse(await run.draw({ picture: "guide" })).stops;
