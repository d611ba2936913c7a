// A lab program inside the element, in a `<script type="text/plain">`.

import type { Desired } from "./desired.ts";
import { scriptWithProgram } from "./script-program.js";
import { scriptProtocol } from "./script-source.ts";

/** A text without the indentation of the markup around it. */
export function dedented(indented: string): string {
  const text = indented.replace(/^\s*[\r\n]/, "").trimEnd();
  const [indent] = text.split(/[^ \t]/, 1);
  return text.replace(/^[ \t]+/gm, (spaces) => (spaces.startsWith(indent) ? spaces.slice(indent.length) : spaces));
}

export function inlineProgram(element: HTMLElement): string | undefined {
  const text = element.querySelector(':scope > script[type="text/plain"]')?.textContent;
  return text && dedented(text);
}

/** The run with this program. Without a source of its own, that is the playground. Undefined if it is not a lab's run. */
export function withProgram(run: Desired["run"], program: string): Desired["run"] | undefined {
  const { scenario, file, link, protocol } = run;
  if (file && scriptProtocol(file) === "lab") return { ...run, file: scriptWithProgram(file, program) };
  const name = scenario ?? `${protocol ?? "lab"}/playground`;
  return file || link || !name.startsWith("lab/") ? undefined : { ...run, scenario: name, settings: { ...run.settings, "options.program.0": program } };
}
