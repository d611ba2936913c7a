// Marks the reader's answers to predictions, and offers the missed ones again.

import { progress } from "./progress.js";

type Flags = Record<string, boolean | undefined>;

/** Progress files merge by union, so a correction is a flag of its own. */
const missedNumbers = (flags: Flags = {}) => Object.keys(flags).flatMap((name) => /^missed-(\d+)$/.exec(name)?.[1] ?? []).filter((number) => !flags[`corrected-${number}`]);

const allFlags = () => progress.read() as Record<string, Flags | undefined>;

/** Fills in the page's link to the review, if it has one. */
export function offerReview(): void {
  const offer = document.querySelector<HTMLElement>(".to-review");
  if (!offer) return;
  const count = Object.values(allFlags()).flatMap((flags) => missedNumbers(flags)).length;
  offer.hidden = count === 0;
  offer.querySelector("output")?.replaceChildren(String(count));
}

/** Only the first answer of a visit counts, because readers open the other replies out of curiosity. */
export function markAnswers(prediction: HTMLElement, lesson: string, number: string): void {
  const mark = ({ target }: Event) => {
    if (!(target instanceof HTMLDetailsElement) || !target.open) return;
    prediction.querySelector("[aria-live]")?.replaceChildren(target.querySelector("p")?.textContent ?? "");
    if (document.documentElement.classList.contains("teach")) return;
    const isFirst = !prediction.querySelector(".tried");
    target.classList.add("tried");
    if (!isFirst) return;
    if (target.dataset.right !== "true") progress.add(lesson, { [`missed-${number}`]: true, [`corrected-${number}`]: false });
    else if (missedNumbers(allFlags()[lesson]).includes(number)) progress.add(lesson, { [`corrected-${number}`]: true });
    offerReview();
  };
  prediction.addEventListener("toggle", mark, { capture: true });
}

export function review(main: HTMLElement): void {
  const flags = allFlags();
  for (const section of main.querySelectorAll<HTMLElement>("section[data-lesson]")) {
    const { lesson = "", number = "" } = section.dataset;
    section.hidden = !missedNumbers(flags[lesson]).includes(number);
    markAnswers(section, lesson, number);
  }
  main.querySelector(".none")?.toggleAttribute("hidden", main.querySelector("section:not([hidden])") !== null);
}
