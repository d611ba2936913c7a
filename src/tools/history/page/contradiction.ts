// Draws the operations of a contradiction, one to a row. The axis has only their own events, however far apart those are in the file.

import { html } from "../../../web/embed/dom.ts";
import { drawBar } from "../../../web/timeline/draw.js";
import { shape, toElement } from "../../../web/timeline/shapes.js";
import { box, button, say } from "./parts.ts";
import { SIZES, lookOf } from "./plot.ts";
import type { Cited, Report, Span } from "./types.ts";

export function drawContradiction({ contradiction, faults }: Report, reveal: (cited: Cited) => void) {
  // An operation of unknown outcome can take effect after its completion.
  const operations = contradiction.map((cited) => ({ ...cited, end: cited.outcome === "unknown" ? null : cited.end }));
  const events = [...new Set([...operations, ...faults].flatMap(({ start, end }) => [start.event, end?.event ?? Infinity]))].sort((a, b) => a - b);
  const x = (event = Infinity) => events.indexOf(event) / (events.length - 1);
  const bar = (className: string, { start, end }: Span, label = "") => box(className, x(start.event), x(end?.event), label);
  const track = (content: Node) => html("div", { className: "history-track", ariaHidden: "true" }, ...faults.map((fault) => bar("history-band", fault)), content);
  const rows = operations.map((cited) => {
    const drawn = drawBar({ lane: 0, left: 100 * x(cited.start.event), right: 100 * x(cited.end?.event), strong: cited.letter, ...lookOf(cited.outcome, cited) }, SIZES, "%");
    return html("li", {}, button(`${cited.letter} · ${cited.text}`, () => reveal(cited), "link-like"), track(toElement(shape("svg", { width: "100%", height: SIZES.lane }, drawn))));
  });
  const faultRows = faults.map((fault) => html("li", {}, html("span", { className: "hint" }, fault.text), track(bar("history-fault", fault, fault.name))));
  const caption = html("figcaption", { className: "hint" }, say("Each bar runs from an invocation to its completion. Time goes from left to right.", "每个横条表示从调用到完成的过程。时间从左向右推进。"));
  return html("figure", { className: "history-contradiction" }, html("ul", {}, ...rows, ...faultRows), caption);
}
