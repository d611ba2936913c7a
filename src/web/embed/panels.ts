// The workbench's tables and inspector, as panels of a figure.

import { nameOf } from "./actions.js";
import { html } from "./dom.ts";
import type { Cell, Cluster, Inspection, Table, Tone } from "./lamplight.d.ts";

type Drawable = Cluster & { draw(request: object): Promise<string> };

interface Chart {
  bars: { name: string; tone: Tone; value: number; before: number | null }[];
  mean_hundredths: number;
  mean_text: string;
  before_text: string;
}

/** The palette repeats after this many terms or nodes. */
const TINTS = 6;

const STYLE = `
.more:not(:empty) { display: flex; flex-wrap: wrap; align-content: safe center; align-items: start; justify-content: safe center; gap: 0.5em 1.4em; overflow: auto; }
.more > .panel { position: static; inline-size: auto; block-size: auto; max-inline-size: 100%; max-block-size: min(24em, 100%); }
.more > .diagram { flex: 1 1 100%; block-size: var(--lamplight-diagram-height, 22em); }
.panel table { border-collapse: separate; border-spacing: 2px; font-size: 0.87em; line-height: 1.25; }
.panel :is(caption, .title) { padding-inline: 2px; }
/* The title wraps to the panel's width instead of widening it. */
.panel:has(.title) { min-inline-size: min(17em, 100%); }
.panel .title { position: sticky; inset-inline-start: 0; contain: inline-size; font-size: 0.87em; line-height: 1.25; font-weight: 600; }
.panel small { color: var(--muted); font-size: 0.92em; font-weight: 400; margin-inline-start: 0.3em; }
.panel :is(th, td) { border: 0; padding: 0.05em 0.3em; vertical-align: middle; }
.panel thead th { color: var(--muted); font-weight: 400; text-align: center; }
.panel :is(tbody th, thead td:first-child) { position: sticky; inset-inline-start: 0; background: var(--paper); white-space: nowrap; }
.panel .fields th { color: var(--muted); font-weight: 400; }
.panel td.cell { min-inline-size: 0.9em; border: 1.5px solid var(--tone); border-radius: 5px; font-family: ui-monospace, monospace; text-align: center; white-space: nowrap; }
.panel td.is-settled { background: var(--tone-soft); border-color: var(--tone-soft); font-weight: 600; }
.panel .is-faint { color: var(--muted); }
.panel .is-faint .cell { border-style: dashed; }
.panel .is-current th, .panel .is-pointed th, .panel .is-changed { background: var(--marker); border-radius: 4px; }
.chart { display: grid; grid-template-columns: auto minmax(9em, 1fr) auto; gap: 2px 0.5em; align-items: center; min-inline-size: 17em; font-size: 0.87em; line-height: 1.25; }
.chart .track { position: relative; block-size: 1.1em; }
.chart .track > * { position: absolute; inset-block: 0; box-sizing: border-box; }
.chart .value { background: var(--tone); border-radius: 2px; }
.chart .before { border: 1.5px dashed var(--ink); }
.chart .mean { inset-block: -1px; border-inline-end: 2px solid var(--ink); }
.chart small { grid-column: 1 / -1; }
@media (forced-colors: active) { .panel td.is-settled, .chart .value { forced-color-adjust: none; background: CanvasText; color: Canvas; } }
`;

let sheet: CSSStyleSheet | undefined;

/** The panels' style sheet. It is not part of the loader, which every page with a figure pays for. */
export function panelStyles(): CSSStyleSheet {
  if (!sheet) (sheet = new CSSStyleSheet()).replaceSync(STYLE);
  return sheet;
}

function paint(element: HTMLElement, tone: Tone): HTMLElement {
  let line: string, fill: string;
  if (tone === "plain" || tone === "absent") [line, fill] = ["edge", "soft"];
  else if (typeof tone === "string") [line, fill] = [tone, `${tone}-soft`];
  else if ("era" in tone) [line, fill] = [`era${tone.era % TINTS}-line`, `era${tone.era % TINTS}`];
  else [line, fill] = [`owner${tone.owner % TINTS}`, `owner${tone.owner % TINTS}-soft`];
  element.style.setProperty("--tone", `var(--${line})`);
  element.style.setProperty("--tone-soft", `var(--${fill})`);
  return element;
}

const flags = (all: Record<string, unknown>) => Object.keys(all).filter((name) => all[name]).join(" ");

function cellOf(cell: Cell | null): HTMLElement {
  if (!cell) return html("td");
  return paint(html("td", { className: flags({ cell, "is-settled": cell.settled }), title: cell.hint }, cell.text), cell.tone);
}

function chartOf({ bars, mean_hundredths, mean_text, before_text }: Chart): HTMLElement {
  const mean = mean_hundredths / 100;
  const longest = Math.max(1, mean, ...bars.flatMap(({ value, before }) => [value, before ?? 0]));
  const span = (className: string, length: number) => {
    const element = html("span", { className });
    element.style.inlineSize = `${(100 * length) / longest}%`;
    return element;
  };
  const rows = bars.flatMap(({ name, tone, value, before }) => {
    const marks = [paint(span("value", value), tone), ...(before === null ? [] : [span("before", before)]), span("mean", mean)];
    return [html("b", {}, name), html("span", { className: "track" }, ...marks), html("span", {}, String(value))];
  });
  // The table beside it has the same figures.
  return html("div", { className: "chart", ariaHidden: "true" }, ...rows, html("small", {}, `│ ${[mean_text, before_text].filter(Boolean).join(" · ")}`));
}

function tableOf({ title, note, columns, rows }: Table, only: string[], pointed: string[]): HTMLElement[] {
  // A named column of dashes holds figures that only the workbench measures.
  const isShown = (_: unknown, column: number) => !/\D/.test(columns[column] ?? "") || !rows.length || rows.some(({ cells }) => cells[column]?.text !== "–");
  const head = columns.filter(isShown).map((name) => (name ? html("th", { scope: "col" }, name) : html("td")));
  // Authors name a node by its address, and its row may have a role name.
  const isIn = (names: string[], { name, address }: Table["rows"][number]) => names.includes(name) || (!!address && names.includes(nameOf(address)));
  const body = rows
    .filter((row) => !only.length || isIn(only, row))
    .map((row) => {
      const className = flags({ "is-faint": row.faint, "is-current": "is_current" in row && row.is_current, "is-pointed": isIn(pointed, row) });
      return html("tr", { className }, html("th", { scope: "row" }, row.name), ...row.cells.filter(isShown).map(cellOf));
    });
  // The figure keeps the end of a log in view. A log's columns are its indexes, or have no names.
  const className = flags({ "is-log": columns.every((name) => /^\d*$/.test(name)) });
  return [
    html("div", { className: "title" }, title, " ", html("small", {}, note)),
    html("table", { className, ariaLabel: title }, html("thead", {}, html("tr", {}, html("td"), ...head)), html("tbody", {}, ...body)),
  ];
}

function inspectorOf({ title, fields }: Inspection, only: string[]): HTMLElement {
  const rows = fields
    .filter(({ key }) => !only.length || only.includes(key))
    .map(({ name, value, before, hint }) =>
      html("tr", { title: hint }, html("th", { scope: "row" }, name), html("td", { className: flags({ "is-changed": before !== null }) }, value)),
    );
  return html("table", { className: "fields" }, html("caption", {}, title), html("tbody", {}, ...rows));
}

/** The panels that the `views` attribute asks for, at the cursor. `selected` is the node that the plain `inspector` shows. */
export async function drawPanels(cluster: Drawable, views: string[], selected: number | undefined, pointed: string[]): Promise<HTMLElement[]> {
  const parts: (HTMLElement | HTMLElement[])[] = [];
  for (const view of views) {
    const [kind = "", argument = ""] = view.split(/:(.*)/);
    const [subject = "", ...only] = argument.split("/");
    if (kind === "table") {
      for (const position of subject ? [Number(subject) - 1] : [0, 1]) {
        const table: (Table & { chart?: Chart | null }) | null = JSON.parse(await cluster.draw({ picture: "table", table: position }));
        if (table?.chart) parts.push(chartOf(table.chart));
        if (table) parts.push(tableOf(table, only, pointed));
      }
    } else if (kind === "inspector") {
      const node = subject ? Number(subject.slice(1)) - 1 : selected;
      // A field that is asked for by key may be one of several timers, which the whole inspector folds into one row.
      const ask = async (selected: number): Promise<Inspection | null> =>
        only.length || !(selected >= 0 && selected <= 0xffff) ? cluster.node(selected) : JSON.parse(await cluster.draw({ picture: "node", selected }));
      const inspection = node === undefined ? null : await ask(node);
      if (inspection) parts.push(inspectorOf(inspection, only));
    } else if (kind === "key") {
      const inspection: Inspection | null = JSON.parse(await cluster.draw({ picture: "key", key: argument }));
      if (inspection) parts.push(inspectorOf(inspection, []));
    }
  }
  return parts.map((part) => html("div", { className: "panel palette", tabIndex: 0 }, ...[part].flat()));
}
