// Scrolls a lesson's text to its stops, and tells that from the reader's own scrolling.

import type { Stop } from "./stops.ts";

/** How long a smooth scroll may take. */
const SCROLL_MS = 1_200;
/** A page that stalls reports its scrolling late, so a frame counts for at most this long. */
const FRAME_MS_MAX = 100;
const MARGIN = 8;
/** A line that the window's edge has cut is shown again. */
const OVERLAP = 32;

export class TextScroller {
  /** For how much longer scrolling is not the reader's. */
  #heldMs = 0;
  /** Where a smooth scroll is heading, until it ends. */
  #target: number | undefined;

  constructor() {
    addEventListener("scrollend", () => (this.#target = undefined));
  }

  get #isHeld(): boolean {
    return this.#heldMs > 0;
  }

  /** The scrolling that follows is not the reader's. */
  hold(): void {
    if (!this.#isHeld) this.#countDown();
    this.#heldMs = SCROLL_MS;
    this.#target = undefined;
  }

  /** Centers a stop in the window. One that is too high starts at the top. */
  goTo({ first, last }: Pick<Stop, "first" | "last">, isIntroduction: boolean): void {
    const { top } = first.getBoundingClientRect();
    const spare = innerHeight - (last.getBoundingClientRect().bottom - top);
    this.#scroll(isIntroduction ? 0 : scrollY + top - Math.max(MARGIN, spare / 2));
  }

  /** Where the window's top is, or will be once a smooth scroll ends. */
  get #top(): number {
    return (this.#isHeld ? this.#target : undefined) ?? scrollY;
  }

  #heightBelowWindow({ last }: Stop): number {
    return scrollY + last.getBoundingClientRect().bottom - (this.#top + innerHeight);
  }

  /** Whether a stop continues below the window. */
  hasRest(stop: Stop): boolean {
    return this.#heightBelowWindow(stop) > MARGIN;
  }

  /** Turns a page if a stop continues below the window, so that Next skips no text. Returns whether it does. */
  showRest(stop: Stop): boolean {
    if (!this.hasRest(stop)) return false;
    const page = Math.max(OVERLAP, innerHeight - OVERLAP);
    this.#scroll(this.#top + Math.min(this.#heightBelowWindow(stop) + MARGIN, page));
    return true;
  }

  /** Reports, at most once a frame, the height in the window at which a reader who scrolls is reading. */
  follow(moved: (eyeLevel: number) => void): void {
    let frame = 0;
    const report = () => {
      frame = 0;
      if (!this.#isHeld) moved(innerHeight * 0.55);
    };
    addEventListener("scroll", () => (frame ||= requestAnimationFrame(report)), { passive: true });
  }

  #countDown(): void {
    const since = performance.now();
    requestAnimationFrame(() => {
      this.#heldMs -= Math.min(FRAME_MS_MAX, performance.now() - since);
      if (this.#isHeld) this.#countDown();
    });
  }

  #scroll(top: number): void {
    this.hold();
    const isSmooth = !matchMedia("(prefers-reduced-motion: reduce)").matches;
    if (isSmooth) this.#target = top;
    scrollTo({ top, behavior: isSmooth ? "smooth" : "auto" });
  }
}
