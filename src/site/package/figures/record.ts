// Records a guided figure from the real engine, by pressing Next as a reader would.

import { gzipSync } from "node:zlib";
import { nameOf, nodesOf, slidersOf } from "../../../embed/actions.js";
import type { Engine, Reply } from "../../../embed/beats.ts";
import type { Desired } from "../../../embed/desired.ts";
import type { DisplayList } from "../../../embed/display-list.ts";
import { type Frame, type RecordedStop, type Recording, ask, nextShot } from "../../../embed/recording.ts";
import type { Still } from "../../../embed/stills.ts";
import type { Run } from "./runs.ts";

const LEG_FRAMES_MAX = 200;
const HOLD_TICK_US = 250_000;

interface Size {
  width: number;
  height: number;
}

/** In layout units, widest first, each with the least height of a guided figure's stage in `src/embed/style.js`. */
export const DOCS_SIZES = [680, 600, 500, 400, 340, 324].map((width) => ({ width, height: width < 478 ? 408 : 360 }));

/** Other views and a challenge need the engine at every step. */
export function showsOnlyStops({ run, start, end, views, point, challenge, editable, drawing }: Desired): boolean {
  const hasOtherViews = !views.includes("stage") || views.some((view) => view !== "stage" && view !== "sentence");
  return !(hasOtherViews || start || end || point.length || challenge || editable !== undefined || drawing === "network" || run.seed);
}

class Recorder {
  readonly items: Recording["items"] = [];
  readonly #indexes = new Map<string, number>();
  readonly #run: Run & Engine;
  readonly #request: object;
  readonly #hasFaults: boolean;

  constructor(run: Run & Engine, size: Size, hasFaults: boolean) {
    this.#run = run;
    this.#request = { picture: "stage", composed: true, has_controls: hasFaults, ...size };
    this.#hasFaults = hasFaults;
  }

  async frame(reply: Reply): Promise<Frame> {
    const pointed = reply.commentary?.highlighted.map(nameOf);
    const list = JSON.parse(await this.#run.draw({ ...this.#request, in_beat: Boolean(reply.shot), pointed })) as DisplayList;
    const layers = list.layers.map(({ key, items = [] }) => ({ key, items: items.map((item) => this.#indexOf(item)) }));
    const { place, stage } = this.#run.state();
    // The fault controls list the machines and the messages, and need nothing else.
    const parties = stage.parties.map(({ address }) => ({ address }));
    const messages = stage.messages.map(({ id, kind, from, to, fate }) => ({ id, kind, from, to, fate }));
    const state = this.#hasFaults ? { place, stage: { parties, messages, cuts: stage.cuts } } : { place };
    return { reply: { ...reply, captions: null }, state, list: { ...list, layers } };
  }

  #indexOf(item: Recording["items"][number]): number {
    const text = JSON.stringify(item);
    if (!this.#indexes.has(text)) this.#indexes.set(text, this.items.push(item) - 1);
    return this.#indexes.get(text) as number;
  }
}

/** How long Play stays at each stop. */
async function holds(run: Engine, stops: number): Promise<number[]> {
  const holdsUs = [];
  for (let stop = 0; stop < stops; stop++) {
    let [{ view }, heldUs] = [await ask(run, { press: { stop } }), 0];
    for (; view?.stop === stop && heldUs < 240 * HOLD_TICK_US; heldUs += HOLD_TICK_US) ({ view } = await ask(run, "tick", "end", HOLD_TICK_US));
    holdsUs.push(heldUs);
  }
  return holdsUs;
}

async function recordAt(run: Run & Engine, size: Size, hasFaults: boolean, holdsUs: number[]): Promise<Recording | undefined> {
  const recorder = new Recorder(run, size, hasFaults);
  let reply = await ask(run, { press: { stop: 0 } });
  const [captions, stops] = [reply.captions ?? [], [] as RecordedStop[]];
  let runs = 0;
  for (const holdUs of holdsUs) {
    const leg = [];
    if (stops.length) reply = await ask(run, { press: "next" });
    runs += Number(stops.length > 0 && reply.is_another_run);
    for (; reply.view?.is_ahead; reply = await nextShot(run, reply)) {
      if (!reply.shot || leg.length === LEG_FRAMES_MAX) return undefined;
      leg.push(await recorder.frame(reply));
    }
    const frame = await recorder.frame(reply);
    const titles = await Promise.all(nodesOf(run.state().stage).map(async (node) => (await run.node(node))?.title ?? ""));
    stops.push({ leg, frame, run: runs, titles, holdUs, link: await run.address() });
  }
  const { stops: steps, names } = JSON.parse(await run.draw({ picture: "guide" })) as { stops: { step: number }[]; names: unknown };
  return { lang: run.lang, guide: JSON.stringify({ stops: steps.map(({ step }) => ({ step })), names }), captions, stops, items: recorder.items };
}

/**
 * One packed recording for each size, or none if the run has something that a recording cannot show. A stage that
 * `canGrow` becomes as high as its highest stop.
 */
export async function record(opened: Run, sizes: Size[], { hasFaults, canGrow }: { hasFaults: boolean; canGrow: boolean }): Promise<(Size & { bytes: Buffer })[]> {
  const run = opened as Run & Engine;
  if ((await run.notices()).length || (await slidersOf(run)).length) return [];
  const { view } = await ask(run, { open: { end: undefined } });
  // The engine draws a tour's track and strip for the exact width of the bar.
  if (!view || view.script_has_track || view.strip) return [];
  const holdsUs = await holds(run, view.stops);
  const recordings = [];
  for (const least of sizes) {
    const stills = canGrow ? (JSON.parse(await run.draw({ picture: "stills", composed: true, has_controls: hasFaults, ...least })) as Still[]) : [];
    const size = { ...least, height: Math.ceil(Math.max(least.height, ...stills.map((still) => still.height))) };
    const recording = await recordAt(run, size, hasFaults, holdsUs);
    // A picture that is higher than its stage must scroll, and only the engine's figure does that.
    const fits = recording?.stops.every(({ frame: { list } }) => list.height * list.scale < size.height + 1);
    if (fits) recordings.push({ ...size, bytes: gzipSync(JSON.stringify(recording), { level: 9 }) });
  }
  return recordings;
}
