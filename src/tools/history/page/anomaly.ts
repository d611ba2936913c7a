// Draws an anomaly of transactions, from a history or a tape. `styles/anomaly.css` joins those of a cycle with arrows.

import { html } from "../../../web/embed/dom.ts";
import type { Anomaly, Edge } from "./types.ts";

interface Card {
  operations: string;
  /** Where and when the transaction ran. */
  origin: Node | string;
}

const drawEdge = ({ type, text }: Edge) => html("div", { className: `anomaly-edge is-${type}` }, text);

export function drawAnomaly<Transaction>({ text, transactions, edges }: Anomaly<Transaction>, cardOf: (transaction: Transaction) => Card) {
  const items = transactions.map(cardOf).map(({ operations, origin }, index) => {
    const card = html("div", { className: "anomaly-transaction" }, html("b", {}, `T${index + 1}`), " ", html("samp", {}, operations), " ", html("small", {}, origin));
    return html("li", {}, card, ...edges.slice(index, index + 1).map(drawEdge));
  });
  return html("figure", { className: "anomaly" }, html("figcaption", {}, text), html("ol", { className: edges.length ? "is-cycle" : "" }, ...items));
}
