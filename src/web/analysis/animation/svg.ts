// Has an engine play a run into an animated SVG.

import type { Module } from "../module.ts";
import { lang } from "../page.ts";

/** How many steps are played of a run that has not started and suggests no end. */
const DEFAULT_STEPS = 100;

/** What to animate. */
export interface Subject {
  protocol: string;
  /** The file's name, without an extension. */
  name: string;
  /** The run with its cursor, as a link or a scenario file. */
  link: string;
  /** The script that the run was opened from. The user may have intervened since. */
  script?: string;
  /** The last step if the cursor is at the start. */
  end?: number;
}

/** Defined in `src/view/scene/animation.rs`. */
export interface Animation {
  svg: string;
  width: number;
  height: number;
  duration_ms: number;
  stills_ms: { start: number; end: number }[];
}

/** Opens a run, and returns its interventions as text to compare. */
async function open(engine: Module, source: string, seed?: bigint) {
  await engine.call("open", source, seed, lang);
  return JSON.stringify((await engine.json<{ interventions?: object }>("file")).interventions);
}

export async function drawAnimation(engine: Module, { link, script, end = 0 }: Subject, width: number) {
  const interventions = await open(engine, link);
  const { place } = await engine.json<{ place: { seed: string; step: number; now_us: number } }>("figure", lang);
  // Only the script has the stops and names, but they would misdescribe a run that has left it.
  if (script && (await open(engine, script, BigInt(place.seed))) !== interventions) await open(engine, link);
  const suggestedEnd = end > place.step ? end : place.step + DEFAULT_STEPS;
  await engine.call("seek", place.now_us > 0 ? place.step : suggestedEnd);
  return engine.json<Animation>("draw", { picture: "animation", width }, lang);
}
