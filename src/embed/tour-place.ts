// The reader's place among a script's stops, as the engine reports it. `src/wire/playback.rs` is the other end.

import type { Address } from "./lamplight.d.ts";

/** The length of a tour's track. */
export const TRACK_END = 1_000;

export type TourAction =
  | "follow"
  | "tick"
  | "next"
  | "previous"
  | "play"
  | { open: { end: number | undefined } }
  | { stop: number }
  | { seek: number }
  | { what_if: { cell: number; plays: boolean } }
  | { scripted: object };

export interface TourPlace {
  view: TourView;
  reach: "paused" | "next_stop" | "end";
  is_done: boolean;
  is_changed: boolean;
  last_step: number;
  captions: string[] | null;
}

/** `TourView` in src/draw/kit/tour.rs. */
export interface TourView {
  stop: number;
  stops: number;
  is_ahead: boolean;
  caption: { text: string; is_strong: boolean; is_code: boolean }[];
  highlighted: Address[];
  chapters: [title: string, position: number][];
  position: number;
  /** In a figure, only the strip's marker opens one. */
  fork: object | null;
  strip: StripView | null;
}

export interface StripView {
  question: string;
  assumptions: string[];
  actions: string[];
  cells: unknown[];
  marker: number | null;
  is_relevant: boolean;
}
