// A guided figure's stops and legs, as the engine played them at one size. `src/tools/site/package/figures/record.ts` writes it.

import { ADVANCE, type Engine, type Reply } from "./beats.ts";
import type { DisplayList, Layer } from "./display-list.ts";
import type { FigureAction, Place } from "./tour-place.ts";

/** A display list whose items are indexes into `Recording.items`. */
export type IndexedList = Omit<DisplayList, "layers"> & { layers: { key: string; items: number[] }[] };

/** One picture, with what the engine reported beside it. */
export interface Frame {
  reply: Reply;
  /** The parts of `Cluster.state()` that the controls show. */
  state: { place: { step: number }; stage?: object };
  list: IndexedList;
  track?: IndexedList;
  strip?: { list: IndexedList; position: number; result: string };
}

export interface RecordedStop {
  /** The way here from the previous stop. */
  leg: Frame[];
  frame: Frame;
  /** Which of the script's runs it is in, and the titles of that run's nodes. */
  run: number;
  titles: string[];
  /** How long Play stays here. */
  holdUs: number;
}

export interface Recording {
  lang: string;
  /** The script's stops and names, as JSON. */
  guide: string;
  captions: string[];
  stops: RecordedStop[];
  /** Those of the first stops, if the figure has a link to the workbench. Later stops open at the last of them. */
  links: string[];
  /** Most items stay the same from one frame to the next, so each is stored once. */
  items: Layer["items"];
}

/** The width of a tour's track and strip: that of the stage, without the bar's padding. */
export const barWidth = ({ width }: { width: number }) => width - 22;

/** A recording is stored with gzip, because it shrinks to a twelfth and many hosts do not compress it. */
export const unpack = ({ body }: Response) => new Response(body?.pipeThrough(new DecompressionStream("gzip"))).json() as Promise<Recording>;

export function listOf({ items }: Recording, list: IndexedList): DisplayList {
  return { ...list, layers: list.layers.map(({ key, items: indexes }) => ({ key, items: indexes.map((index) => items[index]) })) };
}

/** Presses a control or lets time pass, as a figure in view does. */
export function ask(engine: Engine, action: FigureAction, reach: Place["reach"] = "paused", elapsedUs = 0): Promise<Reply> {
  const setting = { reach, glides: true, loops: true, holds_moves: false };
  return engine[ADVANCE]({ action, setting, is_fresh: action !== "tick", elapsed_us: elapsedUs });
}

/** Plays the shot of a reply to its end, and returns the next reply. */
export function nextShot(engine: Engine, { shot }: Reply): Promise<Reply> {
  return ask(engine, "tick", "next_stop", shot ? shot.to.screen_us - shot.from.screen_us : 0);
}
