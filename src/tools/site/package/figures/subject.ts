// What `npx lamplight render` draws: a script, a link, a scenario, or a figure of a page with its attributes.

import { dirname } from "node:path";
import type { Desired } from "../../../../web/embed/desired.ts";
import { message } from "../npx/messages.mjs";
import { type Text, checkAttributes } from "./check.ts";
import type { Found } from "./found.ts";
import { isFile, located, readText } from "./input.ts";
import { figuresIn, findSource, isPage } from "./pages.ts";

export interface Subject {
  /** In English, unless the figure has a language of its own. */
  desired: Desired;
  file: Text | undefined;
  /** The files that were read. */
  inputs: string[];
}

/** The standard input may be redirected from a file. */
const STANDARD_INPUT = "/dev/stdin";

function subjectFrom(found: Found, path: string, file: Text | undefined): Subject {
  const errors = new Set<string>();
  const [desired] = checkAttributes(found, path, file, { errors, warnings: new Set() });
  if (errors.size) throw new Error([...errors].join("\n"));
  if (found.isDynamic || desired.run.engine) throw new Error(located({ path, line: found.line }, message("notDrawable")));
  const inputs = [path === "-" ? STANDARD_INPUT : path, file?.path ?? []].flat().filter(isFile);
  return { desired, file, inputs };
}

/** `number` counts from 1. */
function figureInPage(page: string, number: number | undefined): Subject {
  const figures = figuresIn(page);
  if (figures.length === 0) throw new Error(message("noFigures", page));
  const list = figures.map(({ line }, index) => `  --figure ${String(index + 1)}  ${page}:${String(line)}`).join("\n");
  const found = number === undefined && figures.length > 1 ? undefined : figures.at((number ?? 1) - 1);
  if (!found) throw new Error(message("whichFigure", page, list));
  const at = { path: page, line: found.line };
  if (found.error) throw new Error(located(at, found.error));
  const src = new Map(found.attributes).get("src")?.trim();
  if (!src) return subjectFrom(found, page, found.inline && { ...found.inline, path: page });
  const path = findSource(src, page, [".", dirname(page)]);
  if (!path) throw new Error(located(at, message("noFile", src)));
  return subjectFrom(found, page, { text: readText(path), path, line: 1 });
}

/** Any operand but a page is read as an element with only that source. */
export function subjectOf(operand: string, figure: number | undefined): Subject {
  const text = operand === "-" || isFile(operand) ? readText(operand) : undefined;
  const element = (attributes: Found["attributes"], file?: Text) => subjectFrom({ line: 1, attributes }, operand, file);
  if (text?.trim() === "") throw new Error(message("emptyFile", operand));
  if (/^\s*(\S*(#|%23))?run(=|%3d)\d/i.test(text ?? operand)) return element([["link", text ?? operand]]);
  if (text !== undefined && isPage(operand)) return figureInPage(operand, figure);
  if (figure !== undefined) throw new Error(message("figureOfPage"));
  if (text !== undefined) return element([], { text, path: operand, line: 1 });
  if (/^[\w-]+\/[\w-]+$/.test(operand)) return element([["scenario", operand]]);
  throw new Error(message("noSource", operand));
}
