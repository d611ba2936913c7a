// `npx lamplight figures`: checks every figure of a site, and collects what they need.

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Desired } from "../../../../web/embed/desired.ts";
import { posterKey, recordingKey, textKey } from "../../../../web/embed/prepared.ts";
import { isTour, scriptProtocol } from "../../../../web/embed/script-source.ts";
import { message } from "../npx/messages.mjs";
import { Cache } from "./cache.ts";
import { type Problems, type Text, checkAttributes, checkRun, checkText } from "./check.ts";
import { isDraft } from "./drafts.ts";
import type { Found } from "./found.ts";
import { type Location, isFile, located, readText, reason } from "./input.ts";
import { Output } from "./output.ts";
import { figuresIn, findSource, pagesIn } from "./pages.ts";
import { type Span, drawGuidedPosters, drawPosters } from "./posters.ts";
import { record, showsOnlyStops } from "./record.ts";
import { type Run, openRun, stopsOf, withoutComments } from "./runs.ts";
import { sizesOf, stageHeights } from "./stage-heights.ts";
import { stillOf } from "./still.ts";
import { at, stepsAndStops, stopWarnings } from "./stops.ts";

class Site {
  readonly problems: Problems;
  readonly output = new Output();
  count = 0;
  /** The directories that may become the site's root. */
  readonly #roots: string[];
  readonly #printsSteps: boolean;
  readonly #cache: Cache;
  /** The figure that is being checked, until the author has been told that it is drawn. */
  #unannounced?: Location;

  constructor(roots: string[], printsSteps: boolean, problems: Problems, cache: Cache) {
    this.#cache = cache;
    this.problems = problems;
    this.#roots = roots;
    this.#printsSteps = printsSteps;
  }

  async addPage(path: string, figures: Found[]): Promise<void> {
    for (const found of figures) {
      this.count += 1;
      const location = { path, line: found.line };
      this.#unannounced = location;
      const warn = (text: string) => void this.problems.warnings.add(located(location, text));
      await this.#addFigure(found, path, warn).catch((error) => this.problems.errors.add(located(location, reason(error))));
    }
  }

  /** Drawing takes seconds, so the author sees each figure that is not in the cache. */
  #drawn<Result>(inputs: unknown[], draw: () => Promise<Result>): Promise<Result> {
    return this.#cache.get(inputs, () => {
      if (this.#unannounced) console.log(message("drawing", this.#unannounced.path, String(this.#unannounced.line)));
      this.#unannounced = undefined;
      return draw();
    });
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
        const warnings = await this.#drawn(["warnings", desired], () => stopWarnings(run));
        for (const [line, text] of warnings) this.problems.warnings.add(located(at(file, line), text));
        if (this.#printsSteps) console.log((await stepsAndStops(run, file)).join("\n"));
      }
      this.output.protocols.add(run.state().place.protocol);
      if (this.problems.errors.size || !desired.views.includes("stage")) return;
      const isScript = desired.run.file === file?.text && scriptProtocol(file?.text ?? "") !== undefined;
      const hasStops = isScript && (await stopsOf(run)).length > 0;
      for (const variant of variants) {
        await this.#addOpening(variant, hasStops, found, published?.text ?? "");
        if (found.hasImage || desired.poster) continue;
        const refusals = await this.#addPosters(run, variant, hasStops, span);
        if (variant === desired) refusals.forEach((text) => warn(message("stillPoster", text)));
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
    const { recorded, still } = await this.#drawn(["opening", desired, isFence], () => drawOpening(desired, hasStops, Boolean(isFence)));
    if (recorded.length && !recordings.has(key)) recordings.set(key, recorded.map(({ bytes, ...size }) => ({ ...size, path: this.output.add(bytes, "bin") })));
    if (still && inline) this.output.addStill(inline.text, { script: published, attributes: Object.fromEntries(attributes) }, desired.run.lang, still);
  }

  /** Returns why a poster is not animated. */
  async #addPosters(run: Run, desired: Desired, hasStops: boolean, span: Span): Promise<string[]> {
    const { posters } = this.output.prepared;
    const key = posterKey(desired);
    if (posters.has(key)) return [];
    const { drawn, refusals } = await this.#drawn(["posters", desired], async () => {
      await run.speak(desired.run.lang);
      const refusals: string[] = [];
      // A guided figure moves by its recording. Its poster is for a stage that no recording suits.
      if (hasStops && !desired.start && desired.drawing !== "network") return { drawn: await drawGuidedPosters(run, desired.controls === "faults"), refusals };
      return { drawn: await drawPosters(run, hasStops ? { from: span.from } : span, desired.drawing, (text) => void refusals.push(text)), refusals };
    });
    posters.set(key, drawn.map(({ svg, ...poster }) => ({ ...poster, path: this.output.add(svg, "svg") })));
    return refusals;
  }
}

async function drawOpening(desired: Desired, hasStops: boolean, isFence: boolean) {
  const hasFaults = desired.controls === "faults";
  const run = await openRun(desired.run, desired.run.lang);
  try {
    const heights = hasStops ? await stageHeights(run, { hasFaults, isTour: isTour(desired.run.file) }) : undefined;
    const recorded = heights && showsOnlyStops(desired) ? await record(run, sizesOf(heights), { hasFaults, hasLink: Boolean(desired.site) }) : [];
    return { recorded, still: isFence ? await stillOf(run, desired, heights) : undefined };
  } finally {
    run.close();
  }
}

/** Prints the warnings. Throws one error that lists every mistake. */
export async function prepareFigures(docs: string[], out: string, printsSteps = false): Promise<{ count: number; files: Map<string, Buffer> }> {
  const missing = docs.find((path) => !existsSync(path));
  if (missing !== undefined) throw new Error(message("noDocs", missing));
  const roots = [dirname(out), ...docs.map((path) => (isFile(path) ? dirname(path) : path))];
  const problems: Problems = { errors: new Set(), warnings: new Set() };
  const { errors, warnings } = problems;
  const cache = new Cache();
  const site = new Site(roots, printsSteps, problems, cache);
  // A draft is checked like any page, but `out` is published.
  const drafts = new Site(roots, printsSteps, problems, cache);
  const seen = new Set<string>();
  for (const page of docs.flatMap((path) => pagesIn(path, seen))) {
    try {
      const figures = figuresIn(page);
      if (figures.length) await (isDraft(page) ? drafts : site).addPage(page, figures);
    } catch (error) {
      errors.add(reason(error));
    }
  }
  cache.removeUnused();
  for (const text of warnings) console.error(message("warning", text));
  const count = site.count + drafts.count;
  // A wrong directory must not remove the posters of an earlier run.
  if (!count && !errors.size) errors.add(message("noFigures", docs.join(", ")));
  if (errors.size) throw new Error([...errors, message("nothingWritten")].join("\n"));
  site.output.addDrafts(drafts.output);
  return { count, files: site.output.files() };
}
