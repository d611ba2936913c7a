// Keeps the figure, the notes and the offers in step with the script and its cursor.

import { button } from "../analysis/controls.ts";
import { ModuleError, Stopped } from "../analysis/module.ts";
import { say } from "../analysis/page.ts";
import { nameOf } from "../embed/actions.js";
import type { LamplightCluster } from "../embed/element.ts";
import type { KnownIntervention, Stage } from "../embed/lamplight.d.ts";
import { offerClaims } from "./claims.ts";
import { Engines } from "./engines.ts";
import { showClaims, showSummary } from "./feedback.ts";
import { ScriptField } from "./field.ts";
import { type Moment, isStatement, momentAt, stopLines } from "./outline.ts";
import { byId } from "./parts.ts";
import { Picture } from "./picture.ts";
import { pictureNotes, runNotes } from "./review.ts";
import { statementOf, wordFor } from "./statements.ts";

/** Notes wait this long after a key, in ms, so that a line is not corrected while it is being typed. */
const PAUSE_MS = 350;
/** A review that has run this long is canceled by the next one, at the cost of starting its engine again. */
const PATIENCE_MS = 1_000;

export class Editor {
  readonly field: ScriptField;
  readonly picture: Picture;
  readonly #engines = new Engines();
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Counts edits and moves. Work that began before the latest one is dropped. */
  #version = 0;
  #review: { startedMs: number; done: Promise<void> } | undefined;
  /** Whether the notes are complete, and nothing has been edited since. */
  #isReviewed = false;
  #isReader = false;
  /** The script after the latest edit. */
  #text: string;
  #drawn = Promise.resolve();
  /** The script after the author has sent a command from the figure, and the client's name in it. */
  #sent: { script: string; client: string } | undefined;

  constructor(script: string, onEdit: (script: string, before: string) => void) {
    const update = () => queueMicrotask(() => this.#update());
    const edited = () => {
      this.#isReviewed = false;
      const before = this.#text;
      this.#text = this.field.value;
      onEdit(this.#text, before);
      update();
    };
    this.field = new ScriptField(byId("script", HTMLElement), script, { onEdit: edited, onMove: update, onRun: () => this.addStop() });
    this.#text = this.field.value;
    this.picture = new Picture(byId("figure", HTMLElement) as LamplightCluster, {
      onAction: (actions, stage) => this.#write(actions, stage),
      onStop: (stop) => this.field.moveTo(stopLines(this.field.value).at(stop) ?? this.field.cursorLine),
      onShown: (state) => (byId("frame", HTMLElement).dataset.picture = state),
    });
    this.#update();
  }

  get moment(): Moment {
    const unsaid = say("*There is no stop here yet.* Time stands still until the script waits for something.", "*此处还没有讲解点。*脚本不等待，时间就不会前进。");
    const { value, cursorLine } = this.field;
    const moment = momentAt(value, cursorLine, this.picture.stop, unsaid);
    const written = this.#isReader && moment.sayLine === undefined ? stopLines(value).at(Math.max(moment.stop - 1, 0)) : undefined;
    return written === undefined ? moment : momentAt(value, written, this.picture.stop, unsaid);
  }

  /** Shows another script, which is not an edit. */
  open(script: string): void {
    this.field.open(script);
    this.#text = this.field.value;
    this.#isReviewed = false;
    // In the header, the figure would stay at the stop of the previous script.
    this.field.moveTo(stopLines(this.#text).at(0) ?? 0);
  }

  /** On a statement, the stop goes right below it. */
  addStop(): void {
    const { cursorLine, value } = this.field;
    this.field.addStop(isStatement(value, cursorLine) ? cursorLine : this.moment.endLine, say("Say what happens here.", "说明这里发生了什么。"));
  }

  /** A reader sees only the stops that the author has written. */
  showAsReader(isReader: boolean): void {
    this.#isReader = isReader;
    this.picture.showAsReader(isReader);
    this.#update();
  }

  async #write(actions: KnownIntervention[], stage: Stage): Promise<boolean> {
    const lines = actions.flatMap((action) => statementOf(action, stage, this.picture.names) ?? []);
    const client = actions.flatMap((action) => (action !== "heal" && "command" in action ? [action.command.client] : [])).at(0);
    // Only a command is typed, so only a command can be mistyped.
    if (client !== undefined) await this.#check(lines);
    if (lines.length) this.field.addActions(this.moment.endLine, lines.join("\n"));
    if (client !== undefined) this.#sent = { script: this.field.value, client: wordFor(nameOf({ client }), this.picture.names) };
    return lines.length > 0;
  }

  /** Throws the error that these lines would have below the present moment. */
  async #check(lines: string[]): Promise<void> {
    const above = this.field.value.split("\n").slice(0, this.moment.endLine + 1);
    const script = [...above, ...lines].join("\n");
    const notes = await runNotes(this.#engines.of(script), script);
    const error = notes.find(({ kind, line }) => kind === "error" && line > above.length);
    if (error) throw new Error(error.text);
  }

  #update(): void {
    const { moment } = this;
    const version = (this.#version += 1);
    this.field.markShown(moment.sayLine ?? moment.endLine);
    this.#drawn = this.picture.show(moment);
    // The offers belong to the earlier moment.
    byId("claims", HTMLElement).inert = true;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#startReview(version), version === 1 || this.#isReviewed ? 0 : PAUSE_MS);
  }

  /** The engine has one open run, so reviews take turns. */
  async #startReview(version: number): Promise<void> {
    if (this.#review && performance.now() - this.#review.startedMs > PATIENCE_MS) this.#engines.stop();
    // The offers need the figure's names.
    await Promise.all([this.#review?.done, this.#drawn]);
    if (version !== this.#version) return;
    const done = this.#runReview(() => version === this.#version).catch((error: unknown) => this.#showFailure(error));
    this.#review = { startedMs: performance.now(), done };
    await done;
    this.#review = undefined;
  }

  async #runReview(isCurrent: () => boolean): Promise<void> {
    const [script, moment] = [this.field.value, this.moment];
    const engine = this.#engines.of(script);
    const show = (all: Awaited<ReturnType<typeof runNotes>>) => {
      this.field.showNotes(all);
      showSummary(all, stopLines(script).length, (line) => (this.field.moveTo(line - 1), this.field.focus()));
    };
    const notes = this.#isReviewed ? undefined : await runNotes(engine, script);
    if (!isCurrent()) return;
    if (notes) show(notes);
    const claims = await offerClaims(engine, moment, this.picture.names).catch((error: unknown) => {
      // The script does not run this far.
      if (error instanceof ModuleError && !error.canRetry) return { now: [], later: [] };
      throw error;
    });
    if (!isCurrent()) return;
    // Whoever sends a command wants to see its response, and time stands still until the script waits for that.
    const sender = this.#sent?.script === script ? this.#sent.client : undefined;
    const response = sender && claims.later.find((claim) => claim === `${sender} was answered` || claim.startsWith(`${sender}.answered `));
    this.#sent = undefined;
    if (response) return this.field.addActions(moment.endLine, `expect ${response}`);
    // A `when …: say` does its own waiting, so a claim can only follow it.
    const isPlain = moment.sayLine !== undefined && /^\s*say\b/i.test(script.split("\n")[moment.sayLine]);
    showClaims(isPlain || moment.sayLine === undefined ? claims : { ...claims, later: [] }, (line) => {
      if (moment.sayLine === undefined) this.field.addActions(moment.endLine, line);
      else this.field.addLine(isPlain ? moment.sayLine - 1 : moment.endLine, line);
      this.field.focus();
    });
    byId("claims", HTMLElement).inert = false;
    if (!notes) return;
    const more = notes.some(({ kind }) => kind === "error") ? [] : await pictureNotes(engine, script);
    if (!isCurrent()) return;
    if (more.length) show([...notes, ...more]);
    this.#isReviewed = true;
  }

  #showFailure(error: unknown): void {
    if (error instanceof Stopped) return;
    if (!(error instanceof ModuleError)) throw error;
    const retry = () => {
      this.picture.reload();
      this.#update();
    };
    byId("summary", HTMLElement).replaceChildren(error.message, button(say("Try again", "再试一次"), retry));
  }
}
