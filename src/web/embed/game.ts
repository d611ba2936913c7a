// A game's decision: the reader chooses what their node does, and then sees every run that the node could have been in.

import { html } from "./dom.ts";
import type { LamplightCluster } from "./element.ts";
import { BAD, GOOD } from "./palette.ts";
import { spansOf } from "./spans.ts";
import { styleSheet } from "./style.js";
import type { DecisionView, GameRun } from "./tour-place.ts";

/** How long the runs stand still once the fog has lifted, so that the reader can find their node. */
const LOOK_MS = 1_800;

const EVENTS = ["ready", "step", "stop", "play", "pause", "mark", "violation"];

const WORDS = {
  chosen: ["You chose: {0}. ", "你的选择：{0}。"],
  run: ["Run {0}: {1}", "运行 {0}：{1}"],
  only: ["This is what you could not see.", "这是你刚才看不到的情况。"],
  again: ["Choose again", "重新选择"],
  replay: ["Replay", "重放"],
  playing: ["Playing…", "播放中…"],
};

// A narrow figure has room for one run, and its titles become a switch.
const STYLE = `
.is-game > :is([part="faults"], .more), .is-game > .stage > slot, .is-game.has-one-stop > [part="bar"], .is-decided > :is(.stage, .sentence, [part="bar"]) { display: none; }
.is-game.has-one-stop > .sentence.guided { min-block-size: 0; padding-block-end: 0; }
.game { display: flex; flex-wrap: wrap; gap: 0.5rem; align-items: center; padding: 0.2rem 0.9rem 0.7rem; }
.game > p { flex-basis: 100%; margin: 0; font-size: 1.07em; }
.game button { min-block-size: 44px; padding-inline: 1.2rem; line-height: 1.2; }
.game .choice { border-color: var(--lamplight-muted); font-weight: 600; }
@media (hover: hover) { .game .choice:hover { border-color: var(--lamplight-accent); box-shadow: inset 0 0 0 1px var(--lamplight-accent); } }
.game.is-early { visibility: hidden; }
.is-decided > .game { padding-block-start: 0.5rem; border-block-start: 1px solid var(--lamplight-edge); }
.runs-shown { display: none; flex: 1 1 auto; grid-template-rows: auto max-content minmax(0, 1fr); grid-auto-flow: column; grid-auto-columns: minmax(0, 1fr); gap: 0 0.7rem; min-block-size: 0; padding: 0 0.7rem 0.5rem; }
.is-decided > .runs-shown { display: grid; }
.runs-shown > p { grid-area: 1 / 1 / 2 / span var(--_runs); margin: 0.4rem 0.2rem 0.3rem; font-size: 1.13em; font-weight: 700; outline: none; }
.runs-shown > :is(.title, .switch) { grid-row: 2; font-weight: 600; }
.runs-shown > .title { padding: 0 0.2rem 0.2rem; }
.runs-shown > .switch { display: none; min-block-size: 44px; margin-block-end: 0.3rem; padding: 0.15rem 0.3rem; font-size: 0.87em; line-height: 1.15; }
.runs-shown > .switch[aria-pressed="true"] { border-color: var(--lamplight-ink); box-shadow: inset 0 0 0 1px var(--lamplight-ink); }
.switch.is-good::before { content: "✓ "; color: ${GOOD}; }
.switch.is-bad::before { content: "✕ "; color: ${BAD}; }
.runs-shown > lamplight-cluster { grid-row: 3; min-block-size: 0; max-inline-size: none; margin: 0; }
.runs-shown > .good::part(figure) { border-color: ${GOOD}; }
.runs-shown > .bad::part(figure) { border-color: ${BAD}; outline: 1px solid ${BAD}; }
@container (inline-size < calc(-2px + 42rem)) {
  .game { padding-inline: 0.6rem; }
  .game > p, .runs-shown > p { font-size: 1em; line-height: 1.3; }
  .game button { flex: 1 1 auto; padding-inline: 0.6rem; }
  .game .choice { flex-basis: 0; }
  .runs-shown { column-gap: 0.3rem; padding-inline: 0.3rem; }
  .runs-shown > .title, .runs-shown > lamplight-cluster:not([data-shown]) { display: none; }
  .runs-shown > .switch { display: block; }
  .runs-shown > lamplight-cluster { grid-column: 1 / span var(--_runs); block-size: 25.5rem; }
  .runs-shown > ::part(sentence) { min-block-size: 0; font-size: 0.93em; line-height: 1.3; }
  .is-game > .sentence.guided { padding-inline: 0.6rem; font-size: 1em; line-height: 1.3; }
  .is-game:not(.is-decided) > .game { position: sticky; inset-block-end: 0; gap: 0.3rem 0.5rem; padding-block-end: 0.3rem; background: var(--lamplight-paper); }
}
@media print { .game button { display: none; } }
`;

const hasEnded = ({ stop }: LamplightCluster) => stop !== undefined && stop.index === stop.count - 1;

export class Game {
  readonly #figure: HTMLElement;
  readonly #host: HTMLElement;
  readonly #draw: (request: object) => Promise<string>;
  readonly #runs = html("div", { className: "runs-shown" });
  readonly #panel = html("div", { className: "game" });
  /** The decision and the language that are shown. */
  #built = "";
  #lang = "en";
  /** Counts what ends the playback of the runs. */
  #turn = 0;

  constructor(stage: HTMLElement, draw: (request: object) => Promise<string>) {
    const [root, sheet] = [stage.getRootNode() as ShadowRoot, styleSheet(STYLE)];
    this.#figure = stage.parentElement as HTMLElement;
    this.#host = root.host as HTMLElement;
    this.#draw = draw;
    this.#panel.setAttribute("part", "decision");
    if (!root.adoptedStyleSheets.includes(sheet)) root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
  }

  /** The choices wait until the reader is at the last of `stops`. */
  show(decision: DecisionView, stop: number, stops: number, lang: string): void {
    const built = JSON.stringify([decision, lang]);
    this.#figure.classList.add("is-game");
    this.#figure.classList.toggle("has-one-stop", stops === 1);
    this.#panel.classList.toggle("is-early", stop + 1 < stops);
    if (built === this.#built) return;
    this.#built = built;
    this.#lang = this.#panel.lang = this.#runs.lang = lang;
    this.#figure.querySelector(".sentence")?.after(this.#runs, this.#panel);
    this.#offer(decision);
  }

  close(): void {
    this.#turn += 1;
    this.#built = "";
    this.#figure.classList.remove("is-game", "is-decided");
    this.#runs.remove();
    this.#panel.remove();
  }

  #say(key: keyof typeof WORDS, ...gaps: (string | number)[]): string {
    return WORDS[key][Number(this.#lang.startsWith("zh"))].replace(/\{(\d)\}/g, (_, at: string) => String(gaps[Number(at)]));
  }

  #offer(decision: DecisionView): HTMLButtonElement[] {
    const buttons = decision.choices.map(({ label }, choice) => html("button", { type: "button", className: "choice", onclick: () => void this.#choose(decision, choice) }, label));
    this.#turn += 1;
    this.#figure.classList.remove("is-decided");
    this.#runs.replaceChildren();
    this.#panel.replaceChildren(html("p", {}, html("strong", {}, decision.question)), ...buttons);
    return buttons;
  }

  async #choose(decision: DecisionView, choice: number): Promise<void> {
    const turn = (this.#turn += 1);
    let runs: GameRun[];
    try {
      runs = JSON.parse(await this.#draw({ picture: "game_runs", choice })) as GameRun[];
    } catch (error) {
      return this.#panel.firstChild?.replaceWith(html("p", { role: "alert" }, (error as Error).message));
    }
    if (turn !== this.#turn) return;
    const figures = runs.map((run) => this.#figureOf(run));
    const replay = () => void this.#play(figures).catch(() => undefined);
    const names = decision.runs.map((label, at) => this.#say("run", at + 1, label));
    const switches = names.map((name, at) => html("button", { type: "button", className: `switch is-${runs[at].mood ?? "neutral"}` }, name));
    const select = (shown: number) =>
      figures.forEach((figure, at) => {
        figure.toggleAttribute("data-shown", at === shown);
        switches.at(at)?.setAttribute("aria-pressed", String(at === shown));
      });
    switches.forEach((button, at) => {
      button.onclick = () => {
        select(at);
        replay();
      };
    });
    const harmful = runs.findIndex(({ mood }) => mood === "bad");
    select(harmful < 0 ? runs.length - 1 : harmful);
    const heading = html("p", { tabIndex: -1 }, decision.likeness ?? this.#say("only"));
    this.#runs.style.setProperty("--_runs", String(runs.length));
    this.#runs.replaceChildren(heading, ...figures.flatMap((figure, at) => (names[at] ? [html("span", { className: "title" }, names[at]), switches[at], figure] : [figure])));

    const { label, explanation } = decision.choices[choice];
    const again = html("button", { type: "button", className: "again", onclick: () => this.#offer(decision)[choice].focus() }, this.#say("again"));
    const text = html("p", {}, this.#say("chosen", label), ...spansOf(explanation));
    const replayButton = html("button", { type: "button", className: "replay", onclick: replay }, this.#say("playing"));
    // One run may end long before the other, and a hidden one does not play.
    const isOver = () => figures.every((figure) => hasEnded(figure) || !figure.offsetWidth);
    for (const figure of figures) figure.addEventListener("stop", () => (replayButton.textContent = this.#say(isOver() ? "replay" : "playing")));
    // The page may add what comes next.
    this.#panel.replaceChildren(text, again, replayButton, html("slot", { name: "onward" }));
    this.#figure.classList.add("is-decided");
    heading.focus({ preventScroll: true });
    this.#figure.scrollIntoView({ block: "nearest" });
    replay();
  }

  #figureOf({ script, mood }: GameRun): LamplightCluster {
    const figure = document.createElement("lamplight-cluster") as unknown as LamplightCluster;
    const inherited = ["engine", "seed", "nodes", "settings", "speed", "theme"].flatMap((name) => (this.#host.hasAttribute(name) ? [[name, this.#host.getAttribute(name) ?? ""]] : []));
    for (const [name, value] of [...inherited, ["controls", "none"], ["drawing", "picture"], ["loading", "eager"], ["lang", this.#lang]]) figure.setAttribute(name, value);
    figure.scenarioFile = script;
    figure.addEventListener("stop", () => (figure.className = hasEnded(figure) ? (mood ?? "") : ""));
    // These events are about a run that the page has not asked for.
    for (const type of EVENTS) figure.addEventListener(type, (event) => event.stopPropagation());
    return figure;
  }

  /** The runs start together. */
  async #play(figures: LamplightCluster[]): Promise<void> {
    const turn = (this.#turn += 1);
    await Promise.all(figures.map(async (figure) => (await figure.ready()).showStop(0)));
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
    if (turn !== this.#turn) return;
    const play = async (figure: LamplightCluster) => {
      await figure.next();
      if (turn === this.#turn && !hasEnded(figure)) await figure.play();
    };
    await Promise.all(figures.map(play));
  }
}
