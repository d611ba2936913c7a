// @ts-check
// Checks what a game claims (docs/guides/GAMES.md), for `lamplight figures` and for the site's build.

import { speaker } from "../../html.mjs";
import { LAST_STOP, askerOf } from "./settings.mjs";

/** @import { Cluster } from "../../../../web/embed/lamplight.d.ts" */
/** @import { GameRun } from "../../../../web/embed/tour-place.ts" */
/**
 * @typedef {Cluster & { draw(request: object): Promise<string> }} Run
 * @typedef {{ seed?: string, settings?: Record<string, string | number | boolean> }} Variation What a figure changes about its script.
 * @typedef {{ text: string, content: unknown }} Compared
 * @typedef {{ node: string, inputs: Compared[], disk: Compared[], rule_breaker: string | null, has_hazard: boolean }} Evidence
 * @typedef {Evidence & GameRun & { name: string, choice: number, claims: string[], hasViolation: boolean, outcome: string, caption: string }} Played
 */

const say = speaker({
  name: ["“{0}” in “{1}”", "“{1}”中的“{0}”"],
  choice: ["“{0}”", "“{0}”"],
  inputs: ["{0} can tell the runs apart. Its input {1} is {2} for {3}, but {4} for {5}.", "{0} 能分辨这些运行。它的第 {1} 个输入，在{3}里是 {2}，在{5}里却是 {4}。"],
  disk: ["{0} can tell the runs apart. Its disk record {1} is {2} for {3}, but {4} for {5}.", "{0} 能分辨这些运行。它的第 {1} 条磁盘记录，在{3}里是 {2}，在{5}里却是 {4}。"],
  missing: ["missing", "缺失"],
  unchecked: ["Nothing checks that {0} does {1}. Add an `expect` about {0} that only this choice has.", "没有检查 {0} 是否执行了{1}。请添加一条只属于这个选项、关于 {0} 的 `expect`。"],
  breaker: ["For {0}, {1} also breaks a rule. Only the reader's node may, so keep {1} away from it.", "在{0}里，{1} 也违反了规则。只有读者的节点可以违反规则，请让 {1} 避开它。"],
  noOutcome: ["{0} has no `outcome`.", "{0}没有 `outcome`。"],
  noHarm: ["The outcome of {0} is `bad`, but the run has no violation, no hazard, and no `expect never` of this choice.", "{0}的结果标为 `bad`，但这次运行既没有违反性质，也没有隐患，也没有属于这个选项的 `expect never`。"],
  hiddenHarm: ["{0} violates a property, so its outcome must be `bad`.", "{0}违反了性质，所以它的结果必须标为 `bad`。"],
  noSafe: ["Every choice has a `bad` outcome in some run. Add the one that is safe in all.", "每个选项都在某次运行中得到 `bad` 结果。请添加在所有运行中都安全的选项。"],
  noUnsafe: ["No choice has a `bad` outcome, so the decision does not matter.", "没有任何选项得到 `bad` 结果，所以这个决定无关紧要。"],
});

/** @type {(run: Run, game: GameRun, variation: Variation) => Promise<Omit<Played, "name" | "choice">>} */
async function play(run, game, variation) {
  const { expectations } = await run.runScript(game.script);
  await run.load({ ...variation, file: game.script });
  const ask = askerOf(run);
  await ask({ open: { end: undefined } });
  const { controls, commentary } = await ask({ press: { stop: LAST_STOP } });
  const { step } = run.state().place;
  const lines = game.script.split("\n");
  return {
    ...game,
    .../** @type {Evidence} */ (JSON.parse(await run.draw({ picture: "evidence" }))),
    claims: expectations.map(({ line }) => lines[line - 1].replace(/^(\s*if [^:]*:)*/, "").trim()),
    hasViolation: (await run.tape()).marks.some((mark) => mark.kind === "violation" && mark.step <= step),
    outcome: controls?.outcomes.find((_, at) => at === controls.shown)?.label ?? "",
    caption: commentary?.caption.map(({ text }) => text).join("") ?? "",
  };
}

/** @type {(one: Played, other: Played, lang: string) => string | undefined} */
function difference(one, other, lang) {
  for (const key of /** @type {const} */ (["inputs", "disk"])) {
    for (let at = 0; at < Math.max(one[key].length, other[key].length); at += 1) {
      const pair = [one[key].at(at), other[key].at(at)];
      const contents = pair.map((item) => JSON.stringify(item?.content));
      if (contents[0] === contents[1]) continue;
      // The words may omit the field that differs.
      const [first, second] = pair.map((item, side) => (item ? `\`${pair[0]?.text === pair[1]?.text ? contents[side] : item.text}\`` : say(lang, "missing")));
      return say(lang, key, one.node, at + 1, first, one.name, second, other.name);
    }
  }
  return undefined;
}

/** @type {(played: Played, all: Played[], lang: string) => string | undefined} */
function problemOf(played, all, lang) {
  const { name, node, mood, hasViolation } = played;
  const others = all.filter(({ choice }) => choice !== played.choice).flatMap(({ claims }) => claims);
  const own = played.claims.filter((claim) => !others.includes(claim));
  if (!own.some((claim) => new RegExp(`\\b${node}\\b`).test(claim))) return say(lang, "unchecked", node, name);
  if (played.rule_breaker) return say(lang, "breaker", name, played.rule_breaker);
  if (!mood) return say(lang, "noOutcome", name);
  if (mood !== "bad") return hasViolation ? say(lang, "hiddenHarm", name) : undefined;
  return hasViolation || played.has_hazard || own.some((claim) => /^expect never\b/.test(claim)) ? undefined : say(lang, "noHarm", name);
}

/**
 * Plays every choice in every run, and throws at the first claim that is false. A script that is no game has none to play.
 * @param {object} opened A `Cluster` that has opened the script. It has opened it again afterward.
 * @param {string} script
 * @param {Variation} [variation]
 */
export async function checkGame(opened, script, variation = {}) {
  const run = /** @type {Run} */ (opened);
  const lang = run.lang.startsWith("zh") ? "zh" : "en";
  const decision = (await askerOf(run)({ open: { end: undefined } })).controls?.decision;
  /** @type {Played[]} */
  const all = [];
  if (!decision) return all;
  for (const [choice, { label }] of decision.choices.entries()) {
    /** @type {GameRun[]} */
    const runs = JSON.parse(await run.draw({ picture: "game_runs", choice }).catch((/** @type {Error} */ error) => Promise.reject(new Error(`${error.message} (${label})`))));
    for (const [at, game] of runs.entries()) all.push({ ...(await play(run, game, variation)), choice, name: say(lang, decision.runs[at] ? "name" : "choice", label, decision.runs[at]) });
    await run.load({ ...variation, file: script });
    await askerOf(run)({ open: { end: undefined } });
  }
  const unsafe = new Set(all.filter(({ mood }) => mood === "bad").map(({ choice }) => choice));
  const problems = [
    ...all.map((played) => difference(all[0], played, lang)),
    ...all.map((played) => problemOf(played, all, lang)),
    unsafe.size === decision.choices.length && say(lang, "noSafe"),
    !unsafe.size && say(lang, "noUnsafe"),
  ];
  const problem = problems.find(Boolean);
  if (problem) throw new Error(problem);
  return all;
}
