// Shows the reader's progress on the map (`src/tools/site/course/map-page.mjs`), and where to continue.

import { progress } from "./progress.js";
import { offerReview } from "./review.ts";

const all = (selector: string, root: ParentNode = document) => [...root.querySelectorAll<HTMLElement>(selector)];
const write = (root: ParentNode, selector: string, text: string | number) => root.querySelector(selector)?.replaceChildren(String(text));
const isDone = (item: HTMLElement) => item.classList.contains("is-done");

/** Writes how many of the lessons in `source` are read, and returns their share. */
function count(label: ParentNode, source: ParentNode): number {
  const lessons = all("[data-lesson]", source);
  const done = lessons.filter(isDone).length;
  write(label, ".count", done);
  return done / lessons.length;
}

/** The first unread core lesson from the one that was begun last. After the core come its labs, and then the electives. */
function nextItem(core: HTMLElement[], begun: string[]) {
  const latest = begun.map((id) => core.findIndex(({ dataset }) => dataset.lesson === id)).findLast((at) => at >= 0);
  return [...core.slice(latest), ...core, ...all("[data-lesson], [data-lab]")].find((item) => !isDone(item));
}

function offer(next: HTMLElement | undefined, hasBegun: boolean) {
  const [card] = all(".resume");
  const [action] = all(".go", card);
  const link = next?.querySelector("a");
  document.querySelector("[aria-current=step]")?.removeAttribute("aria-current");
  card.hidden = !link;
  if (!link) return;
  link.setAttribute("aria-current", "step");
  card.setAttribute("href", link.href);
  action.textContent = action.dataset[hasBegun ? "resume" : "start"] ?? "";
  write(card, "strong", link.querySelector(".name")?.textContent ?? "");
  write(card, "small", link.querySelector(".about")?.textContent ?? link.title);
  const icon = link.closest(".unit")?.querySelector(".unit-icon");
  if (icon) card.querySelector(".unit-icon")?.replaceWith(icon.cloneNode(true));
}

/** Returns whether there is any. */
export function showProgress(): boolean {
  const lessons = progress.read() as Record<string, Record<string, boolean> | undefined>;
  const labs: string[] = progress.labs();
  for (const item of all("[data-lesson], [data-core], [data-lab]")) {
    const { lesson, core, lab } = item.dataset;
    const flags = lessons[lesson ?? core ?? ""] ?? {};
    item.classList.toggle("is-done", lab ? labs.includes(lab) : Boolean(flags.read));
    item.querySelector(".done")?.toggleAttribute("hidden", !isDone(item));
    item.querySelector(".solved")?.toggleAttribute("hidden", !Object.keys(flags).some((name) => name.startsWith("challenge-")));
  }
  for (const unit of all(".unit")) unit.classList.toggle("is-complete", count(unit, unit) === 1);
  for (const course of all(".outline")) {
    for (const link of all(`.electives [href="#${course.id}"]`)) link.style.setProperty("--share", String(count(link, course)));
  }
  const core = all(".path [data-lesson]");
  const next = nextItem(core, Object.keys(lessons));
  const hasBegun = Object.keys(lessons).length + labs.length > 0;
  const [tally] = all(".tally");
  tally.hidden = !hasBegun;
  write(tally, ".count", core.filter(isDone).length);
  write(tally, ".lab-count", all(".path [data-lab]").filter(isDone).length);
  for (const [at, pip] of all("i", tally).entries()) {
    pip.classList.toggle("is-done", isDone(core[at]));
    pip.classList.toggle("is-next", core[at] === next);
  }
  offer(next, hasBegun);
  offerReview();
  return hasBegun;
}

/** In a single column (`styles/course.css`), only the unit that the address names is open, or else the current one. */
export function foldUnits(): void {
  const narrow = matchMedia("screen and (max-width: 42rem)");
  const fold = () => {
    const units = all(".unit");
    const shown = units.find(({ id }) => location.hash === `#${id}`) ?? units.find((unit) => unit.querySelector("[aria-current]"));
    for (const unit of units) unit.toggleAttribute("open", !narrow.matches || unit === shown);
  };
  narrow.addEventListener("change", fold);
  fold();
}
