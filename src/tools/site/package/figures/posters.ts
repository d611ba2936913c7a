// Draws a figure's posters.

import type { Poster } from "../../../../web/embed/prepared.ts";
import { withFallbackColours } from "../../poster-svg.mjs";
import { reason } from "./input.ts";
import { drawFirstStop } from "./record.ts";
import type { Run } from "./runs.ts";

/** The stage in a docs column, a narrow column and a phone. Each is a little smaller than its kind, because a poster must not shrink. */
const SIZES = [{ width: 680, height: 490 }, { width: 500, height: 440 }, { width: 324, height: 440 }];
const GUIDED_SIZES = [{ width: 680, height: 360 }, { width: 500, height: 360 }, { width: 324, height: 408 }];

export const drawStill = async (run: Run, { width, height }: (typeof SIZES)[number], composed = true) =>
  withFallbackColours(await run.draw({ picture: "poster", width, height, composed }));

/** One for each size. */
export async function drawGuidedPosters(run: Run, hasFaults: boolean) {
  const posters = [];
  for (const size of GUIDED_SIZES) posters.push({ ...size, svg: (await drawFirstStop(run, size, hasFaults)).svg, isAnimated: false });
  return posters;
}

/** The steps that a figure shows. Without an end, its poster is a still. */
export interface Span {
  from: number;
  to?: number;
}

/** One for each size. If an animation is refused, `warn` gets the reason, and a still takes its place. */
export async function drawPosters(run: Run, { from, to }: Span, drawing: string, warn: (text: string) => void) {
  const posters: (Omit<Poster, "path"> & { svg: string })[] = [];
  const composed = drawing !== "network";
  for (const size of SIZES) {
    await run.seek(to ?? from);
    const animation = to !== undefined && composed && (await run.draw({ picture: "animation", ...size, from }).catch((error) => warn(reason(error))));
    await run.seek(from);
    const { svg, height } = animation ? JSON.parse(animation) : { ...size, svg: await drawStill(run, size, composed) };
    posters.push({ svg, width: size.width, height, isAnimated: Boolean(animation) });
  }
  return posters;
}
