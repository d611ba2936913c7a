// Chooses what the figure shows: all panels of a step side by side, or on a narrow screen one at a time, with tabs.

import { html } from "../embed/dom.ts";

/** The `data-views` of a step or a challenge. */
type Views = { view: string; title: string }[];

type Caption = "needed" | "optional" | "off";

/** A narrower window has no room for a panel beside the picture (`styles/lesson.css`). */
const TABS_QUERY = "(max-width: 75rem)";

/** In a lower window, the reader's controls leave too little room for the picture's nodes. */
const LOW_QUERY = "(max-height: 30rem)";

export interface ViewChooser {
  /** Shows a step's views. A phone has no room for an optional caption beside the lesson's own text. */
  show(json: string, caption: Caption): void;
  /** Adds the narration until the next `show`, because the lesson's text does not describe what the reader does. */
  narrate(): void;
}

export function views(figure: HTMLElement, tabs: HTMLElement, isNarrow: MediaQueryList, isPaged: MediaQueryList): ViewChooser {
  const needsTabs = matchMedia(TABS_QUERY);
  const isLow = matchMedia(LOW_QUERY);
  let all: Views = [];
  let chosen = 0;
  let caption: Caption = "optional";
  let isReadersRun = false;

  function write() {
    const hasTabs = needsTabs.matches && all.length > 1;
    const shown = (hasTabs ? all.slice(chosen, chosen + 1) : all).map(({ view }) => view);
    const hasCaption = caption === "needed" || (caption === "optional" && !isPaged.matches);
    const hasSentence = isReadersRun || (hasCaption && (shown.includes("stage") || !isNarrow.matches));
    figure.setAttribute("views", [...shown, ...(hasSentence ? ["sentence"] : [])].join(" "));
    figure.setAttribute("drawing", isReadersRun && isLow.matches ? "auto" : "picture");
    figure.classList.toggle("has-panels", shown.includes("stage") && shown.length > 1);
    tabs.hidden = !hasTabs;
    for (const [at, tab] of [...tabs.children].entries()) tab.ariaPressed = String(at === chosen);
  }

  for (const query of [isNarrow, isPaged, needsTabs, isLow]) query.addEventListener("change", write);
  const choose = (at: number) => () => {
    chosen = at;
    write();
  };
  return {
    show(json, wanted) {
      [all, chosen, caption, isReadersRun] = [JSON.parse(json), 0, wanted, false];
      tabs.replaceChildren(...all.map(({ title }, at) => html("button", { type: "button", onclick: choose(at) }, title)));
      write();
    },
    narrate() {
      isReadersRun = true;
      write();
    },
  };
}
