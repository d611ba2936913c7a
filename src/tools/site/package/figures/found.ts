/** A figure in an author's file. Lines count from 1. */
export interface Found {
  line: number;
  attributes: [string, string][];
  isFence?: boolean;
  /** Its script or scenario file, and the line on which that text starts. */
  inline?: { text: string; line: number };
  program?: string;
  /** Whether it has an image of its own to show while loading. */
  hasImage?: boolean;
  /** Whether a framework or a template computes a part of it. */
  isDynamic?: boolean;
  /** A mistake in its markup. */
  error?: string;
}

/** The figures of an excerpt that has so many lines above it. */
export const shifted = (figures: Found[], lines: number): Found[] =>
  figures.map((found) => ({ ...found, line: found.line + lines, inline: found.inline && { ...found.inline, line: found.inline.line + lines } }));
