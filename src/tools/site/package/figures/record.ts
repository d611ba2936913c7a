// Records a guided figure from the real engine, by pressing Next as a reader would.

import { gzipSync } from "node:zlib";
import { nameOf, nodesOf, slidersOf } from "../../../../web/embed/actions.js";
import type { Engine, Reply } from "../../../../web/embed/beats.ts";
import type { Desired } from "../../../../web/embed/desired.ts";
import type { DisplayList } from "../../../../web/embed/display-list.ts";
import { type Frame, type IndexedList, type RecordedStop, type Recording, ask, barWidth, nextShot } from "../../../../web/embed/recording.ts";
import type { TourView } from "../../../../web/embed/tour-place.ts";
import type { DrawnStrip } from "../../../../web/embed/tour-track.ts";
import { minified, withFallbackColours } from "../../poster-svg.mjs";
import type { Run } from "./runs.ts";

const LEG_FRAMES_MAX = 200;
/** Each stop's link contains the whole script, and links do not compress. */
const LINK_CHARS_MAX = 16_000;
const HOLD_TICK_US = 250_000;

/** In layout units. */
export interface Size {
  width: number;
  height: number;
}

interface Options {
  hasFaults: boolean;
  /** Whether the figure has a link to the workbench. */
  hasLink?: boolean;
  /** Later stops are left out. */
  stopsMax?: number;
}

/** Other views and a challenge need the engine at every step. */
export function showsOnlyStops({ run, start, end, views, point, challenge, editable, drawing }: Desired): boolean {
  const hasOtherViews = !views.includes("stage") || views.some((view) => view !== "stage" && view !== "sentence");
  return !(hasOtherViews || start || end || point.length || challenge || editable !== undefined || drawing === "network" || run.seed);
}

/** The engine's view also has every chapter and cell, which only its own drawings need. */
function shownOf(view: TourView): TourView {
  const { stop, stops, is_ahead, is_own_run, has_track, script_has_track, position, count, back, next, swap, strip } = view;
  const shownStrip = strip && { question: strip.question, assumptions: strip.assumptions, actions: strip.actions, is_relevant: strip.is_relevant };
  return { stop, stops, is_ahead, is_own_run, has_track, script_has_track, position, count, back, next, swap, strip: shownStrip };
}

class Recorder {
  readonly items: Recording["items"] = [];
  readonly #indexes = new Map<string, number>();
  readonly #run: Run & Engine;
  readonly #size: Size;
  readonly #hasFaults: boolean;

  constructor(run: Run & Engine, size: Size, hasFaults: boolean) {
    this.#run = run;
    this.#size = size;
    this.#hasFaults = hasFaults;
  }

  async frame(reply: Reply): Promise<Frame> {
    const pointed = reply.commentary?.highlighted.map(nameOf);
    const request = { picture: "stage", composed: true, has_controls: this.#hasFaults, in_beat: Boolean(reply.shot), pointed };
    const list = this.#indexed(await this.#draw<DisplayList>({ ...request, ...this.#size }));
    const width = barWidth(this.#size);
    const track = reply.view?.has_track ? this.#indexed(await this.#draw<DisplayList>({ picture: "track", width })) : undefined;
    const drawn = reply.view?.strip?.is_relevant ? await this.#draw<DrawnStrip>({ picture: "strip", width }) : undefined;
    const strip = drawn && { ...drawn, list: this.#indexed(drawn.list) };
    const { place, stage } = this.#run.state();
    // The fault controls list the machines and the messages, and need nothing else.
    const parties = stage.parties.map(({ address }) => ({ address }));
    const messages = stage.messages.map(({ id, kind, from, to, fate }) => ({ id, kind, from, to, fate }));
    const state = this.#hasFaults ? { place, stage: { parties, messages, cuts: stage.cuts } } : { place };
    return { reply: { ...reply, view: reply.view && shownOf(reply.view), captions: null }, state, list, track, strip };
  }

  async #draw<Drawn>(request: object): Promise<Drawn> {
    return JSON.parse(await this.#run.draw(request)) as Drawn;
  }

  #indexed(list: DisplayList): IndexedList {
    return { ...list, layers: list.layers.map(({ key, items = [] }) => ({ key, items: items.map((item) => this.#indexOf(item)) })) };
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

async function recordAt(run: Run & Engine, size: Size, { hasFaults, hasLink }: Options, holdsUs: number[]): Promise<Recording | undefined> {
  const recorder = new Recorder(run, size, hasFaults);
  let reply = await ask(run, { press: { stop: 0 } });
  const [captions, stops] = [reply.captions ?? [], [] as RecordedStop[]];
  const links: string[] = [];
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
    stops.push({ leg, frame, run: runs, titles, holdUs });
    if (hasLink && links.join("").length < LINK_CHARS_MAX) links.push(await run.address());
  }
  const { stops: steps, names } = JSON.parse(await run.draw({ picture: "guide" })) as { stops: { step: number }[]; names: unknown };
  return { lang: run.lang, guide: JSON.stringify({ stops: steps.map(({ step }) => ({ step })), names }), captions, stops, links, items: recorder.items };
}

/** The first stop as an SVG that follows the reader's theme, and its caption. */
export async function drawFirstStop(opened: Run, size: Size, hasFaults: boolean): Promise<{ svg: string; caption: string }> {
  const run = opened as Run & Engine;
  await ask(run, { open: { end: undefined } });
  const { commentary } = await ask(run, { press: { stop: 0 } });
  const svg = await run.draw({ picture: "poster", composed: true, has_controls: hasFaults, pointed: commentary?.highlighted.map(nameOf), ...size });
  return { svg: withFallbackColours(minified(svg)), caption: commentary?.caption.map(({ text }) => text).join("") ?? "" };
}

/** One packed recording for each size, or none if the run has something that a recording cannot show. */
export async function record(opened: Run, sizes: Size[], options: Options): Promise<(Size & { bytes: Buffer })[]> {
  const run = opened as Run & Engine;
  if ((await run.notices()).length || (await slidersOf(run)).length) return [];
  const { view, controls } = await ask(run, { open: { end: undefined } });
  if (!view || controls) return [];
  const holdsUs = await holds(run, Math.min(view.stops, options.stopsMax ?? Infinity));
  const recordings = [];
  for (const size of sizes) {
    const recording = await recordAt(run, size, options, holdsUs);
    // A picture that is higher than its stage must scroll, and only the engine's figure does that.
    const fits = recording?.stops.every(({ frame: { list } }) => list.height * list.scale < size.height + 1);
    if (fits) recordings.push({ ...size, bytes: gzipSync(JSON.stringify(recording), { level: 9 }) });
  }
  return recordings;
}
