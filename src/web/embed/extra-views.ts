// What `views` can add below the stage and the sentence: the diagram, tables, inspectors, a history and a story.
// Most figures have none of them, so this is a chunk of its own.

import { DiagramFilters } from "./diagram-filters.ts";
import type { DisplayList } from "./display-list.ts";
import { html } from "./dom.ts";
import { Drawing, type Handlers } from "./drawing.ts";
import type { HistoryView } from "./history.ts";
import { drawPanels, panelStyles } from "./panels.ts";
import { retryImport } from "./retry-import.js";
import { STORY_STYLE, StoryView } from "./story.ts";
import { styleSheet } from "./style.js";
import { say } from "./words.js";

interface Owner extends Pick<Handlers, "resized" | "action"> {
  cluster(): Parameters<typeof drawPanels>[0];
  seek(step: number): void;
  play(from: number, to: number): void;
}

export class ExtraViews {
  readonly #more: HTMLElement;
  readonly #owner: Owner;
  readonly #diagramBox = html("div", { className: "diagram" });
  readonly #filters: DiagramFilters;
  #views: string[] = [];
  #diagram: Drawing | undefined;
  #story: StoryView | undefined;
  #history: HistoryView | undefined;
  /** Whether the filters have yet to learn of the run and language that are shown. */
  #areFiltersOld = true;
  #isClosed = false;

  constructor(more: HTMLElement, owner: Owner) {
    this.#more = more;
    this.#owner = owner;
    this.#filters = new DiagramFilters(() => owner.cluster().state().place.step, owner.resized);
  }

  /** Creates or removes views. One that stays keeps its elements, so an attribute change does not flicker. */
  configure(views: string[], hasControls: boolean): void {
    this.#views = views;
    this.#adopt(styleSheet(STORY_STYLE), panelStyles());
    this.#configureDiagram(hasControls);
    this.#configureStory(hasControls);
  }

  /** Call this when the run's later steps have changed. */
  invalidateStory(): void {
    this.#story?.invalidate();
  }

  /** Call this when another run is shown. */
  invalidateFilters(): void {
    this.#areFiltersOld = true;
  }

  async drawDiagram(selected: number | undefined): Promise<void> {
    const cluster = this.#owner.cluster();
    if (this.#diagram && this.#areFiltersOld) {
      this.#areFiltersOld = false;
      this.#filters.reset(JSON.parse(await cluster.draw({ picture: "filters" })), cluster.lang);
    }
    const request = { picture: "diagram", filter: this.#filters.filter, selected };
    await this.#diagram?.show(say(cluster.lang, "diagram"), async (view) => JSON.parse(await cluster.draw({ ...request, ...view })) as DisplayList);
  }

  /** Brings the views other than the diagram up to date. */
  async show(selected: number | undefined, pointed: string[]): Promise<void> {
    this.#showPanels(await drawPanels(this.#owner.cluster(), this.#views, selected, pointed));
    await this.#showHistory();
    await this.#story?.show(this.#owner.cluster());
  }

  close(): void {
    this.#isClosed = true;
    this.#diagram?.close();
    this.#story?.close();
    this.#history?.close();
  }

  #adopt(...sheets: CSSStyleSheet[]): void {
    const root = this.#more.getRootNode() as ShadowRoot;
    root.adoptedStyleSheets = [...new Set([...root.adoptedStyleSheets, ...sheets])];
  }

  #configureDiagram(hasControls: boolean): void {
    if (!this.#views.includes("diagram")) {
      this.#diagramBox.remove();
      this.#diagram?.close();
      this.#diagram = undefined;
      return;
    }
    this.#more.append(this.#diagramBox);
    this.#diagram ??= new Drawing(this.#diagramBox, "img", this.#owner);
    this.#areFiltersOld = true;
    if (hasControls) this.#diagramBox.append(this.#filters.element);
    else this.#filters.element.remove();
  }

  #configureStory(hasControls: boolean): void {
    const view = this.#views.find((one) => /^story(:|$)/.test(one));
    if (!view) {
      this.#story?.close();
      this.#story = undefined;
      return;
    }
    this.#story ??= new StoryView(this.#owner.resized);
    if (!this.#story.element.parentNode) this.#more.after(this.#story.element);
    const seek = hasControls && this.#views.length > 1 ? this.#owner.seek : undefined;
    const play = hasControls && this.#views.includes("stage") ? this.#owner.play : undefined;
    this.#story.configure({ view, hasControls, seek, play });
  }

  /** A panel that stays keeps its focus and scroll position. */
  #showPanels(panels: HTMLElement[]): void {
    const titleOf = (panel: Element) => panel.firstChild?.firstChild?.textContent;
    const old = [...this.#more.querySelectorAll(".panel")];
    for (const [at, panel] of panels.entries()) {
      const kept = old.at(at) ?? this.#more.insertBefore(panel, this.#diagramBox.parentNode && this.#diagramBox);
      const isAnother = kept === panel || titleOf(kept) !== titleOf(panel);
      const wasAtEnd = kept.scrollLeft + kept.clientWidth >= kept.scrollWidth - 2;
      if (kept !== panel) kept.replaceChildren(...panel.childNodes);
      if (kept.querySelector(".is-log") && (isAnother || wasAtEnd)) kept.scrollLeft = kept.scrollWidth;
      else if (isAnother) kept.scrollLeft = 0;
    }
    for (const panel of old.slice(panels.length)) panel.remove();
  }

  async #showHistory(): Promise<void> {
    const view = this.#views.find((one) => /^history(:|$)/.test(one));
    if (!view) {
      this.#history?.close();
      this.#history = undefined;
      return;
    }
    if (!this.#history) {
      const { HISTORY_STYLE, HistoryView } = await retryImport(import("./history.ts"));
      if (this.#isClosed) return;
      this.#adopt(styleSheet(HISTORY_STYLE));
      this.#history ??= new HistoryView();
      this.#more.prepend(this.#history.element);
    }
    await this.#history.show(this.#owner.cluster(), view.split(":")[1]);
  }
}
