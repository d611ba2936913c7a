// Keeps the reader's place, answers and challenge in the page's history entry. They survive a reload and Back, and a new visit starts afresh.

import type { Predictions } from "./predictions.ts";

interface Answers {
  /** Whether the prediction was answered or skipped. */
  isClosed: boolean;
  /** The positions of the answers that were chosen. */
  tried: number[];
  /** The position of the answer whose reply is open. */
  shown: number;
}

/** The challenge that the reader is working on. */
interface Attempt {
  number: string;
  student: string;
  /** The values of its settings' fields. */
  fields: string[];
  /** What its run starts from. A redeployed lesson may have another. */
  start: string;
  /** From `save` in `src/web/embed/figure.js`. */
  run: object;
}

export interface Place {
  attempt?: Attempt;
  stop: number;
  /** The lesson steps that the figure has shown. */
  seen: number[];
}

interface Visit extends Place {
  answers: Answers[];
  /** The link to the solved run of each challenge, or an empty text. */
  links: string[];
}

const predictionsIn = (article: HTMLElement) => [...article.querySelectorAll<HTMLElement>(".predict")];
const optionsOf = (prediction: HTMLElement) => [...prediction.querySelectorAll("details")];
const linkFieldsIn = (article: HTMLElement) => [...article.querySelectorAll<HTMLInputElement>(".challenge .hand input")];

function answersOf(prediction: HTMLElement): Answers {
  const options = optionsOf(prediction);
  const tried = options.flatMap((option, at) => (option.matches(".tried") ? at : []));
  return { isClosed: !prediction.matches(".open"), tried, shown: options.findIndex((option) => option.matches(".tried[open]")) };
}

export function saveVisit(article: HTMLElement, place: Place): void {
  const links = linkFieldsIn(article).map((field) => (field.closest(".hand[hidden]") ? "" : field.value));
  const visit: Visit = { ...place, answers: predictionsIn(article).map(answersOf), links };
  if (JSON.stringify(visit) === JSON.stringify(history.state)) return;
  try {
    history.replaceState(visit, "");
  } catch {
    // Safari limits the rate of these calls. The next change saves everything again.
  }
}

/** Puts the answers back, and returns the place. The lesson may have been edited since, so the place may no longer exist. */
export function restoreVisit(article: HTMLElement, questions: Predictions): Place | undefined {
  const visit = history.state as Visit | null;
  if (!visit) return undefined;
  const all = predictionsIn(article);
  for (const [number, prediction] of all.entries()) {
    const answers = visit.answers.at(number);
    for (const [at, option] of optionsOf(prediction).entries()) {
      option.classList.toggle("tried", Boolean(answers?.tried.includes(at)));
      option.open = at === answers?.shown;
    }
  }
  for (const [at, field] of linkFieldsIn(article).entries()) {
    field.value = visit.links.at(at) ?? "";
    field.closest(".hand")?.toggleAttribute("hidden", !field.value);
  }
  questions.close(all.filter((_, at) => visit.answers.at(at)?.isClosed));
  return visit;
}
