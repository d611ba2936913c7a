// Chooses the moments of an animated SVG that a GIF shows.

import type { Animation } from "./svg.ts";

/** A GIF measures time in these, in ms. */
const TICK_MS = 10;
const FRAME_MS = 70;
/** Bounds the work and the file's size: a longer animation gets a lower frame rate. */
const MOVING_FRAMES_MAX = 600;
/** Browsers show a shorter frame for 100 ms. */
const FRAME_MS_MIN = 20;

export interface Frame {
  /** The moment of the SVG that it shows. */
  timeMs: number;
  durationMs: number;
  isStill: boolean;
}

/** One frame for each still, and evenly spaced ones between them. An animation always ends with a still. */
export function planFrames({ duration_ms, stills_ms }: Animation): Frame[] {
  const movingMs = stills_ms.reduce((rest, { start, end }) => rest - (end - start), duration_ms);
  const frameMs = Math.max(FRAME_MS, Math.ceil(movingMs / MOVING_FRAMES_MAX / TICK_MS) * TICK_MS);
  const frames: Frame[] = [];
  let timeMs = 0;
  for (const { start, end } of stills_ms) {
    for (; timeMs < start; timeMs += frameMs) frames.push({ timeMs, durationMs: frameMs, isStill: false });
    frames.push({ timeMs: (start + end) / 2, durationMs: Math.max(end - timeMs, FRAME_MS_MIN), isStill: true });
    // At the very boundary, rounding could show shapes from both sides.
    timeMs = end + 1;
  }
  return frames;
}
