// What `npx lamplight figures` has prepared for a site. It is keyed by content, so an edited figure never gets an outdated poster.

import type { Desired } from "./desired.ts";

export interface Poster {
  path: string;
  width: number;
  height: number;
  isAnimated: boolean;
}

/** A recording, and the size of its stage in layout units. */
export interface RecordingFile {
  path: string;
  width: number;
  height: number;
}

export interface Prepared {
  /** By `recordingKey`, widest first. */
  recordings: Map<string, RecordingFile[]>;
  /** By `posterKey`, widest first. */
  posters: Map<string, Poster[]>;
  /** The attributes in each fence's info string, by `textKey`. */
  fences: Map<string, [string, string][]>;
  /** The path of a copy of each `src`, by its `textKey`. */
  sources: Map<string, string>;
}

/** A hash that ignores how a site generator changes white space. `crypto.subtle` would need HTTPS. */
export function textKey(text: string): string {
  let hash = 0;
  for (const byte of new TextEncoder().encode(text.trim().replace(/\s+/g, " "))) hash = (hash * 257 + byte) % (2 ** 44 - 17);
  return hash.toString(36);
}

export const posterKey = ({ run, start, end, drawing }: Desired) =>
  textKey(JSON.stringify([{ ...run, file: textKey(run.file ?? ""), lang: /^zh/i.test(run.lang) }, start, end, drawing]));

export const recordingKey = (desired: Desired) => textKey(JSON.stringify([posterKey(desired), desired.controls, desired.views, desired.point, desired.challenge, !desired.site]));
