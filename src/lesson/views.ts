// Chooses what the figure shows: all panels of a step side by side, or on a narrow screen one at a time, with tabs.

import { html } from "../embed/dom.ts";

/** The `data-views` of a step or a challenge. */
type Views = { view: string; title: string }[];

/** A narrower window has no room for a panel beside the picture (`styles/lesson.css`). */
const TABS_QUERY = "(max-width: 75rem)";

/** Returns the function that shows a step's views. `hasCaption` says whether the narration of the current step goes with the stage. */
export function views(figure: HTMLElement, tabs: HTMLElement, isNarrow: MediaQueryList): (json: string, hasCaption: boolean) => void {
  const needsTabs = matchMedia(TABS_QUERY);
  let all: Views = [];
  let chosen = 0;
  let caption = true;

  function write() {
    const hasTabs = needsTabs.matches && all.length > 1;
    const shown = (hasTabs ? all.slice(chosen, chosen + 1) : all).map(({ view }) => view);
    figure.setAttribute("views", [...shown, ...(caption && (shown.includes("stage") || !isNarrow.matches) ? ["sentence"] : [])].join(" "));
    figure.classList.toggle("has-panels", shown.includes("stage") && shown.length > 1);
    tabs.hidden = !hasTabs;
    for (const [at, tab] of [...tabs.children].entries()) tab.ariaPressed = String(at === chosen);
  }

  for (const query of [isNarrow, needsTabs]) query.addEventListener("change", write);
  return (json, hasCaption) => {
    [all, chosen, caption] = [JSON.parse(json), 0, hasCaption];
    const choose = (at: number) => () => {
      chosen = at;
      write();
    };
    tabs.replaceChildren(...all.map(({ title }, at) => html("button", { type: "button", onclick: choose(at) }, title)));
    write();
  };
}
