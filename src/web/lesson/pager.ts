// A lesson on a phone: one stop at a time, below its picture. `styles/lesson-pages.css` has the layout.

import type { Stop } from "./stops.ts";

/** What a picture without chosen parts gets, in pixels. A lower stage would leave out parts that the text may cite. */
const WHOLE_PICTURE = 365;
/** A picture gets at most this much more than it needs. */
const SLACK = 60;
/** A prediction leaves the picture at least this much. */
const PICTURE_MIN = 220;
/** A line that the edge has cut is shown again. */
const OVERLAP = 32;
const MARGIN = 8;

export class Pager {
  readonly #article: HTMLElement;
  readonly #aside: HTMLElement;
  readonly #main: HTMLElement;
  readonly #stops: Stop[];
  #stop: Stop;
  /** One for all steps of a run, so that no node moves between them. */
  readonly #pictureHeights = new Map<string, number>();

  constructor(article: HTMLElement, aside: HTMLElement, stops: Stop[], isPaged: MediaQueryList) {
    [this.#article, this.#aside, this.#main, this.#stops] = [article, aside, article.parentElement as HTMLElement, stops];
    this.#stop = stops[0];
    addEventListener("resize", () => {
      this.#pictureHeights.clear();
      if (isPaged.matches) this.#fit();
      else this.#leave();
    });
    // The reply to a prediction takes the place of the other answers.
    article.addEventListener("toggle", ({ target }) => isPaged.matches && (target as Element).scrollIntoView({ block: "nearest" }), { capture: true });
  }

  goTo(stop: Stop): void {
    this.#stop = stop;
    this.#fit();
    this.#article.scrollTop = 0;
  }

  /** Whether the stop continues below its pane. A challenge's hints can wait until it has started. */
  hasRest({ kind, last }: Stop): boolean {
    const end = last.querySelector(kind === "challenge" ? ".goals" : ":scope > ul > li:has(> [open])") ?? last;
    return end.getBoundingClientRect().bottom > this.#article.getBoundingClientRect().bottom + MARGIN;
  }

  /** Scrolls on if a stop continues below its pane, so that Next skips no text. Returns whether it does. */
  showRest(stop: Stop): boolean {
    if (!this.hasRest(stop)) return false;
    this.#article.scrollTop += Math.max(OVERLAP, this.#article.clientHeight - OVERLAP);
    return true;
  }

  #mark(stop: Stop): void {
    const elements = [...this.#article.children];
    // The links to other pages follow the last stop.
    const last = stop === this.#stops.at(-1) ? elements.length : elements.indexOf(stop.last);
    elements.forEach((element, at) => element.classList.toggle("off-page", at < elements.indexOf(stop.first) || at > last));
  }

  /** The height that the figure may have beside the whole text of a stop. */
  #roomBeside(stop: Stop): number {
    const withheld = [...this.#article.querySelectorAll(".withheld")];
    this.#mark(stop);
    this.#main.dataset.page = "measured";
    for (const element of withheld) element.classList.remove("withheld");
    const room = this.#aside.offsetHeight;
    for (const element of withheld) element.classList.add("withheld");
    return room;
  }

  #pictureHeight(place: HTMLElement | null): number {
    const runOf = (element: HTMLElement | null) => [element?.dataset.scenario, element?.dataset.settings].join(" ");
    const known = this.#pictureHeights.get(runOf(place));
    if (known) return known;
    const steps = this.#stops.filter(({ kind, last }) => kind === "place" && runOf(last) === runOf(place));
    const least = Math.max(PICTURE_MIN, ...steps.map(({ last }) => Number(last.dataset.height ?? WHOLE_PICTURE)));
    const height = Math.max(least, Math.min(least + SLACK, ...steps.map((step) => this.#roomBeside(step))));
    this.#pictureHeights.set(runOf(place), height);
    return height;
  }

  #fit(): void {
    const stop = this.#stop;
    const place = this.#article.querySelectorAll<HTMLElement>(".place").item(stop.place) as HTMLElement | null;
    this.#main.querySelector(".page-top")?.removeAttribute("hidden");
    const height = this.#pictureHeight(place);
    const room = Math.max(PICTURE_MIN, this.#roomBeside(stop));
    const hasControls = (stop.kind === "place" || stop.kind === "predict") && place?.dataset.try !== undefined;
    this.#main.dataset.page = hasControls ? "try" : stop === this.#stops[0] && stop.kind === "text" ? "title" : stop.kind;
    this.#main.style.setProperty("--picture", `${String(height)}px`);
    this.#main.style.setProperty("--room", `${String(room)}px`);
    this.#crop(stop.kind === "predict" && room < Number(place?.dataset.height ?? WHOLE_PICTURE));
    // The keyboard must be able to scroll it, and a screen reader should read each new page.
    Object.assign(this.#article, { tabIndex: 0, ariaLive: "polite" });
  }

  #leave(): void {
    this.#crop(false);
    for (const name of ["tabindex", "aria-live"]) this.#article.removeAttribute(name);
  }

  /** A picture that a prediction leaves too little room gives up its headline first. */
  #crop(isCropped: boolean): void {
    for (const figure of this.#aside.querySelectorAll("lamplight-cluster")) Object.assign(figure, { [Symbol.for("lamplight.cropped")]: isCropped });
  }
}
