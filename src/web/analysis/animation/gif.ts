// Converts an animated SVG to a GIF. It is a bundle of its own, so that the encoder loads on demand.

import { GIFEncoder, type Palette, nearestColorIndex, quantize } from "gifenc";
import { type Frame, planFrames } from "./frames.ts";
import { openRasterizer } from "./rasterizer.ts";
import type { Animation } from "./svg.ts";

/** Index 0 is not among them: it is transparent. */
const COLORS_MAX = 255;
/** How many moving frames contribute to the palette, in addition to the stills. */
const MOVING_SAMPLES = 16;
/** Every so many pixels of those frames are sampled. A prime rarely divides the width, which would skip whole columns. */
const SAMPLE_STRIDE = 13;
/** The disposal method that leaves a frame in place under the next one. */
const KEEP = 1;

/** Returns a function that maps each frame to palette indices, with 0 for a pixel that has not changed since the previous frame. */
function differ(palette: Palette, pixelCount: number) {
  // gifenc's `applyPalette` rounds a color differently from frame to frame, which would flicker.
  const indexOfColor = new Uint8Array(1 << 24);
  const shown = new Uint8Array(pixelCount);
  return (pixels: Uint32Array) => {
    const changes = new Uint8Array(pixelCount);
    for (let at = 0; at < pixelCount; at += 1) {
      const color = pixels[at] & 0xffffff;
      const index = (indexOfColor[color] ||= 1 + nearestColorIndex(palette, [color & 0xff, (color >> 8) & 0xff, color >> 16]));
      if (index !== shown[at]) changes[at] = shown[at] = index;
    }
    return changes;
  };
}

async function choosePalette(frames: Frame[], pixelCount: number, render: (frame: Frame) => Promise<Uint32Array>) {
  const perFrame = Math.floor(pixelCount / SAMPLE_STRIDE);
  const samples = new Uint32Array(perFrame * frames.length);
  for (const [index, frame] of frames.entries()) {
    const pixels = await render(frame);
    for (let at = 0; at < perFrame; at += 1) samples[index * perFrame + at] = pixels[at * SAMPLE_STRIDE];
  }
  return quantize(new Uint8Array(samples.buffer), COLORS_MAX);
}

/** `report` is called after each rendered frame, and may throw to cancel. */
export async function encodeGif(animation: Animation, isDark: boolean, report: (done: number, total: number) => void) {
  const { width, height } = animation;
  const frames = planFrames(animation);
  const sampled = frames.filter(({ isStill }, index) => isStill || index % Math.ceil(frames.length / MOVING_SAMPLES) === 0);
  const rasterizer = openRasterizer(animation, isDark);
  let done = 0;
  const render = async ({ timeMs }: Frame) => {
    const pixels = await rasterizer.render(timeMs);
    report((done += 1), sampled.length + frames.length);
    return pixels;
  };
  try {
    const palette = await choosePalette(sampled, width * height, render);
    const changesOf = differ(palette, width * height);
    const gif = GIFEncoder();
    for (const [index, frame] of frames.entries()) {
      const options = { palette: index ? undefined : [[0, 0, 0], ...palette], delay: frame.durationMs, transparent: index > 0, dispose: KEEP };
      gif.writeFrame(changesOf(await render(frame)), width, height, options);
    }
    gif.finish();
    return new Blob([gif.bytesView()]);
  } finally {
    rasterizer.close();
  }
}
