// Whether a submitted run is one of a challenge at all.

import type { Cluster } from "../embed/lamplight.d.ts";
import type { Goals } from "./goals.js";

/** An entry of `learn/goals.LANG.json` or `learn/challenges.json`, or only a figure's goal. */
export interface Challenge extends Goals {
  id?: string;
  number?: number;
  title?: string;
  scenario?: string;
  /** The scenario file that it starts from, if `scenario` names a script. */
  file?: object;
  seed?: number;
  setup?: Record<string, number | boolean | string>;
  settings?: Record<string, number>;
  bounds?: Record<string, [number, number]>;
}

/** Whether a run starts as the challenge's does, apart from the settings that the reader chooses. A lab's setup includes its program. */
export async function isOfChallenge(run: Cluster, clusters: typeof Cluster, { scenario, file, seed, setup, bounds = {} }: Challenge): Promise<boolean> {
  if (!scenario) return true;
  const given = JSON.parse(await run.file());
  const settings = { ...setup };
  for (const [path, [least, most]] of Object.entries(bounds)) {
    const value = path.split(".").reduce((parent, field) => parent?.[field], given.setup);
    if (typeof value !== "number" || value < least || value > most) return false;
    settings[path] = value;
  }
  const task = await clusters.open(file ? { file: JSON.stringify(file), settings } : { scenario, seed, settings });
  const wanted = JSON.parse(await task.file());
  task.close();
  return ["protocol", "seed", "setup"].every((field) => JSON.stringify(given[field]) === JSON.stringify(wanted[field]));
}
