// `<lamplight-cluster>`. Attributes, properties and children only describe a desired state; one loop, `#reconcile`, brings the
// figure to it. So writes may come in any order and at any time, the last one wins, and an equal value changes nothing.

import { ATTRIBUTES, type AttributeName, type Desired, SOURCES, type SourceName, inlineFile, isFlag, readDesired, warn } from "./desired.ts";
import type { ProgramEditor } from "./editor.ts";
import type { Figure } from "./figure.js";
import { guardKeys } from "./keys.ts";
import { posterUrl } from "./poster-url.js";
import { inlineProgram } from "./program.ts";
import { retryImport } from "./retry-import.js";
import { scriptProtocol } from "./script-source.ts";
import { Shell } from "./shell.ts";
import { SourceFile } from "./source-file.ts";
import type { RecordingHost } from "./takeover.ts";

/** How far outside the window a figure begins to load. */
const NEAR = "200px";

// On a server there is no document, and the import must still work.
const Base = globalThis.HTMLElement ?? Object;

/** What the figure was last brought to, as texts to compare: all of it, and the part that decides which run is open. */
interface Applied {
  all: string;
  run: string | undefined;
}

/** An integer, or an infinity for as far as the figure goes. */
const isSteps = (value: unknown) => typeof value === "number" && Math.trunc(value) === value;

const ignore = () => undefined;

/** Writes a property's value to its attribute. Frameworks set a flag to `""`, and any property to `null` or `undefined`. */
function reflect(element: HTMLElement, name: AttributeName, value: unknown): void {
  let text: string | null;
  if (isFlag(name)) text = value || value === "" ? "" : null;
  else if (value === undefined || value === null || value === false || value === "") text = null;
  else if (Array.isArray(value)) text = value.join(" ");
  else text = typeof value === "object" ? JSON.stringify(value) : String(value);
  if (text === null) element.removeAttribute(name);
  else if (text !== element.getAttribute(name)) element.setAttribute(name, text);
}

/** The element. Its methods that need a run load the figure first. */
export class LamplightCluster extends Base {
  static observedAttributes = ATTRIBUTES;

  static {
    // `lang` is inherited, and `link` is also a method: see the constructor.
    for (const name of ATTRIBUTES.filter((name) => name !== "lang" && name !== "link")) {
      Object.defineProperty(this.prototype, name, {
        configurable: true,
        get(this: HTMLElement) {
          return isFlag(name) ? this.hasAttribute(name) : (this.getAttribute(name) ?? undefined);
        },
        set(this: HTMLElement, value: unknown) {
          reflect(this, name, value);
        },
      });
    }
  }

  #shell: Shell | undefined;
  #figure: Figure | undefined;
  #file: { value: object | string; text: string } | undefined;
  #inlineFile: string | undefined;
  #fetched: SourceFile | undefined;
  #editor: ProgramEditor | undefined;
  /** The reader's version of the inline program. It counts until the page changes the original. */
  #edit: { original: string | undefined; program: string } | undefined;
  #sources = SOURCES;
  /** Counts the requests to open the run again although nothing has changed. */
  #reloads = 0;
  #applied: Applied | undefined;
  /** Why the desired state was refused. The previous run, if any, stays open. */
  #refusal: Error | undefined;
  /** Whether the figure has been asked to load. */
  #isWanted = false;
  /** Whether coming into view has started the download of a recorded figure's engine. A failure is retried only on request. */
  #hasSoughtEngine = false;
  /** Whether the page has called a method that starts playback once the engine runs. */
  #hasAskedToPlay = false;
  #reconciling: Promise<Figure> | undefined;
  #isUpdateQueued = false;
  /** Counts the times that the element was closed. Work from before belongs to no figure any more. */
  #life = 0;
  #isInView = true;
  #intersections: IntersectionObserver | undefined;
  #mutations: MutationObserver | undefined;
  /** Properties that were set before the element was defined. A constructor may not write attributes. */
  #early: [string, unknown][];

  constructor() {
    super();
    const names = Object.keys(this).filter((name) => name === "scenarioFile" || ATTRIBUTES.includes(name as AttributeName));
    this.#early = names.map((name) => [name, Reflect.get(this, name)]);
    for (const name of names) Reflect.deleteProperty(this, name);
    // React and Vue assign `link` because the element has a member of that name. Reading it still gives the method.
    let method = (Object.getPrototypeOf(this) as LamplightCluster).link;
    Object.defineProperty(this, "link", {
      configurable: true,
      get: () => method,
      set: (value) => (typeof value === "function" ? (method = value) : reflect(this, "link", value)),
    });
  }

  /** A scenario file, as an object or as text. */
  get scenarioFile(): object | string | undefined {
    return this.#file?.value;
  }

  set scenarioFile(value: object | string | null | undefined) {
    const before = this.#file?.text;
    this.#file = value ? { value, text: typeof value === "string" ? value : JSON.stringify(value) } : undefined;
    if (this.#file?.text === before) return;
    if (this.#file) this.#prefer("file");
    this.#queueUpdate();
  }

  connectedCallback(): void {
    if (!this.#shell) {
      this.#inlineFile = inlineFile(this);
      this.#shell = new Shell(this, () => this.ready().catch(ignore), () => this.#queueUpdate());
      guardKeys(this.shadowRoot as ShadowRoot, (steps) => this.#desired().controls !== "none" && void this.step(steps).catch(ignore));
      for (const [name, value] of this.#early.splice(0)) Reflect.set(this, name, value);
    }
    this.#writeShell();
    this.#mutations ??= new MutationObserver((records) => {
      if (records.some(({ type }) => type === "attributes")) this.#viewChanged(this.#isInView);
      this.#childrenChanged();
    });
    this.#mutations.observe(this, { childList: true, characterData: true, subtree: true, attributeFilter: ["data-script"] });
    // reveal.js lays out the neighbouring slides in the window, transparent, and marks them as hidden.
    for (let slide = this.closest(".slides section"); slide; slide = slide.parentElement?.closest(".slides section") ?? null) {
      this.#mutations.observe(slide, { attributeFilter: ["hidden"] });
    }
    this.#intersections ??= new IntersectionObserver((entries) => this.#viewChanged(entries.at(-1)?.isIntersecting ?? false), { rootMargin: NEAR });
    this.#isInView = false;
    this.#intersections.observe(this);
    this.#queueUpdate();
  }

  disconnectedCallback(): void {
    this.#intersections?.disconnect();
    this.#mutations?.disconnect();
    this.#figure?.seen(false);
    // An element that is only moved is connected again at once, and keeps its run.
    setTimeout(() => this.isConnected || this.#close(), 0);
  }

  attributeChangedCallback(name: AttributeName, before: string | null, after: string | null): void {
    if (before === after) return;
    if (name === "src") {
      this.#fetched?.abort();
      this.#fetched = undefined;
    }
    if (after && (name === "scenario" || name === "link" || name === "src")) {
      // In markup, the order of the attributes does not matter.
      const first = this.#shell ? name : SOURCES.find((source) => this.hasAttribute(source));
      if (first === name) this.#prefer(name);
      else warn(`Ignoring ${name}, because the element also has a ${first}.`);
    }
    this.#queueUpdate();
  }

  /** Loads the figure and its engine if they are not there, and resolves when it shows what the element asks for. */
  async ready(): Promise<Figure> {
    const figure = await this.#show();
    if (!figure.isRecorded) return figure;
    const desired = this.#desired();
    // Otherwise, the download is not one that the reader waits for.
    const hideProgress = this.#defersEngine(desired) ? this.#shell?.showProgress(desired.run.lang) : undefined;
    await figure.takeOver().finally(hideProgress);
    return figure;
  }

  /** The same, but a recording will do. */
  #show(): Promise<Figure> {
    if (!this.isConnected) return Promise.reject(new Error("the figure is not in a document"));
    this.#isWanted = true;
    return (this.#reconciling ??= this.#reconcile(this.#life));
  }

  /** Plays from the cursor to the figure's end. */
  async play(): Promise<void> {
    this.#hasAskedToPlay = true;
    (await this.ready()).play();
  }

  async pause(): Promise<void> {
    // A recording stops at once. Another pause when its engine arrives would interrupt what the reader has started meanwhile.
    const recorded = this.#figure?.isRecorded ? this.#figure : undefined;
    recorded?.pause();
    const isDone = recorded && !this.#hasAskedToPlay;
    const figure = await this.ready();
    if (!isDone) figure.pause();
  }

  async step(steps = 1): Promise<number> {
    if (!isSteps(steps)) throw new TypeError(`The number of steps must be an integer, not ${String(steps)}.`);
    return (await this.ready()).step(steps);
  }

  async back(steps = 1): Promise<number> {
    return this.step(-steps);
  }

  /** Plays to a guided figure's next stop. */
  async next(): Promise<number> {
    this.#hasAskedToPlay = true;
    return (await this.ready()).next();
  }

  async previous(): Promise<number> {
    return (await this.ready()).previous();
  }

  get stop(): { index: number; count: number } | undefined {
    return this.#liveFigure?.stop;
  }

  /** Moves to a step, or to the first step at which a condition holds. */
  async seek(where: number | string): Promise<number> {
    if (typeof where !== "string" && !isSteps(where)) throw new TypeError(`seek takes a step or a condition, not ${String(where)}.`);
    return (await this.ready()).seek(where);
  }

  /** Returns to the figure's start, and discards the reader's interventions. */
  async reset(): Promise<number> {
    return (await this.ready()).reset();
  }

  /** Opens another scenario: a name, a link, a script, or a scenario file as an object or as text. */
  async load(scenario: string | object): Promise<void> {
    if (!scenario || (typeof scenario !== "string" && typeof scenario !== "object")) throw new TypeError("load takes a scenario's name, a link or a scenario file.");
    const isFile = typeof scenario === "object" || /^\s*\{/.test(scenario) || Boolean(scriptProtocol(scenario));
    const source = isFile ? "file" : /run(=|%(25)*3d)\d/i.test(scenario) ? "link" : "scenario";
    this.scenarioFile = isFile ? scenario : undefined;
    // With a file the attributes stay, because a framework that owns them would not notice their removal.
    if (!isFile) for (const name of ["link", "scenario"] as const) reflect(this, name, name === source ? scenario : undefined);
    this.#prefer(source);
    this.#reloads += 1;
    await this.ready();
    if (this.#refusal) throw this.#refusal;
  }

  /** Applies an intervention at the cursor: `{ crash: { node: 0 } }`. */
  async intervene(intervention: object | string): Promise<number> {
    return (await this.ready()).intervene(intervention);
  }

  /** The first step of this run at which a condition holds, from its start to `stepsMax` steps beyond the cursor. */
  async comesTrue(condition: string, stepsMax = 5_000): Promise<number | undefined> {
    return (await this.ready()).comesTrue(condition, stepsMax);
  }

  /** The current state as plain data; undefined until the figure has loaded. */
  state(): { place: object } | undefined {
    return this.#liveFigure?.cluster.state();
  }

  /** The exact run as the fragment of a link. */
  async link(): Promise<string> {
    return (await this.ready()).cluster.link();
  }

  /** The stage as a standalone SVG. */
  async exportSvg(): Promise<string> {
    return (await this.ready()).cluster.exportSvg();
  }

  get #liveFigure(): Figure | undefined {
    return this.#figure?.isRecorded ? undefined : this.#figure;
  }

  /** The project's own pages and the site generators' plugins defer the engine of every figure that has a recording. */
  #defersEngine(desired: Desired): boolean {
    const isPrepared = "recordings" in this.dataset || "script" in this.dataset;
    return desired.loading === "manual" || (isPrepared && Boolean(this.#shell?.recording(desired)));
  }

  /** Starts the recording's download. */
  #recordingHost(desired: Desired): RecordingHost {
    const shell = this.#shell as Shell;
    const file = shell.recording(desired);
    const get = async (path: string) => fetch((this.dataset.recordings ? undefined : await posterUrl(path)) ?? path);
    const download = file && { file, response: get(file.path) };
    download?.response.catch(ignore);
    return {
      download,
      file: () => shell.recording(desired),
      showProgress: () => shell.showProgress(desired.run.lang),
      tookOver: () => this.#tell("ready", { ...this.state() }),
    };
  }

  #tell(type: string, detail: object): void {
    this.dispatchEvent(new CustomEvent(type, { composed: true, detail: { ...this.state()?.place, ...detail } }));
  }

  #prefer(source: SourceName): void {
    this.#sources = [source, ...this.#sources.filter((other) => other !== source)];
  }

  #desired(): Desired {
    const program = inlineProgram(this);
    const markup = {
      attribute: (name: string) => this.getAttribute(name),
      file: this.#file?.text ?? inlineFile(this),
      fetched: this.#fetched?.text,
      program: this.#edit && this.#edit.original === program ? this.#edit.program : program,
      lang: this.closest("[lang]")?.getAttribute("lang") || document.documentElement.lang || navigator.language,
      warn,
    };
    return readDesired(markup, this.#sources);
  }

  /** Starts to download `src` if that is needed, and returns the download while it lasts. */
  #download(): Promise<void> | undefined {
    const { src, run } = this.#desired();
    if (!src) return undefined;
    if (!this.#fetched) {
      this.#fetched = new SourceFile(src, run.lang);
      void this.#fetched.pending?.then(() => this.#queueUpdate());
    }
    return this.#fetched.pending;
  }

  async #showEditor({ editable, run }: Desired, life: number): Promise<void> {
    if (editable === undefined) return this.#closeEditor();
    const editors: typeof import("./editor.ts") = await retryImport(import("./editor.ts"));
    if (life !== this.#life) return;
    if (!editors.ProgramEditor) throw new Error("An editable figure needs lamplight-lab.js, before any other single file.");
    this.#editor ??= new editors.ProgramEditor((program) => {
      this.#edit = { original: inlineProgram(this), program };
      this.#reloads += 1;
      this.play().catch(ignore);
    });
    if (!this.#editor.element.isConnected) this.#shell?.parts.stage.before(this.#editor.element);
    this.#editor.show(inlineProgram(this) ?? editable, run.lang);
    for (const type of ["violation", "intervention", "pause"]) this.addEventListener(type, this.#reportToEditor);
  }

  #reportToEditor = (): void => {
    if (this.#figure) this.#editor?.report(this.#figure.cluster).catch(ignore);
  };

  #closeEditor(): void {
    this.#editor?.close();
    this.#editor = undefined;
  }

  #keysOf(desired: Desired): Applied {
    const run = JSON.stringify([{ ...desired.run, lang: undefined }, desired.src, desired.start, this.#reloads]);
    return { run, all: run + JSON.stringify(desired) };
  }

  #childrenChanged(): void {
    const [before, after] = [this.#inlineFile, inlineFile(this)];
    this.#inlineFile = after;
    // Its first appearance may be the parser reaching it, which is no later write.
    if (before && after && before !== after) this.#prefer("file");
    this.#queueUpdate();
  }

  #isOnHiddenSlide(): boolean {
    return Boolean(this.closest(".slides section[hidden]"));
  }

  #viewChanged(isInView: boolean): void {
    this.#isInView = isInView;
    this.#figure?.seen(isInView && !this.#isOnHiddenSlide());
    if (isInView) this.#queueUpdate();
  }

  #writeShell(): void {
    this.#shell?.write(this.#desired(), this.#isWanted, Boolean(this.#figure));
  }

  /** Writes that are made together lead to one update. */
  #queueUpdate(): void {
    if (this.#isUpdateQueued || !this.#shell) return;
    this.#isUpdateQueued = true;
    queueMicrotask(() => {
      this.#isUpdateQueued = false;
      if (!this.isConnected) return;
      const desired = this.#desired();
      // The script may set `loading`.
      this.#writeShell();
      // A recording is small, and a figure that was never in view needs it for printing.
      const isRecorded = Boolean(this.#shell?.recording(desired));
      const needsEngine = desired.loading === "eager" || (this.#isInView && !this.#defersEngine(desired));
      if (!this.#download()) this.#isWanted ||= needsEngine || isRecorded;
      // A state that has failed is tried again only when it changes, or on request.
      const isOutdated = this.#keysOf(desired).all !== this.#applied?.all;
      if (!this.#isWanted || !(isOutdated || (needsEngine && isRecorded && !this.#hasSoughtEngine))) return;
      this.#hasSoughtEngine ||= needsEngine;
      (needsEngine ? this.ready() : this.#show()).catch(ignore);
    });
  }

  /** Applies the desired state until it has stopped changing. Fails only if no run is open afterwards. */
  async #reconcile(life: number): Promise<Figure> {
    const shell = this.#shell as Shell;
    const checkAlive = () => {
      if (life !== this.#life) throw new Error("the figure was removed from its document");
    };
    const isFirst = !this.#figure;
    let hideProgress: (() => void) | undefined;
    let hasTried = false;
    try {
      await this.#parsed();
      checkAlive();
      if (this.#fetched?.error && this.#refusal === this.#fetched.error) [this.#fetched, this.#applied] = [undefined, undefined];
      if (isFirst) {
        this.#applied = undefined;
        shell.clearFailure();
        this.#writeShell();
        hideProgress = shell.showProgress(this.#desired().run.lang);
      }
      for (let desired = this.#desired(); this.#keysOf(desired).all !== this.#applied?.all; desired = this.#desired()) {
        hasTried = true;
        await (this.#download() ?? this.#apply(desired, life));
        checkAlive();
      }
    } finally {
      hideProgress?.();
      if (life === this.#life) this.#reconciling = undefined;
    }
    // Listeners may write attributes or call methods, which starts another reconciliation.
    const [figure, refusal] = [this.#figure, this.#refusal];
    if (hasTried) this.#settle(isFirst);
    if (!figure) throw refusal;
    return figure;
  }

  /** Resolves once the parser has passed the element's end, so that its children are known. */
  async #parsed(): Promise<void> {
    if (document.readyState !== "loading" || this.nextSibling) return;
    await new Promise((resolve) => document.addEventListener("readystatechange", resolve, { once: true }));
  }

  async #apply(desired: Desired, life: number): Promise<void> {
    const keys = this.#keysOf(desired);
    const isAnotherRun = keys.run !== this.#applied?.run;
    let refusal: Error | undefined;
    try {
      if (desired.src && this.#fetched?.error) throw this.#fetched.error;
      const recordingHost = this.#figure ? undefined : this.#recordingHost(desired);
      const { Figure, FIGURE_STYLE, markupWarnings } = await retryImport(import("./figure.js"));
      if (life === this.#life) await this.#showEditor(desired, life);
      if (life !== this.#life) return;
      for (const text of markupWarnings(this, ATTRIBUTES)) warn(text);
      if (this.#figure) await this.#figure.change(desired, isAnotherRun);
      else {
        this.#shell?.toggleStyle(FIGURE_STYLE, true);
        // An element that was removed and inserted again may already be opening another figure in the same shadow tree.
        const figure: Figure | undefined = await Figure.open(this, this.#shell?.parts, desired, () => life === this.#life, recordingHost);
        if (life === this.#life) this.#figure = figure;
        else figure?.close();
      }
    } catch (error) {
      refusal = error instanceof Error ? error : new Error(String(error));
    }
    if (life !== this.#life) return;
    this.#refusal = refusal;
    // After a refused run it is unknown which one is open, so the next change opens one in any case.
    this.#applied = { all: keys.all, run: refusal && isAnotherRun ? undefined : keys.run };
  }

  /** Shows and announces the outcome. */
  #settle(isFirst: boolean): void {
    const [figure, refusal] = [this.#figure, this.#refusal];
    this.#shell?.clearFailure();
    this.#writeShell();
    if (figure && isFirst) {
      if (!figure.isRecorded) this.#tell("ready", { ...this.state() });
      if (this.#isOnHiddenSlide() || (figure.isRecorded && !this.#isInView)) figure.seen(false);
      figure.begin();
    }
    if (!refusal) return this.#reportToEditor();
    // The script editor shows the error at its line.
    if (Symbol.for("lamplight.author") in this) return;
    // The reader sees the error in place, and the page's author in the console.
    warn(refusal.message);
    this.#shell?.showFailure(refusal.message, this.#desired().run.lang, () => {
      this.#reloads += 1;
      this.ready().catch(ignore);
    });
    this.#tell("error", { message: refusal.message });
  }

  #close(): void {
    this.#life += 1;
    this.#closeEditor();
    this.#figure?.close();
    [this.#figure, this.#applied, this.#refusal, this.#reconciling, this.#isWanted] = [undefined, undefined, undefined, undefined, false];
    this.#hasSoughtEngine = false;
    this.#shell?.clearFailure();
  }
}
