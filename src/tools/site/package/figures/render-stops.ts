// `npx lamplight render --stops` and `--stop N`: a figure's stops as files.

import { extname } from "node:path";
import type { Desired } from "../../../../web/embed/desired.ts";
import { SLIDE_SIZE, type Slides, numbered } from "../../../../web/embed/slides.ts";
import { message } from "../npx/messages.mjs";
import type { Image } from "./render-output.ts";
import { type Run, goTo, stepOf, stopsOf } from "./runs.ts";

export interface StopRequest {
  /** From 1. Undefined for all stops. */
  stop: number | undefined;
  width: number | undefined;
  height: number | undefined;
  hasCaptions: boolean;
  fonts: string[];
  /** `-` is the standard output. */
  output: string;
  format: "svg" | "png" | "pdf";
}

/** The positions of the stops between a figure's `start` and `end`, which are places in the script's first run. */
export async function shownStops(run: Run, { start, end }: Desired): Promise<number[]> {
  const cursor = stepOf(run);
  const from = start ? await goTo(run, start) : 0;
  const to = end && (await goTo(run, end));
  await run.seek(cursor);
  const stops = await stopsOf(run);
  const restart = stops.findIndex(({ step }, at) => at > 0 && step < stops[at - 1].step);
  const isShown = (step: number, at: number) => (restart > 0 && at >= restart ? to === undefined : from <= step && step <= (to ?? step));
  return stops.flatMap(({ step }, at) => (isShown(step, at) ? at : []));
}

export async function drawStops(run: Run, request: StopRequest, desired: Desired): Promise<Image[]> {
  const { stop, width = SLIDE_SIZE.width, height = SLIDE_SIZE.height, hasCaptions, fonts, output, format } = request;
  const shown = await shownStops(run, desired);
  await run.speak(desired.run.lang);
  const composed = desired.drawing === "network" ? false : undefined;
  const all: Slides = JSON.parse(await run.draw({ picture: "slides", width, height, composed, has_captions: hasCaptions }));
  const slides = all.slides.filter((_, at) => shown.includes(at));
  if (slides.length === 0) throw new Error(message("noStops"));
  if (stop !== undefined && stop > slides.length) throw new Error(message("noStop", String(slides.length), String(stop)));
  const chosen = { ...all, slides: stop === undefined ? slides : [slides[stop - 1]] };
  const images = (): Promise<typeof import("./images.ts")> => import(new URL("images.mjs", import.meta.url).href);
  if (format === "pdf") return [{ path: output, content: await (await images()).pdfOf(chosen, fonts) }];
  const contents = format === "png" ? await (await images()).pngsOf(chosen, fonts) : chosen.slides.map(({ svg }) => svg);
  const extension = extname(output);
  const stem = output.slice(0, output.length - extension.length);
  return contents.map((content, index) => ({ path: stop === undefined ? numbered(stem, index, contents.length) + extension : output, content }));
}
