// A script's `histogram`: how many seeds have each outcome. The engine runs every seed now, a few at a time.

import { html } from "./dom.ts";
import { BAD, GOOD } from "./palette.ts";
import type { ControlHandlers } from "./script-controls.ts";
import type { ControlsView } from "./tour-place.ts";

/** Small enough for the first bars to follow a slider at once. */
const BATCH_SEEDS = 8;

const WORDS = {
  runs: ["{0} real runs at this setting", "此设置下的 {0} 次真实运行"],
  counting: ["{0} of {1} real runs so far…", "已完成 {0} 次真实运行，共 {1} 次……"],
  select: ["{0} (select a bar to watch one)", "{0}（点柱形看其中一次）"],
  bar: ["{0}: {1} of {2} runs", "{0}：{1} 次，共 {2} 次运行"],
  failed: [", of which {0} failed", "，其中 {0} 次出错"],
  chart: ["Back to the chart", "返回图表"],
};

// A narrow figure has room for either the chart or the run.
export const CHART_STYLE = `
.chart { display: grid; grid-template-rows: auto minmax(0, 1fr) auto; gap: 0.1rem; box-sizing: border-box; block-size: 11.5rem; padding: 0.3rem 0.9rem; border-block-start: 1px solid var(--lamplight-edge); background: var(--lamplight-paper); font-size: 0.875em; line-height: 1.25; }
.chart p { margin: 0; color: var(--lamplight-muted); }
.chart p:last-child { text-align: center; }
.bars { display: grid; grid-auto-flow: column; grid-auto-columns: minmax(0, 1fr); direction: ltr; }
.bars button { display: flex; flex-direction: column-reverse; justify-content: flex-start; min-inline-size: 0; min-block-size: 0; padding: 0; border: 0; background: none; font-variant-numeric: tabular-nums; }
.bars i { flex: none; inline-size: min(80%, 4rem); block-size: calc((100% - 2.7em) * var(--_share, 0)); border-radius: 4px 4px 0 0; background: var(--lamplight-muted); forced-color-adjust: none; }
.bars .good i { background: ${GOOD}; }
.bars .bad i { background: ${BAD}; }
.bars span { align-self: stretch; border-block-start: 1px solid var(--lamplight-edge); }
.bars button[aria-pressed="true"] { box-shadow: none; }
.bars button:is([aria-pressed="true"], :enabled:hover) i { outline: 3px solid var(--lamplight-accent); }
.to-chart { display: none; }
@container (inline-size < calc(-2px + 30rem)) {
  .stage:has(+ .chart:not(.shows-run)), .chart.shows-run { display: none; }
  .chart { flex: 1 1 auto; block-size: auto; min-block-size: 11.5rem; padding-inline: 0.6rem; border: 0; }
  .chart.shows-run + .to-chart { display: block; margin: 0 0.6rem 0.25rem; min-block-size: 44px; }
}
`;

export class OutcomeChart {
  readonly #stage: HTMLElement;
  readonly #handlers: ControlHandlers;
  readonly #total = html("p", { role: "status" });
  readonly #bars = html("div", { className: "bars", role: "group" });
  readonly #title = html("p");
  readonly #element = html("div", { className: "chart" }, this.#total, this.#bars, this.#title);
  readonly #back = html("button", { type: "button", className: "to-chart", onclick: () => this.#leaveRun() });
  #lang = "en";
  #run = { isPlaying: false, hasEnded: false };
  /** Whether the reader has gone back to the chart. Late news of the same run must not bring that run back. */
  #hasLeftRun = false;
  /** What is being counted. A count ends when this changes. */
  #counted: { key: string } | undefined;

  constructor(stage: HTMLElement, handlers: ControlHandlers) {
    this.#stage = stage;
    this.#handlers = handlers;
    this.#element.setAttribute("part", "chart");
  }

  show({ controls, outcomes, histogram, shown }: ControlsView, isPlaying: boolean, lang: string): void {
    if (!histogram) return this.close();
    const key = JSON.stringify([controls, outcomes, histogram]);
    if (this.#stage.nextSibling !== this.#element) this.#stage.after(this.#element, this.#back);
    if (key !== this.#counted?.key) {
      this.#lang = this.#element.lang = this.#back.lang = lang;
      this.#back.textContent = this.#say("chart");
      this.#title.textContent = this.#say("select", histogram.title);
      this.#bars.ariaLabel = histogram.title;
      if (this.#bars.childElementCount !== outcomes.length) this.#bars.replaceChildren(...outcomes.map(() => html("button", { type: "button" }, html("span"), " ", html("i"), html("b"))));
      this.#showRun(false);
      // The run may be closed meanwhile.
      this.#count((this.#counted = { key }), outcomes, histogram.seeds).catch(() => undefined);
    }
    const hasEnded = shown !== null;
    const isRestarted = (isPlaying && !this.#run.isPlaying) || (this.#run.hasEnded && !hasEnded);
    this.#hasLeftRun &&= !isRestarted;
    this.#run = { isPlaying, hasEnded };
    if ((isPlaying || hasEnded) && !this.#hasLeftRun) this.#showRun(true);
    for (const [at, bar] of [...this.#bars.children].entries()) bar.ariaPressed = String(at === shown);
  }

  close(): void {
    this.#counted = undefined;
    this.#element.remove();
    this.#back.remove();
  }

  #say(key: keyof typeof WORDS, ...gaps: (string | number)[]): string {
    return WORDS[key][Number(this.#lang.startsWith("zh"))].replace(/\{(\d)\}/g, (_, at: string) => String(gaps[Number(at)]));
  }

  #leaveRun(): void {
    this.#hasLeftRun = true;
    this.#showRun(false);
  }

  /** The button that had the focus is hidden afterward. */
  #showRun(isShown: boolean): void {
    const hadFocus = (isShown ? this.#element : this.#back).matches(":focus-within");
    this.#element.classList.toggle("shows-run", isShown);
    if (hadFocus) (isShown ? this.#back : this.#bars.querySelector<HTMLElement>(":enabled"))?.focus({ preventScroll: true });
  }

  async #count(counted: object, outcomes: ControlsView["outcomes"], total: number): Promise<void> {
    const seeds = outcomes.map((): number[] => []);
    this.#element.ariaBusy = "true";
    for (let first = 1; first <= total; first += BATCH_SEEDS) {
      const last = Math.min(total, first + BATCH_SEEDS - 1);
      const found = JSON.parse(await this.#handlers.draw({ picture: "outcomes", seeds: [first, last] })) as (number | null)[];
      if (counted !== this.#counted) return;
      found.forEach((outcome, at) => outcome !== null && seeds[outcome].push(first + at));
      this.#write(outcomes, seeds, last, total);
    }
    this.#element.ariaBusy = "false";
  }

  #write(outcomes: ControlsView["outcomes"], seeds: number[][], runs: number, total: number): void {
    const most = Math.max(1, ...seeds.map(({ length }) => length));
    const failed = runs - seeds.flat().length;
    this.#total.textContent = this.#say(runs < total ? "counting" : "runs", runs, total) + (failed ? this.#say("failed", failed) : "");
    for (const [at, bar] of [...this.#bars.querySelectorAll("button")].entries()) {
      const [name, column, count] = bar.querySelectorAll<HTMLElement>("*");
      const { label, mood } = outcomes[at];
      const own = seeds[at];
      count.textContent = String(own.length);
      name.textContent = label;
      column.style.setProperty("--_share", String(own.length / most));
      Object.assign(bar, { className: mood, disabled: !own.length, ariaLabel: this.#say("bar", label, own.length, runs) });
      bar.onclick = () => {
        // Each press plays another of its runs.
        own.push(...own.splice(0, 1));
        this.#showRun(true);
        this.#handlers.act({ seed: own[own.length - 1] }).catch(() => undefined);
      };
    }
  }
}
