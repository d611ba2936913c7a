// Reads and writes a class's spreadsheet, by the rules of `src/tools/cli/grade/`.

import { parse } from "csv-parse/sync";
import { hasLink } from "./links.ts";
import { say } from "./text.ts";

const COLUMNS_MAX = 1_000;

export interface Sheet {
  /** Without the blank ones. */
  rows: string[][];
  width: number;
  /** The row of headings, or -1. Any rows above it are a title. */
  header: number;
  /** The column to grade. */
  links: number;
}

function split(text: string, delimiter: string) {
  const read = (quote: string | false) => parse(text, { delimiter, quote, relax_quotes: true, relax_column_count: true }).filter((row) => row.some((cell) => cell.trim()));
  try {
    return { rows: read('"'), unclosed: -1 };
  } catch (error) {
    // These rows only show whether the delimiter is the right one.
    return { rows: read(false), unclosed: (error as { records?: number }).records ?? 0 };
  }
}

function readRows(text: string): string[][] {
  // Excel's way to name the delimiter.
  const named = /^sep=(.)\n/.exec(text);
  // A tie goes to the first one, which is the least likely in a name.
  const candidates = named ? [split(text.slice(named[0].length), named[1])] : [..."\t;,"].map((delimiter) => split(text, delimiter));
  const splitRows = (rows: string[][]) => rows.filter((row) => row.length > 1).length;
  const [{ rows, unclosed }] = candidates.sort((a, b) => splitRows(b.rows) - splitRows(a.rows));
  // An unclosed quote would silently make one cell of the rows below it.
  const hasRows = (cell: string) => cell.split("\n").slice(1).some((line) => /[,;\t]/.test(line) && hasLink(line));
  const broken = 1 + Math.max(unclosed, rows.findIndex((row) => row.some(hasRows)));
  if (broken) throw new Error(say(`A cell of row ${broken} includes later rows. Check its quotation marks.`, `第 ${broken} 行的某个单元格包含了后面的行，请检查引号是否配对。`));
  return rows;
}

/** `column` is the heading or position of the links. */
export function readSheet(text: string, column?: string): Sheet {
  const rows = readRows(text);
  const width = rows.reduce((most, row) => Math.max(most, row.length), 0);
  if (width > COLUMNS_MAX) throw new Error(say("The sheet has more than 1,000 columns.", "表格超过 1,000 列。"));
  const firstLink = rows.findIndex((row) => row.some(hasLink));
  const aboveLinks = firstLink < 0 ? rows : rows.slice(0, firstLink);

  function named(name: string) {
    if (/^\d+$/.test(name) && Number(name) >= 1 && Number(name) <= width) return Number(name) - 1;
    const found = aboveLinks.map((row) => row.findIndex((cell) => cell.trim().toLowerCase() === name.trim().toLowerCase())).find((at) => at >= 0);
    if (found === undefined) throw new Error(say(`There is no column "${name}". Give a heading, or a position from 1 to ${width}.`, `没有“${name}”这一列。请给出列标题，或 1 到 ${width} 之间的列号。`));
    return found;
  }

  function detected() {
    const [first, second] = [...Array(width).keys()].filter((at) => rows.some((row) => row[at] && hasLink(row[at])));
    if (first === undefined) throw new Error(say("No cell holds a link to a run.", "表格中没有运行链接。"));
    if (second) throw new Error(say(`Columns ${first + 1} and ${second + 1} both hold links. Choose one with --links.`, `第 ${first + 1} 列和第 ${second + 1} 列都有链接，请用 --links 指定一列。`));
    return first;
  }

  const links = column === undefined ? detected() : named(column);
  const header = aboveLinks.findIndex((row) => row[links]?.trim());
  if (rows.length === header + 1) throw new Error(say("The sheet has headings but no submissions.", "表格只有列标题，没有任何提交。"));
  return { rows, width, links, header };
}

/** Adds an apostrophe where a spreadsheet would run the cell as a formula (OWASP, "CSV Injection"), or lose digits of it. */
const asText = (cell: string) => (/^\s*[=+\-@＝＋－＠]|^(0\d+|\d{12,})$/.test(cell) ? `'${cell}` : cell);

export const csvLine = (cells: string[]) => cells.map((cell) => `"${asText(cell).replaceAll('"', '""')}"`).join(",");
