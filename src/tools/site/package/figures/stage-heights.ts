// How high a guided figure's stage must be in a docs page.

import type { Still } from "../../../../web/embed/stills.ts";
import type { Size } from "./record.ts";
import type { Run } from "./runs.ts";

/** The recorded widths in layout units, and the default heights of `src/web/embed/style.js`. `lamplight.css` has the same three groups. */
const COLUMNS = {
  wide: { widths: [680, 600], usual: 360 },
  medium: { widths: [500], usual: 360 },
  small: { widths: [400, 340, 324], usual: 408 },
};
const TOUR_HEIGHT = 440;
const HEIGHT_MIN = 220;
const HEIGHT_STEP = 20;
/** The room that the labels of moving messages need. A stop has few of them. */
const LABEL_ROOM = 40;

export type StageHeights = Record<keyof typeof COLUMNS, number>;

const textsOf = ({ svg }: Still) => svg.match(/[^>]*<\/text>/g) ?? [];

/** The height of the highest stop, or a lower one at which every stop still says all that it says at the usual height. It tries none below `least`. */
async function neededHeight(run: Run, width: number, usual: number, least: number, hasFaults: boolean): Promise<number> {
  const draw = async (height: number) => JSON.parse(await run.draw({ picture: "stills", composed: true, has_controls: hasFaults, width, height })) as Still[];
  const highest = (stills: Still[]) => Math.ceil(Math.max(...stills.map(({ height }) => height)));
  const roomy = await draw(usual);
  // The reader's own run and its verdict need the room that the author's stops leave.
  if (hasFaults) return highest(roomy);
  for (let height = Math.max(HEIGHT_MIN, least - LABEL_ROOM); height + LABEL_ROOM < usual; height += HEIGHT_STEP) {
    const low = await draw(height);
    const saysAll = low.every((still, stop) => textsOf(roomy[stop]).every((text) => still.svg.includes(text)));
    if (saysAll && highest(low) <= height) return height + LABEL_ROOM;
  }
  return highest(roomy);
}

export async function stageHeights(run: Run, { hasFaults, isTour }: { hasFaults: boolean; isTour: boolean }): Promise<StageHeights> {
  const heightOf = async ({ widths, usual }: typeof COLUMNS.wide) => {
    let height = 0;
    // The narrowest needs the most, so the others can start from its height.
    for (const width of widths.toReversed()) height = Math.max(height, await neededHeight(run, width, isTour ? TOUR_HEIGHT : usual, height, hasFaults));
    return height;
  };
  return { wide: await heightOf(COLUMNS.wide), medium: await heightOf(COLUMNS.medium), small: await heightOf(COLUMNS.small) };
}

/** Widest first. */
export const sizesOf = (heights: StageHeights): Size[] =>
  Object.entries(COLUMNS).flatMap(([name, { widths }]) => widths.map((width) => ({ width, height: heights[name as keyof StageHeights] })));
