// @ts-check
// Plays a lesson in its engine: finds the step of each `@at`, and checks its claims, its challenges and its continuity.

import { nameOf } from "../../../web/embed/actions.js";
import { roleNames } from "../../../web/embed/role-names.js";
import { seekTime } from "../../../web/lesson/same-time.js";
import { goTo } from "../../../web/lesson/solution.js";
import { trySettings } from "../package/figures/settings.mjs";
import { checkChallenge } from "./lesson-challenges.mjs";
import { resolveControls } from "./lesson-controls.mjs";
import { snapshotOf } from "./lesson-numbers.mjs";
import { mentionsOf, resolvePanel } from "./lesson-panels.mjs";
import { leastHeight, offeredParts, partNames, resolveParts } from "./lesson-parts.mjs";
import { LessonError } from "./lesson-text.mjs";
import { challengeRun } from "./lesson-timed.mjs";
import { varietyOf } from "./lesson-variants.mjs";

/** @import { Challenge } from "./lesson-challenges.mjs" */
/** @import { Drawable } from "./lesson-panels.mjs" */

/**
 * @typedef {{ id: string, script?: string, seed?: string, setup: object, isAnnounced?: boolean }} Scenario
 * @typedef {{ scenario: Scenario, cluster: Drawable, start: number }} Run
 * @typedef {{ is: "place", step?: number, condition?: string, isBeside: boolean, point: string[], show?: string[], message?: string[], controls?: string[], from?: string[], tried?: Scenario }} Place
 * @typedef {{ is: "challenge", allow: string[], show?: string[] } & Challenge} ChallengePart
 * @typedef {{ line: number, found?: object, parts?: string[] } & (Place | ChallengePart | ({ is: "scenario" | "beside" } & Scenario)
 *   | { is: "claim", condition: string, isBeside: boolean } | { is: "prose" })} Part
 * @typedef {{ open(source: object): Promise<Drawable> }} Engines
 */

export const LANGS = ["en", "zh"];

/**
 * What `Cluster.open` takes for a scenario of a lesson.
 * @type {(scenario: Scenario, chosen?: object) => object}
 */
export const sourceOf = ({ id, script, seed, setup }, chosen) =>
  script === undefined ? { scenario: id, seed, settings: { ...setup, ...chosen }, carrier: "thread" } : { file: script, settings: chosen, carrier: "thread" };

/** @param {Run} run */
const placeOf = (run) => run.cluster.state().place;

/**
 * The views of these panels at the cursor, each with its title in every language.
 * @param {Drawable} cluster
 * @param {string[]} panels
 */
async function viewsOf(cluster, panels) {
  const views = panels.map(() => ({ view: "", titles: {} }));
  // The first language comes last, so that errors are in it afterwards.
  for (const lang of LANGS.toReversed()) {
    await cluster.speak(lang);
    for (const [at, panel] of panels.entries()) {
      const { view, title } = await resolvePanel(cluster, panel);
      views[at] = { view, titles: { ...views[at].titles, [lang]: title } };
    }
  }
  return views;
}

/**
 * The addresses of the parties that `@point` names, by address or by a role name without spaces: `n1`, `broker-1`.
 * @param {Drawable} cluster
 * @param {string[]} point
 */
async function addressesOf(cluster, point) {
  const folded = (/** @type {string} */ name) => name.toLowerCase().replace(/[-_ ]/g, "");
  const addresses = cluster.state().stage.parties.map(({ name }) => name);
  const roles = point.every((name) => addresses.includes(name)) ? [] : [...(await roleNames(cluster))];
  if (!point.every((name) => addresses.includes(name))) addresses.push(...(await eventNames(cluster)));
  return point.map((name) => {
    const address = addresses.includes(name) ? name : roles.find(([, role]) => folded(role) === folded(name))?.[0];
    if (!address) throw new Error(`there is no ${name} to point at; there are ${addresses.join(", ")}`);
    return address;
  });
}

/**
 * The named events of a space-time picture.
 * @param {Drawable} cluster
 */
async function eventNames(cluster) {
  /** @type {import("../../../web/embed/display-list.ts").DisplayList} */
  const { layers } = JSON.parse(await cluster.draw({ picture: "stage", width: 800, height: 500 }));
  const parts = layers.flatMap(({ items }) => items).flatMap((item) => (item.class === "event" && item.shape.type === "group" ? item.shape.items : []));
  return parts.flatMap((item) => (item.class === "name" && item.shape.type === "text" ? [item.shape.text] : []));
}

/**
 * The ID of the oldest message in flight that `@message KIND FROM TO` names.
 * @param {Drawable} cluster
 * @param {string[]} words
 */
function findMessage(cluster, words) {
  const all = cluster.state().stage.messages.map(({ id, kind, from, to }) => ({ id, text: `${kind} ${nameOf(from)} ${nameOf(to)}` }));
  const found = all.find(({ text }) => text === words.join(" "));
  if (!found) throw new Error(`There is no message "${words.join(" ")}". In flight: ${all.map(({ text }) => text).join(", ") || "nothing"}`);
  return found.id;
}

class Player {
  /** @type {Run[]} */
  opened = [];
  /** @type {Run | undefined} */
  main;
  /** @type {Run | undefined} */
  beside;
  /** @type {{ run: Run, step: number, digest: string }[]} */
  #visited = [];
  #panels = ["stage"];
  /** @type {object | undefined} */
  #offers;
  /** @type {string | undefined} */
  #cast;
  #engines;

  /** @param {Engines} engines */
  constructor(engines) {
    this.#engines = engines;
  }

  /** @param {Scenario} scenario */
  async open(scenario) {
    const cluster = await this.#engines.open(sourceOf(scenario)).catch((error) => Promise.reject(new Error(`${scenario.id}: ${error.message}`)));
    const run = { scenario, cluster, start: cluster.state().place.step };
    this.opened.push(run);
    const [failed] = scenario.script ? await cluster.notices() : [];
    if (failed) throw new Error(`${scenario.id}: ${failed}`);
    return run;
  }

  run(isBeside = false) {
    const run = isBeside ? this.beside : this.main;
    if (!run) throw new Error("There is no second run. Add one with @beside");
    return run;
  }

  /** @param {Run} run */
  async #checkCast({ cluster, scenario }) {
    const cast = [...(await roleNames(cluster)).values()].join(", ");
    if (cast !== (this.#cast ??= cast)) throw new Error(`The cast changes: the lesson began with ${this.#cast}, and ${scenario.id} has ${cast}`);
  }

  /** @param {Place} place */
  async visit({ step: wanted, condition, isBeside, point, show, message, controls, from }) {
    const [main, leader, { beside }, previous] = [this.run(), this.run(isBeside), this, this.#visited.at(-1)];
    if (condition) await goTo(leader.cluster, { condition });
    else if ((await leader.cluster.seek((wanted ??= leader.start))) !== wanted) throw new Error(`the run comes to rest at step ${placeOf(leader).step}, before step ${wanted}`);
    if (beside) await seekTime((isBeside ? main : beside).cluster, placeOf(leader).now_us);
    const [{ cluster, scenario, start }, { step }] = [main, placeOf(main)];
    const isChange = previous !== undefined && previous.run !== main;
    if (isChange && !scenario.isAnnounced) throw new Error(`Unannounced change of run. Write "@scenario ${scenario.id} | what is different now"`);
    if (previous && !isChange && step < previous.step) throw new Error(`Unannounced rewind. Repeat "@scenario ${scenario.id} | why the run starts again" before it`);
    for (const run of beside ? [main, beside] : [main]) await this.#checkCast(run);
    this.#visited.push({ run: main, step, digest: await cluster.digest() });
    this.#panels = show ?? this.#panels;
    const views = await viewsOf(cluster, beside ? this.#panels.slice(0, 1) : this.#panels);
    if (controls) this.#offers = controls[0] === "none" ? undefined : (await resolveControls(controls, cluster)).controls;
    const second = beside && { scenario: beside.scenario, step: placeOf(beside).step, leads: isBeside };
    const fromStep = from && Number(/^step (\d+)$/.exec(from.join(" "))?.[1]);
    if (fromStep !== undefined && !(fromStep <= placeOf(leader).step)) throw new Error(`Write "@from step N", with N at most ${placeOf(leader).step}`);
    return { step, start, fromStep, scenario, isChange, beside: second, featured: message && findMessage(leader.cluster, message), views, offers: beside ? undefined : this.#offers, point: await addressesOf(cluster, point), mentions: await mentionsOf(cluster) };
  }

  /**
   * A step that shows a script with controls. The lesson's own run stays where it is.
   * @param {Scenario} scenario
   */
  async visitControls(scenario) {
    const run = await this.open(scenario);
    await this.#checkCast(run);
    const results = await trySettings(run.cluster).catch((error) => Promise.reject(new Error(`${scenario.id}: ${error.message}`)));
    if (!results.some(({ outcome }) => outcome)) throw new Error(`${scenario.id} needs a control and outcomes`);
    const untranslated = /^\s*(say|outcome|control|histogram)\b.*$(?!\n\s*zh )/m.exec(scenario.script ?? "");
    if (untranslated) throw new Error(`${scenario.id}: a zh line must follow ${untranslated[0].trim()}`);
    return { step: 0, scenario, views: await viewsOf(run.cluster, ["stage"]), point: [], mentions: await mentionsOf(run.cluster) };
  }

  /**
   * @param {ChallengePart} part
   * @param {import("./lesson-challenges.mjs").Refuse} refuse
   * @param {boolean} isQuick
   */
  async challenge(part, refuse, isQuick) {
    const { scenario: written, cluster } = this.run();
    const { shown, graded: scenario, file } = await challengeRun(written, async () => (await this.open(written)).cluster);
    // As a number in the list of challenges, which not every seed is in every language.
    const seed = Number(cluster.state().place.seed);
    if (!Number.isSafeInteger(seed)) throw new Error(`a challenge needs a seed up to ${Number.MAX_SAFE_INTEGER}`);
    const { controls, allowed } = await resolveControls(part.allow, (await this.open(scenario)).cluster);
    const { start, key } = await checkChallenge({ ...part, controls }, (chosen) => this.#engines.open(sourceOf(scenario, chosen)), refuse, isQuick);
    const settings = { ...Object.fromEntries(part.settings.map(({ path, first }) => [path, first])), ...part.chosen };
    const openVariant = (/** @type {number} */ other) => this.#engines.open(sourceOf({ ...scenario, seed: String(other) }, settings));
    // A script fixes its times, so it has no variants.
    const variety = file ? undefined : await varietyOf({ ...part, controls, start }, openVariant);
    return { scenario: shown, graded: scenario, file, variety, seed, start, key, controls, allowed, mentions: await mentionsOf(cluster, false), views: await viewsOf(cluster, [...new Set(["stage", ...(part.show ?? [])])]) };
  }

  /** A reader who goes back must find the same run. */
  async checkReturn() {
    for (const { run, step, digest } of this.#visited.toReversed()) {
      await run.cluster.seek(step);
      if ((await run.cluster.digest()) !== digest) throw new Error(`on the way back step ${step} of ${run.scenario.id} is another run`);
    }
  }
}

/**
 * Sets each part's `found`.
 * @param {{ file: string, head: { scenario: Scenario }, parts: Part[] }} lesson
 * @param {Engines} engines
 */
export async function play({ file, head, parts }, engines, isQuick = false) {
  const player = new Player(engines);
  /** @type {import("./lesson-challenges.mjs").Refuse} */
  const refuse = (line, message) => {
    throw new LessonError(file, line, message);
  };
  const staged = /** @type {Part[]} */ (parts.filter(({ is }) => is === "place" || is === "challenge"));
  const choices = resolveParts(staged.map((part) => part.parts));
  const offered = new Set();
  let line = 1;
  try {
    player.main = await player.open(head.scenario);
    for (const part of parts) {
      line = part.line;
      if (part.is === "scenario") [player.main, player.beside] = [await player.open(part), undefined];
      else if (part.is === "beside") {
        player.beside = part.id ? await player.open(part) : undefined;
        if (player.beside) await seekTime(player.beside.cluster, placeOf(player.run()).now_us);
      } else if (part.is === "place") part.found = await (part.tried ? player.visitControls(part.tried) : player.visit(part));
      else if (part.is === "challenge") part.found = await player.challenge(part, refuse, isQuick);
      else if (part.is === "claim") {
        const run = player.run(part.isBeside);
        if (!(await run.cluster.holds(part.condition))) throw new Error(`at step ${placeOf(run).step} of ${run.scenario.id}, this condition does not hold: ${part.condition}`);
      }
      const choice = choices[staged.indexOf(part)];
      if (!staged.includes(part) || (part.is === "place" && part.tried)) continue;
      part.found = { ...part.found, snapshot: await snapshotOf(player.run().cluster, choice) };
      if (!choice) continue;
      part.found = { ...part.found, choice, height: await leastHeight(player.run().cluster, choice) };
      for (const run of [player.run(), player.beside]) {
        for (const name of run ? await offeredParts(run.cluster, choice) : []) offered.add(name);
      }
    }
    for (const part of staged) {
      const unknown = partNames(part.parts ?? []).find((name) => !offered.has(name));
      if (unknown) refuse(part.line, `Unknown part "${unknown}". This lesson's pictures have: ${[...offered].join(", ") || "none"}`);
    }
    await player.checkReturn();
  } catch (error) {
    throw error instanceof LessonError ? error : new LessonError(file, line, /** @type {Error} */ (error).message);
  } finally {
    for (const { cluster } of player.opened) cluster.close();
  }
}
