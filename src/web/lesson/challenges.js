// The challenges of a lesson: the reader sets a run up, breaks it, and hands the run in as a link.

import { writeGoalLine } from "./goal-line.ts";
import { AHEAD_STEPS, explain, judge } from "./goals.js";
import { progress } from "./progress.js";
import { linkedVariant, loadVariant } from "./variant.js";

/** The cursor is saved once it has rested this long, in ms. Browsers limit how often a page may change its history entry. */
const SAVE_MS = 400;

const fieldsOf = (challenge) => [...challenge.querySelectorAll(".settings input")];
const movesOf = async (cluster) => JSON.stringify(JSON.parse(await cluster.file()).interventions ?? []);
const startOf = ({ scenario, seed, settings }) => JSON.stringify([scenario, seed, settings]);

/** What a challenge's run starts from, with the settings that the reader has chosen; nothing where one is no such value. */
function runOf(challenge) {
  const fields = fieldsOf(challenge);
  const data = { ...challenge.dataset, seed: challenge.dataset.variant || challenge.dataset.seed };
  if (!fields.length) return data;
  if (!fields.every((field) => field.checkValidity())) return undefined;
  const settings = Object.fromEntries(fields.map(({ name, valueAsNumber }) => [name, valueAsNumber]));
  return { ...data, settings: JSON.stringify({ ...JSON.parse(challenge.dataset.settings ?? "{}"), ...settings }) };
}

/**
 * `figure` shows the run; `begin(data)` opens the run of a challenge and leaves it to the reader; `isShown(data)` is
 * whether that run is there, which `opened()` waits for. `changed()` follows each solution and each change of
 * the attempt. Returns `attempt()`, which is the `Attempt` of `visit.ts`, and `resume(attempt)`.
 */
export function challenges({ id, figure, site, begin, opened, isShown, changed }) {
  const all = [...document.querySelectorAll(".challenge")];
  const part = (challenge, name) => challenge.querySelector(name);

  /** The challenge that the reader has started. */
  let active;
  /** The success message that playback has last paused for. */
  let told;
  /** What the last check has found, if that was no solution, and the interventions that it holds for. */
  let refuted;
  const isActive = (challenge) => challenge === active && isShown(runOf(challenge) ?? {});

  /** Judges the run up to some steps beyond the cursor, and marks the goals that it reaches and the rule that it breaks. */
  async function review(challenge, ahead) {
    const goals = JSON.parse(challenge.dataset.goals);
    const look = async (cluster, step) => ({ cursor: step, moves: ahead || refuted ? await movesOf(cluster) : undefined, ...(await judge(cluster, goals, step + ahead)) });
    const { cursor, moves, ...verdict } = await (await figure.ready()).borrow(look);
    // What was found in a run that another one has replaced meanwhile says nothing of it.
    if (!isActive(challenge)) return undefined;
    const wording = (one) => explain(goals, one, document.documentElement.lang, cursor);
    const found = { ...verdict, text: wording(verdict) };
    if (ahead) refuted = found.solvedAt === undefined ? { verdict, moves } : undefined;
    if (refuted) {
      // Another move makes it another run. A run may also get further than the check has looked.
      const holds = refuted.moves === moves && verdict.reached.length <= refuted.verdict.reached.length;
      const [line, text] = [part(challenge, ".verdict"), holds ? wording(refuted.verdict) : ""];
      // A screen reader would repeat a text that is written again, which only another check should cause.
      if (ahead || line.textContent !== text) line.textContent = text;
      if (!holds) refuted = undefined;
    }
    // A goal or a rule is marked only once the reader has seen its step. A check that succeeds goes there.
    const reached = found.reached.filter((step) => step <= (found.solvedAt ?? cursor));
    mark(challenge, { ...found, reached, broken: found.broken?.step <= cursor ? found.broken : undefined });
    return found;
  }

  // Where Next milestone leads after the last milestone (`src/web/embed/milestone.ts`).
  figure[Symbol.for("lamplight.goal")] = async (cluster, step) => {
    if (!active || !isActive(active)) return undefined;
    const { reached, broken } = await judge(cluster, JSON.parse(active.dataset.goals), step + AHEAD_STEPS);
    return [...reached, broken?.step].find((at) => at > step);
  };

  function mark(challenge, { reached, broken, solvedAt, text }) {
    challenge.querySelectorAll(".goals li").forEach((goal, at) => goal.classList.toggle("reached", at < reached.length));
    challenge.querySelectorAll(".rules li").forEach((rule, at) => rule.classList.toggle("broken", at === broken?.rule));
    writeGoalLine(challenge, solvedAt === undefined ? "" : text);
    // A phone shows the verdict beside the run, so it must not praise a move that is undone.
    const verdict = part(challenge, ".verdict");
    if (told && [told, ""].includes(verdict.textContent)) verdict.textContent = text === told ? told : "";
  }

  async function solve(challenge, text) {
    const hand = part(challenge, ".hand");
    progress.add(id, { [challenge.id]: true });
    // The link of this moment: what the reader does later is another run.
    // A review may be moving the cursor, so this waits its turn.
    const link = await (await figure.ready()).borrow((cluster) => cluster.link());
    part(hand, "input").value = new URL(`#${link}`, new URL(site, document.baseURI)).href;
    part(hand, "[role=status]").textContent = "";
    part(challenge, ".verdict").textContent = text;
    challenge.classList.add("solved");
    hand.hidden = false;
    changed();
  }

  // The goals are ticked off while the reader plays or steps. One review runs at a time, and the last step is never left out.
  let reviews = Promise.resolve();
  let isQueued = false;
  figure.addEventListener("step", () => {
    if (isQueued) return;
    isQueued = true;
    const next = async () => {
      await opened();
      isQueued = false;
      const challenge = active;
      const verdict = challenge && isActive(challenge) ? await review(challenge, 0) : undefined;
      if (verdict?.solvedAt === undefined || verdict.text === told) return;
      // Playback would leave the winning moment behind.
      await figure.pause();
      await solve(challenge, (told = verdict.text));
    };
    reviews = reviews.then(next).catch(() => {});
  });

  let attempt;
  let resuming = Promise.resolve();
  let saveTimer;
  /** What starts each challenge. */
  const starts = new Map();

  async function keepAttempt() {
    clearTimeout(saveTimer);
    await resuming;
    await opened();
    const challenge = active;
    const run = challenge && isActive(challenge) && (await (await figure.ready()).save());
    if (!run && !attempt) return;
    attempt = run ? { number: challenge.dataset.number, student: part(challenge, ".variant input").value, fields: fieldsOf(challenge).map(({ value }) => value), start: startOf(runOf(challenge) ?? {}), run } : undefined;
    changed();
  }
  const keepNow = () => void keepAttempt().catch(() => {});
  figure.addEventListener("intervention", keepNow);
  figure.addEventListener("step", () => {
    clearTimeout(saveTimer);
    saveTimer = setTimeout(keepNow, SAVE_MS);
  });

  async function resume({ number, student, fields, start, run }) {
    const challenge = all.find(({ dataset }) => dataset.number === number);
    // The lesson first shows its own run, which the caller is about to ask for.
    await figure.ready();
    await opened();
    if (!challenge || active) return;
    part(challenge, ".variant input").value = student;
    part(challenge, ".variant").open = Boolean(student);
    fieldsOf(challenge).forEach((field, at) => (field.value = fields[at] ?? field.value));
    await starts.get(challenge)();
    await opened();
    if (isActive(challenge) && startOf(runOf(challenge)) === start) await (await figure.ready()).resume(run);
  }

  for (const challenge of all) {
    const verdict = part(challenge, ".verdict");
    const act = (name) => part(challenge, `[data-act="${name}"]`);
    part(challenge, ".acts").hidden = false;
    if (progress.read()[id]?.[challenge.id]) {
      challenge.classList.add("solved");
      verdict.textContent = verdict.dataset.before;
    }
    const [variant, student] = [".variant", ".variant input"].map((name) => part(challenge, name));
    // A script fixes its times, so another seed would give the same task.
    if ("offered" in variant.dataset) {
      student.value = new URLSearchParams(location.search).get("student") ?? "";
      Object.assign(variant, { hidden: false, open: Boolean(student.value) });
    }
    /** The student whose seed is in `data-variant`. */
    let prepared = "";
    const start = async () => {
      const name = student.value.trim();
      if (name !== prepared) {
        [active, verdict.textContent, part(challenge, ".hand").hidden] = [undefined, variant.dataset.preparing, true];
        const { number } = challenge.dataset;
        const found = name ? (linkedVariant(number, name) ?? (await loadVariant(`${id}#${number}`, name).catch(() => undefined))) : { seed: "" };
        if (name !== student.value.trim()) return;
        if (!found) return void (verdict.textContent = variant.dataset.none);
        [prepared, challenge.dataset.variant] = [name, found.seed];
      }
      const run = runOf(challenge);
      if (!run) {
        part(challenge, "input:invalid").reportValidity();
        return;
      }
      verdict.textContent = name && variant.dataset.assigned;
      [active, told, refuted] = [challenge, undefined, undefined];
      mark(challenge, { reached: [] });
      act("begin").textContent = act("begin").dataset.again;
      begin(run);
    };
    starts.set(challenge, start);
    act("begin").addEventListener("click", start);
    student.addEventListener("change", start);
    const settings = part(challenge, ".settings");
    if (settings) {
      settings.hidden = false;
      settings.addEventListener("change", start);
    }
    act("check").addEventListener("click", async () => {
      // Who has just chosen other settings means the run that they lead to.
      await opened();
      // The run of another scenario may do by itself what is asked for here.
      if (!isActive(challenge)) {
        verdict.textContent = verdict.dataset.elsewhere;
        return;
      }
      await figure.pause();
      const found = await review(challenge, AHEAD_STEPS);
      if (found?.solvedAt !== undefined) {
        await figure.seek(found.solvedAt);
        await solve(challenge, (told = found.text));
      }
      verdict.scrollIntoView({ block: "nearest" });
    });
    act("copy").addEventListener("click", async () => {
      const field = part(challenge, ".hand input");
      const status = part(challenge, ".hand [role=status]");
      const isCopied = await navigator.clipboard?.writeText(field.value).then(() => true, () => false);
      status.textContent = isCopied ? status.dataset.copied : status.dataset.select;
      if (!isCopied) field.select();
    });
  }

  return {
    attempt: () => attempt,
    resume(saved) {
      attempt = saved;
      resuming = resume(saved).catch(() => {});
    },
  };
}
