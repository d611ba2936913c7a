// The `story` view of a figure: numbered passages, each beside its strip of a sequence diagram.

import type { DisplayList } from "./display-list.ts";
import { html } from "./dom.ts";
import { stillPicture } from "./drawing.ts";
import type { Story, StoryPassage } from "./lamplight.d.ts";
import { fontScale } from "./stage-room.ts";
import { say } from "./words.js";

const WIDTH_DEFAULT = 420;
const WIDTH_MAX = 4_000;

/** The reply of `src/view/wire/story.rs`. */
interface Drawn {
  story: Story;
  layout: { header: DisplayList; key: DisplayList; strips: DisplayList[] };
}

interface Options {
  /** The entry of `views`: `story`, or `story:42` for a step. */
  view: string;
  hasControls: boolean;
  /** Goes to a passage's step. Undefined if no other view would show it. */
  seek?: (step: number) => void;
  /** Plays from one step to another. Undefined without a stage. */
  play?: (from: number, to: number) => void;
}

export const STORY_STYLE = `
figure > .story { position: static; flex: 0 1 auto; block-size: auto; min-block-size: 0; overflow: hidden auto; overflow-wrap: anywhere; scrollbar-gutter: stable; scrollbar-width: thin; border-block-start: 1px solid var(--edge); }
.story:focus-visible { outline: 3px solid var(--focus); outline-offset: -3px; }
.story :is(p, ol) { margin: 0; padding: 0; list-style: none; }
.story-head, .story-foot { display: grid; gap: 0.3em; justify-items: start; padding: 0.6em 0.9em; }
.story-head strong { font-size: 1.13em; line-height: 1.25; }
.story small { color: var(--muted); font-size: 0.87em; }
.story svg { display: block; max-inline-size: 100%; block-size: auto; overflow: visible; }
.story-lanes, .passage { display: grid; grid-template-columns: 38% minmax(0, 1fr); border-block-end: 1px solid var(--hairline); }
.story-lanes { position: sticky; inset-block-start: 0; background: var(--paper); }
.story-ruler, .strip { grid-column: -2; overflow: clip; }
.strip svg { inline-size: 100%; }
.passage-text { display: flex; align-items: center; gap: 0.6em; padding: 0.5em 0.6em 0.5em 0.9em; font-size: 0.93em; line-height: 1.35; }
.passage .number { display: grid; flex: none; place-items: center; box-sizing: border-box; min-inline-size: 2em; min-block-size: 2em; padding: 0; border: 1px solid var(--ink); border-radius: 1em; background: none; font-weight: 600; }
.passage:is(.is-rule, .is-failure) { background: var(--bad-soft); }
.passage:is(.is-rule, .is-failure) .number { border-color: var(--bad); background: var(--bad); color: var(--on-bad); }
.passage.is-subject { background: var(--marker); }
@container (inline-size < 620px) { .story-lanes, .passage { grid-template-columns: minmax(0, 1fr); } }
@media print { :is(.story-head, .story-foot) button { display: none; } }
`;

function picture(className: string, list: DisplayList | undefined): HTMLElement {
  if (!list?.height) return html("div", { className });
  return html("div", { className, ...(list.label ? { role: "img", ariaLabel: list.label } : {}) }, stillPicture(list));
}

export class StoryView {
  readonly element = html("div", { className: "story palette", role: "group", tabIndex: 0 });
  readonly #lead = html("div");
  readonly #watch = html("button", { type: "button" });
  readonly #head = html("div", { className: "story-head" }, this.#lead);
  /** It has the diagram's width and no height, so drawing the diagram does not resize it. */
  readonly #ruler = html("div", { className: "story-ruler" });
  readonly #header = html("div", { className: "strip" });
  readonly #passages = html("ol");
  readonly #notes = html("div");
  readonly #showAll = html("button", { type: "button" });
  readonly #foot = html("div", { className: "story-foot" }, this.#notes);
  readonly #observer: ResizeObserver;
  #options: Options = { view: "story", hasControls: false };
  #showsAll = false;
  /** The width that is drawn. Undefined if the story has to be told again. */
  #drawnFor: number | undefined;

  /** `redraw` is called when the view needs another call of `show`. */
  constructor(redraw: () => void) {
    this.element.setAttribute("part", "story");
    this.element.append(this.#head, html("div", { className: "story-lanes" }, this.#ruler, this.#header), this.#passages, this.#foot);
    this.#showAll.onclick = () => {
      this.#showsAll = !this.#showsAll;
      this.invalidate();
      redraw();
    };
    this.#observer = new ResizeObserver(() => {
      if (this.#drawnFor !== this.#width) redraw();
    });
    this.#observer.observe(this.#ruler);
  }

  configure(options: Options): void {
    this.#options = options;
    this.invalidate();
  }

  /** The run has changed. */
  invalidate(): void {
    this.#drawnFor = undefined;
  }

  /** Does nothing if the story is up to date, because telling it replays the run. */
  async show(cluster: { lang: string; draw(request: object): Promise<string> }): Promise<void> {
    const [width, { lang }] = [this.#width, cluster];
    if (width === this.#drawnFor) return;
    this.#drawnFor = width;
    const step = Number(this.#options.view.split(":")[1]) || undefined;
    const drawn: Drawn | null = JSON.parse(await cluster.draw({ picture: "story", width, step, shows_all: this.#showsAll }));
    Object.assign(this.element, { lang, ariaLabel: say(lang, "story") });
    this.#write(drawn, say(lang, step ? "no_such_step" : "no_failure", step), lang);
  }

  close(): void {
    this.#observer.disconnect();
    this.element.remove();
  }

  get #width(): number {
    return Math.min(WIDTH_MAX, Math.floor(this.#ruler.offsetWidth / fontScale(this.#ruler))) || WIDTH_DEFAULT;
  }

  #write(drawn: Drawn | null, otherwise: string, lang: string): void {
    const [story, layout] = [drawn?.story, drawn?.layout];
    const small = (text?: string) => (text ? [html("p", {}, html("small", {}, text))] : []);
    const cause = story?.cause ? [html("p", {}, story.cause)] : [];
    this.#lead.replaceChildren(html("strong", {}, story?.headline ?? otherwise), ...cause, ...small(story?.summary));
    this.#header.replaceChildren(picture("", layout?.header));
    this.#passages.replaceChildren(...(story?.passages ?? []).map((passage, index) => this.#passage(passage, index + 1, layout?.strips[index], lang)));
    this.#notes.replaceChildren(picture("", layout?.key), ...small(story?.footer), ...small(story?.restored?.outcome));
    Object.assign(this.#showAll, { textContent: say(lang, "show_all"), ariaPressed: String(this.#showsAll) });
    // A button that stays keeps the focus.
    if (!this.#options.hasControls || !story) this.#showAll.remove();
    else if (!this.#showAll.parentNode) this.#foot.append(this.#showAll);
    const { play } = this.#options;
    if (!play || !story) return this.#watch.remove();
    Object.assign(this.#watch, { textContent: say(lang, "watch_run"), onclick: () => play(story.start_step ?? 0, story.step) });
    if (!this.#watch.parentNode) this.#head.append(this.#watch);
  }

  #passage({ kind, label, text, step }: StoryPassage, number: number, strip: DisplayList | undefined, lang: string): HTMLElement {
    const { seek } = this.#options;
    const title = say(lang, "go_to_step", step);
    const badge = seek
      ? html("button", { type: "button", className: "number", title, ariaLabel: `${number}: ${title}`, onclick: () => seek(step) }, String(number))
      : html("span", { className: "number" }, String(number));
    const words = html("p", {}, ...(label ? [html("strong", {}, label), " "] : []), text);
    return html("li", { className: `passage is-${kind}` }, html("div", { className: "passage-text" }, badge, words), picture("strip", strip));
  }
}
