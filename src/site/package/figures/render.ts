// `npx lamplight render`, with the flags and exit statuses of src/cli/render.rs.

import { realpathSync, writeFileSync } from "node:fs";
import { POSTER_SIZES } from "../../../embed/poster-sizes.js";
import { scriptProtocol } from "../../../embed/script-source.ts";
import { message } from "../npx/messages.mjs";
import { isFile, readText } from "./input.ts";
import { drawStill } from "./posters.ts";
import { type Run, checkScript, goTo, openRun, stepOf, stopsOf } from "./runs.ts";

type Options = { animate?: boolean; poster?: boolean } & Partial<Record<"width" | "height" | "seconds" | "step" | "until" | "lang" | "output", string>>;

const WIDTH = 720;
const RANGES = { width: [320, 1_600], height: [320, 1_600], seconds: [2, 600], step: [0, 2 ** 32 - 1] };

function integer(options: Options, name: keyof typeof RANGES): number | undefined {
  const [text, [min, max]] = [options[name]?.normalize("NFKC").trim().replace(/[,_](?=\d{3})/g, ""), RANGES[name]];
  if (text === undefined) return undefined;
  if (!/^\d+$/.test(text) || Number(text) < min || Number(text) > max) throw new Error(message("integer", name, String(min), String(max)));
  return Number(text);
}

function sourceOf(operand: string): { file?: string; link?: string; scenario?: string } {
  const file = operand === "-" || isFile(operand) ? readText(operand) : undefined;
  if (file?.trim() === "") throw new Error(message("emptyFile", operand));
  if (/^\s*(\S*(#|%23))?run(=|%3d)\d/i.test(file ?? operand)) return { link: file ?? operand };
  if (file !== undefined && /\.(mdx?|rst|html?)$/i.test(operand)) throw new Error(message("isPage", operand));
  if (file !== undefined) return { file };
  if (/^[\w-]+\/[\w-]+$/.test(operand)) return { scenario: operand };
  throw new Error(message("noSource", operand));
}

/** The cursor is at the script's end or the saved step. */
async function draw(run: Run, options: Options): Promise<string> {
  const { animate, poster, until, lang = "en" } = options;
  const [width = WIDTH, height, step] = [integer(options, "width"), integer(options, "height"), integer(options, "step")];
  const end = step !== undefined ? { step } : until !== undefined ? { condition: until } : undefined;
  const hasStops = (await stopsOf(run)).length > 0;
  if (animate && hasStops && end) throw new Error(message("endsAtStop"));
  if (animate && until !== undefined) await run.seek(0);
  await goTo(run, end);
  const nodes = run.state().stage.parties.filter(({ address }) => "node" in address).length;
  if (animate ? !hasStops && stepOf(run) <= nodes : !end) throw new Error(message(animate ? "noEnd" : "noMoment"));
  if (!/^(en|zh)([-_]|$)/i.test(lang)) console.error(message("language", lang));
  await run.speak(lang);
  if (animate) return JSON.parse(await run.draw({ picture: "animation", width, height, seconds: integer(options, "seconds") ?? 0 })).svg;
  return poster ? drawStill(run, POSTER_SIZES[0]) : run.exportSvg();
}

/** Returns the exit status. Throws if the input is invalid. */
export async function render(operand: string, options: Options): Promise<number> {
  const { animate, output = "-" } = options;
  if (options.step !== undefined && options.until !== undefined) throw new Error(message("stepAndUntil"));
  if (!animate && (options.width ?? options.height ?? options.seconds) !== undefined) throw new Error(message("sizeOfStill"));
  if (isFile(operand) && isFile(output) && realpathSync(operand) === realpathSync(output)) throw new Error(message("ownInput", output));
  const source = sourceOf(operand);
  const { file } = source;
  const script = file !== undefined && (scriptProtocol(file) || !file.includes("{")) ? await checkScript(file, { path: operand, line: 1 }) : undefined;
  if (script?.error) throw new Error(script.error);
  const run = await openRun(source);
  for (const text of script ? [...script.warnings, ...script.failures] : await run.notices()) console.error(text);
  if (animate && script?.failures.length) {
    console.error(message("nothingWritten"));
    return 1;
  }
  if (script) await run.seek(script.steps);
  const svg = await draw(run, options);
  if (output !== "-") writeFileSync(output, svg);
  // A reader such as `head` may have seen enough.
  else process.stdout.on("error", ({ code }) => process.exit(code === "EPIPE" ? 0 : 2)).write(svg);
  return 0;
}
