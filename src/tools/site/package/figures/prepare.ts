// `npx lamplight figures`: checks every figure of a site, and collects what they need.

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Desired } from "../../../../web/embed/desired.ts";
import { posterKey, recordingKey, textKey } from "../../../../web/embed/prepared.ts";
import { isTour, scriptProtocol } from "../../../../web/embed/script-source.ts";
import { message } from "../npx/messages.mjs";
import { type Problems, type Text, checkAttributes, checkRun, checkText } from "./check.ts";
import { isDraft } from "./drafts.ts";
import type { Found } from "./found.ts";
import { isFile, located, readText, reason } from "./input.ts";
import { Output } from "./output.ts";
import { figuresIn, findSource, pagesIn } from "./pages.ts";
import { drawGuidedPosters, drawPosters } from "./posters.ts";
import { record, showsOnlyStops } from "./record.ts";
import { type Run, openRun, stopsOf, withoutComments } from "./runs.ts";
import { sizesOf, stageHeights } from "./stage-heights.ts";
import { stillOf } from "./still.ts";
import { pictureDefects, repeatedStops, stepsAndStops } from "./stops.ts";

class Site {
  readonly problems: Problems;
  readonly output = new Output();
  count = 0;
  /** The directories that may become the site's root. */
  readonly #roots: string[];
  readonly #printsSteps: boolean;

  constructor(roots: string[], printsSteps: boolean, problems: Problems) {
    this.problems = problems;
    this.#roots = roots;
    this.#printsSteps = printsSteps;
  }

  async addPage(path: string, figures: Found[]): Promise<void> {
    for (const found of figures) {
      this.count += 1;
      const at = { path, line: found.line };
      const warn = (text: string) => void this.problems.warnings.add(located(at, text));
      await this.#addFigure(found, path, warn).catch((error) => this.problems.errors.add(located(at, reason(error))));
    }
  }

  async #addFigure(found: Found, path: string, warn: (text: string) => void): Promise<void> {
    if (found.error) throw new Error(found.error);
    const src = new Map(found.attributes).get("src")?.trim();
    const isUnknown = found.isDynamic || /^([a-z]+:|\/\/)/i.test(src ?? "");
    const file = src && !isUnknown ? this.#readSource(src, path) : found.inline && { ...found.inline, path };
    const published = file && { ...file, text: await withoutComments(file.text) };
    if (src && published && !isUnknown) this.#addCopy(src, published.text);
    const variants = checkAttributes(found, path, file, this.problems);
    const [desired] = variants;
    const publishedVariants = checkAttributes(found, path, published, this.problems);
    if (found.isFence) this.#addFence(found);
    this.output.needsAll ||= isUnknown;
    this.output.needsEditor ||= desired.editable !== undefined;
    if (isUnknown || desired.run.engine) return warn(message(isUnknown ? "unknownRun" : "ownEngine"));

    const errors = new Set<string>();
    const scriptEnd = await checkText(desired, file, { ...this.problems, errors });
    if (errors.size) return errors.forEach((error) => this.problems.errors.add(error));
    const run = await openRun(desired.run);
    try {
      const span = await checkRun(run, desired, scriptEnd);
      if (file && scriptEnd !== undefined) {
        for (const text of [...(await repeatedStops(run, file)), ...(await pictureDefects(run, file))]) this.problems.warnings.add(text);
        if (this.#printsSteps) console.log((await stepsAndStops(run, file)).join("\n"));
      }
      this.output.protocols.add(run.state().place.protocol);
      if (this.problems.errors.size || !desired.views.includes("stage")) return;
      const isScript = desired.run.file === file?.text && scriptProtocol(file?.text ?? "") !== undefined;
      const hasStops = isScript && (await stopsOf(run)).length > 0;
      for (const variant of variants) {
        await this.#addOpening(variant, hasStops, found, published?.text ?? "");
        if (found.hasImage || desired.poster) continue;
        const warnOfStill = (text: string) => void (variant === desired && warn(message("stillPoster", text)));
        // A guided figure moves by its recording. Its poster is for a stage that no recording suits.
        const isAtFirstStop = hasStops && !variant.start && variant.drawing !== "network";
        const moving = hasStops ? { from: span.from } : span;
        await this.#addPosters(run, variant, () => (isAtFirstStop ? drawGuidedPosters(run, variant.controls === "faults") : drawPosters(run, moving, variant.drawing, warnOfStill)));
      }
      const { recordings, posters } = this.output.prepared;
      const files = variants.flatMap((variant) => [...(recordings.get(recordingKey(variant)) ?? []), ...(posters.get(posterKey(variant)) ?? [])]);
      variants.forEach((variant, index) => this.output.share(variant, publishedVariants[index]));
      for (const text of [file, published]) this.output.addOwner(src || (desired.run.link ?? text?.text ?? ""), files);
    } finally {
      run.close();
    }
  }

  #readSource(src: string, page: string): Text {
    const path = findSource(src, page, this.#roots);
    const text = path && readText(path);
    if (!path || !text?.trim()) throw new Error(message("noFile", src));
    return { path, line: 1, text };
  }

  #addCopy(src: string, text: string): void {
    const { sources } = this.output.prepared;
    // Some hosts refuse an extension that they do not know.
    const copy = this.output.add(text, "txt");
    const key = textKey(src);
    if ((sources.get(key) ?? copy) !== copy) throw new Error(message("sameSource", src));
    sources.set(key, copy);
    this.output.addOwner(src, [{ path: copy }]);
  }

  #addFence({ inline, attributes }: Found): void {
    if (!inline?.text.trim()) throw new Error(message("emptyFence"));
    const isMkDocs = this.#roots.some((root) => ["../mkdocs.yml", "../mkdocs.yaml"].some((name) => isFile(join(root, name))));
    if (attributes.length && isMkDocs) throw new Error(message("mkdocsFence"));
    const { fences } = this.output.prepared;
    const key = textKey(inline.text);
    if (String(fences.get(key) ?? attributes) !== String(attributes)) throw new Error(message("sameFence"));
    fences.set(key, attributes);
  }

  /** What the figure shows before its engine runs: its recordings, and a fence's still. */
  async #addOpening(desired: Desired, hasStops: boolean, { isFence, inline, attributes }: Found, published: string): Promise<void> {
    if (!hasStops && !isFence) return;
    const { recordings } = this.output.prepared;
    const key = recordingKey(desired);
    const hasFaults = desired.controls === "faults";
    const run = await openRun(desired.run, desired.run.lang);
    try {
      const heights = hasStops ? await stageHeights(run, { hasFaults, isTour: isTour(desired.run.file) }) : undefined;
      if (heights && showsOnlyStops(desired) && !recordings.has(key)) {
        const recorded = await record(run, sizesOf(heights), { hasFaults, hasLink: Boolean(desired.site) });
        if (recorded.length) recordings.set(key, recorded.map(({ bytes, ...size }) => ({ ...size, path: this.output.add(bytes, "bin") })));
      }
      if (isFence && inline) this.output.addStill(inline.text, { script: published, attributes: Object.fromEntries(attributes) }, desired.run.lang, await stillOf(run, desired, heights));
    } finally {
      run.close();
    }
  }

  async #addPosters(run: Run, desired: Desired, draw: () => ReturnType<typeof drawPosters>): Promise<void> {
    const { posters } = this.output.prepared;
    const key = posterKey(desired);
    if (posters.has(key)) return;
    await run.speak(desired.run.lang);
    posters.set(key, (await draw()).map(({ svg, ...poster }) => ({ ...poster, path: this.output.add(svg, "svg") })));
  }
}

/** Rewrites one line of a terminal. A log gets nothing. */
function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${text.slice(0, (process.stderr.columns || 80) - 12)}`);
}

/** Prints the warnings. Throws one error that lists every mistake. */
export async function prepareFigures(docs: string[], out: string, printsSteps = false): Promise<{ count: number; files: Map<string, Buffer> }> {
  const missing = docs.find((path) => !existsSync(path));
  if (missing !== undefined) throw new Error(message("noDocs", missing));
  const roots = [dirname(out), ...docs.map((path) => (isFile(path) ? dirname(path) : path))];
  const problems: Problems = { errors: new Set(), warnings: new Set() };
  const { errors, warnings } = problems;
  const site = new Site(roots, printsSteps, problems);
  // A draft is checked like any page, but `out` is published.
  const drafts = new Site(roots, printsSteps, problems);
  const seen = new Set<string>();
  const pages = docs.flatMap((path) => pagesIn(path, seen));
  for (const [index, page] of pages.entries()) {
    if (!printsSteps) showProgress(message("progress", String(index + 1), String(pages.length), page));
    try {
      const figures = figuresIn(page);
      if (figures.length) await (isDraft(page) ? drafts : site).addPage(page, figures);
    } catch (error) {
      errors.add(reason(error));
    }
  }
  showProgress("");
  for (const text of warnings) console.error(message("warning", text));
  const count = site.count + drafts.count;
  // A wrong directory must not remove the posters of an earlier run.
  if (!count && !errors.size) errors.add(message("noFigures", docs.join(", ")));
  if (errors.size) throw new Error([...errors, message("nothingWritten")].join("\n"));
  site.output.addDrafts(drafts.output);
  return { count, files: site.output.files() };
}
