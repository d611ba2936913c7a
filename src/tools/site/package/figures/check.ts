// Checks one figure the way that the element will read it.

import { ATTRIBUTES, type Desired, type Markup, readDesired } from "../../../../web/embed/desired.ts";
import { figureAttributes } from "../../../../web/embed/figure-line.ts";
import { FOREIGN_ATTRIBUTE } from "../../../../web/embed/markup-warnings.ts";
import { scriptProtocol } from "../../../../web/embed/script-source.ts";
import { message } from "../npx/messages.mjs";
import type { Found } from "./found.ts";
import { checkGame } from "./game.mjs";
import { type Location, located } from "./input.ts";
import type { Span } from "./posters.ts";
import { type Run, checkScript, goTo, stopsOf } from "./runs.ts";
import { trySettings } from "./settings.mjs";

/** Of HTML and of React. */
const GLOBAL_ATTRIBUTE = /^(id|style|title|hidden|dir|role|slot|part|inert|translate|autofocus|classname|key|ref)$/;

/** Messages with their locations. */
export interface Problems {
  errors: Set<string>;
  warnings: Set<string>;
}

/** A script or scenario file, and where it starts. */
export type Text = Location & { text: string };

/** Returns what the figure asks for in a page of each language. */
export function checkAttributes(found: Found, path: string, file: Text | undefined, { errors }: Problems): Desired[] {
  // The element ignores a bad value, and the command refuses it.
  const add = (location: Location, text: string) => void errors.add(located(location, text.replace(/^Ignoring (the unknown )?/, "Invalid ").replace(/ Using \w+\.$/, "")));
  const reported = new Set<string>();
  file?.text.split("\n").forEach((line, offset) => {
    const warn = (text: string) => reported.add(text) && add({ ...file, line: file.line + offset }, text);
    if (figureAttributes(line).length) readDesired({ attribute: () => undefined, file: line, lang: "en", warn });
  });
  const warn = (text: string) => reported.has(text) || add({ path, line: found.line }, text);
  for (const [name] of found.attributes) {
    const isForeign = GLOBAL_ATTRIBUTE.test(name) || (found.isFence ? name === "class" : FOREIGN_ATTRIBUTE.test(name));
    if (!isForeign && !(ATTRIBUTES as string[]).includes(name)) warn(message("attribute", name, ATTRIBUTES.join(", ")));
    if (found.isFence && ["scenario", "link", "src"].includes(name)) warn(message("fenceSource", name));
  }
  const attribute: Markup["attribute"] = (name) => found.attributes.find(([other]) => other === name)?.[1];
  const [english, chinese] = ["en", "zh"].map((lang) => readDesired({ attribute, file: file?.text, fetched: file?.text, program: found.program, lang, warn }));
  return english.run.lang === chinese.run.lang ? [english] : [english, chinese];
}

/** Returns the script's last step, if the figure's run is that of a script. */
export async function checkText({ run }: Desired, file: Text | undefined, { errors, warnings }: Problems): Promise<number | undefined> {
  // With a seed, settings or a program of its own, the figure has another run. `checkRun` sees its failures.
  if (!file || run.file !== file.text || run.seed || run.settings || (!scriptProtocol(file.text) && /^\s*[{/]/.test(file.text))) return undefined;
  const script = await checkScript(file.text, file);
  for (const text of script.error ? [script.error] : script.failures) errors.add(text);
  for (const text of script.warnings) warnings.add(text);
  return script.steps;
}

/** Throws if the run lacks something that the figure names. */
export async function checkRun(run: Run, desired: Desired, scriptEnd: number | undefined): Promise<Span> {
  const { start, end, challenge, point, views } = desired;
  const notices = await run.notices();
  if (notices.length && scriptEnd === undefined) throw new Error(notices.join(" "));
  if (challenge) await run.holds(challenge);
  if (/^\s*control\s/im.test(desired.run.file ?? "")) {
    await trySettings(run);
    await checkGame(run, desired.run.file ?? "", { seed: desired.run.seed, settings: { ...desired.run.settings } });
    await run.reset();
  }
  const names = run.state().stage.parties.flatMap(({ name, address }) => [name, "node" in address ? `n${address.node + 1}` : `c${address.client + 1}`]);
  const unknown = [...point, ...views.flatMap((view) => /^inspector:(n\d+)/.exec(view)?.[1] ?? [])].find((name) => !names.includes(name));
  if (unknown) throw new Error(message("noMachine", unknown));
  const from = await goTo(run, start);
  const to = end ? await goTo(run, end) : (scriptEnd ?? from);
  return { from, to: to > from || (await stopsOf(run)).length ? to : undefined };
}
