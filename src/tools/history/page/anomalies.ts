// The anomalies of a history, one at a time.

import { html } from "../../../web/embed/dom.ts";
import { drawAnomaly } from "./anomaly.ts";
import { button, row, say } from "./parts.ts";
import { linesText, outcomeText } from "./plot.ts";
import type { TimelineView } from "./timeline.ts";
import type { Anomaly, Cited } from "./types.ts";

function originOf({ process, outcome, start, end }: Cited) {
  return [say(`process ${process}`, `进程 ${process}`), outcome !== "ok" && outcomeText(outcome), linesText(start.line, end?.line)].filter(Boolean).join(" · ");
}

/** There must be at least one. The timeline marks the transactions of the one that is shown. */
export function drawAnomalies(anomalies: Anomaly<Cited>[], timeline?: TimelineView) {
  const drawing = html("div");
  const choices = anomalies.map(({ name }, index) => button(name, () => show(index)));
  const cardOf = (cited: Cited) => ({ operations: cited.operation, origin: button(originOf(cited), () => timeline?.reveal(cited), "link-like") });
  function show(shown: number) {
    for (const [index, choice] of choices.entries()) choice.ariaPressed = String(index === shown);
    drawing.replaceChildren(drawAnomaly(anomalies[shown], cardOf));
    timeline?.mark(anomalies[shown].transactions);
  }
  show(0);
  return html("section", { className: "history-anomalies", ariaLabel: say("Anomalies", "异常") }, choices.length > 1 ? row(...choices) : "", drawing);
}
