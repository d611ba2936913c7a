// `npx lamplight render`, with the flags and exit statuses of src/tools/cli/render.rs.

import type { Desired } from "../../../../web/embed/desired.ts";
import { POSTER_SIZES } from "../../../../web/embed/poster-sizes.js";
import { scriptProtocol } from "../../../../web/embed/script-source.ts";
import { withPlainColours } from "../../poster-svg.mjs";
import { message } from "../npx/messages.mjs";
import { located } from "./input.ts";
import { type Image, formatOf, writeImages } from "./render-output.ts";
import { type StopRequest, drawStops, shownStops } from "./render-stops.ts";
import { type Run, checkScript, goTo, openRun, stepOf, stopsOf } from "./runs.ts";
import { subjectOf } from "./subject.ts";

type Options = Partial<Record<"animate" | "poster" | "stops" | "no-caption", boolean> & Record<keyof typeof RANGES | "until" | "lang" | "output", string> & { font: string[] }>;

const WIDTH = 720;
const RANGES = { width: [320, 1_600], height: [320, 1_600], seconds: [2, 600], step: [0, 2 ** 32 - 1], stop: [1, 1_000], figure: [1, 1_000] };

function integer(options: Options, name: keyof typeof RANGES): number | undefined {
  const [text, [min, max]] = [options[name]?.normalize("NFKC").trim().replace(/[,_](?=\d{3})/g, ""), RANGES[name]];
  if (text === undefined) return undefined;
  if (!/^\d+$/.test(text) || Number(text) < min || Number(text) > max) throw new Error(message("integer", name, String(min), String(max)));
  return Number(text);
}

/** Undefined without `--stops` and `--stop`. Throws if the flags contradict each other. */
function stopRequestOf(options: Options): StopRequest | undefined {
  const given = (names: (keyof Options)[]) => names.find((name) => options[name] !== undefined);
  const wanted = given(["stops", "stop"]);
  if (!wanted) {
    const stray = given(["no-caption", "font"]);
    if (stray) throw new Error(message("needsStops", stray));
    return undefined;
  }
  const other = given(["animate", "poster", "step", "until", "seconds"]) ?? (options.stops && given(["stop"]));
  if (other) throw new Error(message("eitherFlag", wanted, other));
  const { output = "-", font: fonts = [] } = options;
  if (output === "-" && options.stops) throw new Error(message("stopsNeedOutput"));
  const format = formatOf(output);
  if (format !== "svg" && format !== "png" && format !== "pdf") throw new Error(message("stopFormat", output));
  return { stop: integer(options, "stop"), width: integer(options, "width"), height: integer(options, "height"), hasCaptions: !options["no-caption"], fonts, output, format };
}

/** A flag replaces the figure's attribute. `scriptEnd` is the last step of a script that runs under its own seed. */
async function draw(run: Run, options: Options, desired: Desired, scriptEnd: number | undefined): Promise<string> {
  const { animate, poster, until } = options;
  const [width = WIDTH, height, step] = [integer(options, "width"), integer(options, "height"), integer(options, "step")];
  const end = step !== undefined ? { step } : until !== undefined ? { condition: until } : undefined;
  const stops = await stopsOf(run);
  const hasStops = stops.length > 0;
  if (!animate && !end) throw new Error(message("noMoment"));
  if (animate && hasStops && end) throw new Error(message("endsAtStop"));
  if (animate && hasStops && (await shownStops(run, desired)).length < stops.length) throw new Error(message("someStops"));
  const nodes = run.state().stage.parties.filter(({ address }) => "node" in address).length;
  const start = desired.start && (await goTo(run, desired.start));
  // A link opens at its saved step, where the condition may no longer hold.
  if (until !== undefined && (animate || scriptEnd !== undefined)) await run.seek(start ?? 0);
  await goTo(run, end ?? desired.end ?? (scriptEnd === undefined ? undefined : { step: scriptEnd }));
  if (animate && !hasStops && stepOf(run) <= (start ?? nodes)) throw new Error(message("noEnd"));
  await run.speak(desired.run.lang);
  if (animate) return JSON.parse(await run.draw({ picture: "animation", width, height, from: start, seconds: integer(options, "seconds") ?? 0 })).svg;
  if (!poster) return run.exportSvg();
  const [size] = POSTER_SIZES;
  return withPlainColours(await run.draw({ picture: "poster", width: size.width, height: size.height, composed: desired.drawing !== "network", pointed: desired.point }));
}

/** Returns the exit status. Throws if the input is invalid. */
export async function render(operand: string, options: Options): Promise<number> {
  const { animate, output = "-", font = [] } = options;
  if (options.step !== undefined && options.until !== undefined) throw new Error(message("stepAndUntil"));
  const stops = stopRequestOf(options);
  if (!animate && !stops && (options.width ?? options.height ?? options.seconds) !== undefined) throw new Error(message("sizeOfStill"));
  if (!stops && formatOf(output) !== "svg") throw new Error(message("onlySvg", output));
  const { desired: asked, file, inputs } = subjectOf(operand, integer(options, "figure"));
  const lang = options.lang ?? asked.run.lang;
  if (!/^(en|zh)([-_]|$)/i.test(lang)) console.error(message("language", lang));
  const desired = { ...asked, run: { ...asked.run, lang } };

  const script = file && desired.run.file && (scriptProtocol(file.text) || !file.text.includes("{")) ? file : undefined;
  // With a seed, settings or a program of its own, the figure has another run, whose notices list the claims that fail.
  const report = script && !desired.run.seed && !desired.run.settings && desired.run.file === script.text ? await checkScript(script.text, script) : undefined;
  if (report?.error) throw new Error(report.error);
  const run = await openRun(desired.run);
  const notices = (await run.notices()).map((text) => (script ? located(script, text) : text));
  for (const text of report ? [...report.warnings, ...report.failures] : notices) console.error(text);
  if (script && (report?.failures ?? notices).length) {
    console.error(message("nothingWritten"));
    return 1;
  }

  const images: Image[] = stops ? await drawStops(run, stops, desired) : [{ path: output, content: await draw(run, options, desired, report?.steps) }];
  writeImages(images, [...inputs, ...font]);
  if (stops && output !== "-") for (const { path } of images) console.log(path);
  return 0;
}
