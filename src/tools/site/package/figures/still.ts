// What a site generator's plugin puts into a figure's element: the first picture and all captions. It shows until the figure
// has loaded, and wherever no script runs. `lamplight.css` lays it out.

import type { Engine } from "../../../../web/embed/beats.ts";
import type { Desired } from "../../../../web/embed/desired.ts";
import { ask } from "../../../../web/embed/recording.ts";
import { escape } from "../../html.mjs";
import { drawStill } from "./posters.ts";
import { drawFirstStop } from "./record.ts";
import { type Run, goTo } from "./runs.ts";
import type { StageHeights } from "./stage-heights.ts";

/** Of a figure without stops. */
const SIZE = { width: 680, height: 490 };

/** Unlike base64, this compresses well with its page. `srcset` would split the URL at a comma. */
const dataUrl = (svg: string) => `data:image/svg+xml,${svg.replace(/[\s"%#<>&,]|[^ -~]/gu, encodeURIComponent)}`;

/** `heights` is undefined for a figure without stops. */
export async function stillOf(opened: Run, desired: Desired, heights: StageHeights | undefined): Promise<string> {
  const run = opened as Run & Engine;
  if (!heights) {
    await goTo(run, desired.start);
    return `<img src="${dataUrl(await drawStill(run, SIZE, desired.drawing !== "network"))}" alt="${escape(run.state().stage.headline)}">`;
  }
  const hasFaults = desired.controls === "faults";
  const wide = await drawFirstStop(run, { width: 680, height: heights.wide }, hasFaults);
  const narrow = await drawFirstStop(run, { width: 340, height: heights.small }, hasFaults);
  const label = run.state().stage.headline;
  const { view } = await ask(run, "follow");
  const stills = JSON.parse(await run.draw({ picture: "stills", ...SIZE })) as { caption: string }[];
  const style = Object.entries(heights).map(([name, height]) => `--${name}:${String(height)}`);
  const classes = ["lamplight-still", ...(view?.script_has_track ? ["has-track"] : []), ...(view?.strip ? ["has-strip"] : [])];
  return [
    `<span slot="still" class="${classes.join(" ")}" data-controls="${desired.controls}" style="${style.join(";")}">`,
    `<picture><source media="(max-width: 34rem)" srcset="${dataUrl(narrow.svg)}"><img src="${dataUrl(wide.svg)}" alt="${escape(label)}"></picture>`,
    `<span role="list">${stills.map(({ caption }) => `<span role="listitem">${escape(caption)}</span> `).join("")}</span>`,
    desired.caption ? `<small>${escape(desired.caption)}</small>` : "",
    "</span>",
  ].join("");
}
