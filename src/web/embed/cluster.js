// A cluster without any view: create it, step it, break it, read it as plain data.

import {
  checkBound, checkCondition, checkDirection, checkFormat, checkIntervention, checkLang, checkListener, checkNode, checkRange, checkScript,
  checkSource, checkStep, checkSteps, checkStory, checkStoryFormat, checkTime,
} from "./arguments.ts";
import { EngineFault, inThread, inWorker } from "./carrier.js";
import { ENGINES } from "./engines.js";
import { findEngine, sourceFor } from "./own-engine.ts";
import { scriptProtocol } from "./script-source.ts";
import { protocolAdvice, protocolOf, protocols } from "./source.js";

/** `FORMAT` in src/view/saved/format.rs. An address names it, so that it keeps its run if a built-in scenario changes. */
const FORMAT = 3;

export { EngineFault, protocols };

/** The position that ends a message of the engine's JSON parser. The caller never saw that JSON. */
const JSON_POSITION = / at line \d+ column \d+$/;

/** The largest index that the engine can be asked for. No cluster has such a node. */
const NO_NODE = 0xffff;

const closedError = () => new EngineFault("The cluster is closed. Open another one, or call load() or reset().");

/** The tag of a language that every sentence exists in. */
const languageOf = (tag) => (/^zh/i.test(tag ?? "") ? "zh-Hans" : "en");

/** Opens a run in an engine, where that may run. */
async function open(protocol, source, seed, { settings, carrier, lang }) {
  const engine = (carrier !== "thread" && (await inWorker(protocol).catch(() => undefined))) || (await inThread(protocol));
  try {
    await engine.call("open", [source, seed, lang, settings && JSON.stringify(settings)]);
  } catch (error) {
    engine.close();
    throw error;
  }
  return engine;
}

/** A run of a real protocol on a virtual cluster. Make one with `Cluster.open`. */
export class Cluster {
  #run;
  /** Whether it is a built-in scenario that nobody has changed: a short address says then what the run is. */
  #isPlain;
  #lang;
  #listeners = new Set();
  #figure;
  #source;
  #queue = Promise.resolve();
  #isClosed = false;
  /** Counts the calls of `close`, so that `load` notices one that happens while it waits. */
  #closes = 0;

  static {
    // For `instanceof` with the stand-in of lazy-cluster.ts.
    this.prototype[Symbol.for("lamplight.Cluster")] = true;
  }

  /**
   * Opens a run: `scenario` ("raft/calm"), `link` ("#run=…"), or `file` (the text of a scenario file or script, or a
   * scenario file as an object); `protocol` alone opens its first scenario. `engine` is the address of a user's engine.
   */
  static async open(options = {}) {
    const cluster = new Cluster();
    const checked = checkSource(options);
    cluster.#lang = languageOf(checked.lang);
    await cluster.#load(checked);
    return cluster;
  }

  /** Opens another run in place of this one. What is open stays open where that is refused. */
  async load(options) {
    await this.#load(checkSource(options));
  }

  async #load(checked) {
    const { engine, protocol, seed, settings, carrier } = checked;
    const closes = this.#closes;
    const own = engine && (await findEngine(engine, this.#lang));
    const source = own ? sourceFor(own, checked.source) : checked.source;
    const of = own?.script ?? (await protocolOf(source)) ?? protocol;
    if (!of) {
      throw new RangeError(`Unknown protocol in ${JSON.stringify(source.slice(0, 80))}. ${protocolAdvice()}`);
    }
    const run = await open(of, !own && source.endsWith("/") && !scriptProtocol(source) ? ENGINES[of].first : source, seed, { settings, carrier, lang: this.#lang });
    if (closes !== this.#closes) {
      run.close();
      throw closedError();
    }
    this.#isPlain = !settings && /^[a-z0-9-]+\/[a-z0-9-]*$/.test(source);
    this.#run?.close();
    this.#run = run;
    this.#isClosed = false;
    this.#source = checked;
    await this.#changed();
    for (const notice of await this.notices()) console.warn(`Lamplight: ${notice}`);
  }

  /** Opens the same run again, from its start. */
  async reset() {
    await this.#load(this.#source);
  }

  /** What carries the engine: "worker" or "thread". */
  get carrier() {
    return this.#run.kind;
  }

  /** The language of its sentences. */
  get lang() {
    return this.#lang;
  }

  /** Speaks another language from now on. */
  async speak(lang) {
    if (languageOf(checkLang(lang)) === this.#lang) return;
    this.#lang = languageOf(lang);
    await this.#changed();
  }

  // What is asked at the same time is answered in order, with the state that each found.
  async #ask(method, ...args) {
    if (this.#isClosed) throw closedError();
    const run = this.#run;
    const answer = this.#queue.then(() => run.call(method, args));
    this.#queue = answer.catch(() => {});
    return answer;
  }

  async #changed() {
    this.#figure = JSON.parse(await this.#ask("figure", this.#lang));
    for (const listener of [...this.#listeners]) listener(this.#figure);
    return this.#figure;
  }

  async #move(method, ...args) {
    const step = await this.#ask(method, ...args);
    await this.#changed();
    return step;
  }

  /** Where the run stands, the cluster as shapes and words, and the sentence of this step. */
  state() {
    return this.#figure;
  }

  /** Some steps forward; returns the step at which the run stands. */
  async step(steps = 1) {
    return this.#move("step", checkSteps(steps));
  }

  /** Some steps back. */
  async back(steps = 1) {
    return this.#move("step", -checkSteps(steps));
  }

  /** To a step; earlier where the run comes to rest before it. */
  async seek(step) {
    return this.#move("seek", checkStep(step));
  }

  /** To the next step that is worth stopping at, or the previous one; undefined where there is none. */
  async milestone(forward = true) {
    return this.#move("milestone", checkDirection(forward));
  }

  /** To the first step from here at which a condition holds, within so many steps; undefined where there is none. */
  async until(condition, stepsMax = 20_000) {
    return this.#move("until", checkCondition(condition), checkBound("stepsMax", stepsMax), this.#lang);
  }

  /** Whether a condition holds here. */
  async holds(condition) {
    return this.#ask("holds", checkCondition(condition), this.#lang);
  }

  /** Sentences that say where the run differs from the link or file that it was opened from. Empty for an exact replay. */
  notices() {
    return this.#ask("notices", this.#lang);
  }

  /** Runs a script for this run's protocol, and leaves the open run unchanged. A mistake in the script is part of the result. */
  async runScript(text) {
    return JSON.parse(await this.#ask("script", checkScript(text), this.#lang));
  }

  /** The named facts of each node: `{ n1: { role: "leader", term: 2, … }, … }`. */
  async facts() {
    return JSON.parse(await this.#ask("facts"));
  }

  /** Acts: an intervention as it stands in scenario files, `{ crash: { node: 0 } }`. In the past this opens a branch. */
  async intervene(intervention) {
    const json = checkIntervention(intervention);
    this.#isPlain = false;
    const step = await this.#ask("act", json, this.#lang).catch((error) => {
      throw JSON_POSITION.test(error.message) ? new TypeError(`Invalid intervention: ${error.message.replace(JSON_POSITION, "")}.`) : error;
    });
    await this.#changed();
    return step;
  }

  /** The fields of a node, by its index from 0 or its name ("n3"); null if there is no such node. */
  async node(node) {
    const index = checkNode(node);
    return JSON.parse(await this.#ask("node", index < 0 || index > NO_NODE ? NO_NODE : index, this.#lang));
  }

  /** The tables: logs side by side, records on disk, keys by owner. */
  async tables() {
    return JSON.parse(await this.#ask("tables", this.#lang));
  }

  /** Terms, leaders and marks of what is recorded. */
  async tape() {
    return JSON.parse(await this.#ask("tape", this.#lang));
  }

  /** What all checkers say about the run up to the cursor, and what they could not decide. */
  async verdicts() {
    return JSON.parse(await this.#ask("verdicts", this.#lang));
  }

  /** @internal Likely mistakes in the run's program. Only the lab engine has this method. */
  async [Symbol.for("lamplight.warnings")]() {
    return JSON.parse(await this.#ask("warnings", this.#lang));
  }

  /** @internal Any script without its comments. */
  [Symbol.for("lamplight.withoutComments")](script) {
    return this.#ask("without_comments", script);
  }

  /** How the run came to `step`, or else to its failure. Null if it has no such step, or no failure is found. */
  async story(options = {}) {
    return JSON.parse((await this.#ask("story", "json", ...checkStory(options), this.#lang)) ?? "null");
  }

  /** The same story as "svg" or "mermaid". */
  async exportStory(format, options = {}) {
    return (await this.#ask("story", checkStoryFormat(format), ...checkStory(options), this.#lang)) ?? null;
  }

  /** The circle of keys as elements of SVG; empty where there is none. */
  circle() {
    return this.#ask("circle", this.#lang);
  }

  /** @internal A display list as JSON, or a poster as SVG. `src/view/wire/picture.rs` defines the request. */
  draw(request) {
    return this.#ask("draw", JSON.stringify(request), this.#lang);
  }

  /** @internal Plays beats, or moves among stops. `src/view/wire/playback.rs` defines the request. */
  async [Symbol.for("lamplight.advance")](request) {
    const reply = JSON.parse(await this.#ask("advance", JSON.stringify(request), this.#lang));
    if (reply.is_another_run || !reply.is_on_script) this.#isPlain = false;
    if (reply.is_another_run || reply.step !== this.#figure.place.step) await this.#changed();
    return reply;
  }

  /** The exact run, as the fragment of a link. */
  link() {
    return this.#ask("link");
  }

  /** What opens this run on the page: the name of a scenario that nobody has changed with its place, else the exact run, with its script's names and stops. */
  async address() {
    const { scenario, seed, step } = this.#figure.place;
    return this.#isPlain ? `${scenario}?seed=${seed}&step=${step}&format=${FORMAT}` : this.draw({ picture: "link" });
  }

  /** The exact run, as a scenario file. */
  file() {
    return this.#ask("file");
  }

  /** The digest of the run up to here, as `lamplight run` prints it. */
  digest() {
    return this.#ask("digest");
  }

  /** The stage as an SVG that stands alone. */
  exportSvg() {
    return this.#ask("svg", this.#lang);
  }

  /** The space-time diagram between two moments as an SVG that stands alone. */
  async exportDiagram(fromUs = 0, toUs = this.#figure.place.now_us) {
    return this.#ask("diagram", checkTime("fromUs", fromUs), checkTime("toUs", toUs), this.#lang);
  }

  /**
   * The run for another tool, as text: the steps from `from` to `to`, both included, as "mermaid" or "shiviz"; the run up to here as
   * "trace" or "prometheus".
   */
  async exportText(format, steps = {}) {
    return this.#ask("export", checkFormat(format), ...checkRange(steps, this.#figure.place.step), this.#lang);
  }

  /** Calls `listener` with the state now and after each change; returns what ends that. */
  subscribe(listener) {
    checkListener(listener);
    this.#listeners.add(listener);
    listener(this.#figure);
    return () => this.#listeners.delete(listener);
  }

  /** Frees what it uses. */
  close() {
    this.#isClosed = true;
    this.#closes += 1;
    this.#listeners.clear();
    this.#run?.close();
  }
}
