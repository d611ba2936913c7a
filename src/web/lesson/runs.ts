// Opens the run of a lesson's step in a figure.

import type { LamplightCluster } from "../embed/element.ts";

/** As `runData` in `src/tools/site/lessons/lesson-pages.mjs` writes it. */
export interface RunData {
  scenario: string;
  seed?: string;
  settings?: string;
}

export function loadRun(figure: LamplightCluster, { scenario, seed, settings }: RunData): void {
  const script = document.querySelector<HTMLTemplateElement>(`template[data-script="${CSS.escape(scenario)}"]`)?.content.textContent;
  figure.scenarioFile = script;
  for (const [name, value] of Object.entries({ seed, settings, scenario: script ? undefined : scenario })) {
    if (value) figure.setAttribute(name, value);
    else figure.removeAttribute(name);
  }
}

/** Sets the `data-parts` of a step, which take effect when the figure is next drawn. */
export function chooseParts(figure: LamplightCluster, json: string | undefined): void {
  Object.assign(figure, { [Symbol.for("lamplight.parts")]: json && (JSON.parse(json) as object) });
}
