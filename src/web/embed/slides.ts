// A figure's stops as images for other tools. `Slides` in src/view/wire/picture.rs is the other end.

import type { DisplayList } from "./display-list.ts";

export interface Slide {
  svg: string;
  list: DisplayList;
}

export interface Slides {
  slides: Slide[];
  /** The color of each name in the palette. */
  colors: Record<string, string>;
}

/** The stage of a docs column. The picture grows if it needs more height. */
export const SLIDE_SIZE = { width: 720, height: 360 };
/** A PNG has this many pixels for each unit, which is sharp on a projector and in print. */
export const PNG_SCALE = 3;

/** `story-2`, or `story-02` among ten or more, so that the files sort in order. */
export const numbered = (stem: string, index: number, count: number) => `${stem}-${String(index + 1).padStart(String(count).length, "0")}`;
