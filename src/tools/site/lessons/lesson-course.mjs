// @ts-check
// Rules that hold for a course as a whole: its predictions cannot be guessed, it seldom changes the run, and it teaches the terms that it lists.

/**
 * @typedef {{ isRight: boolean, answer: string }} Option
 * @typedef {{ is: string, text?: string, options?: Option[] }} Part
 * @typedef {{ name: string, aliases: string[] }} Term
 */

/** A course with fewer predictions is too small for the shares below to mean anything. */
const PREDICTIONS_MIN = 6;

/** The largest share of predictions in which one position may be right. */
const POSITION_SHARE_MAX = 0.4;
/** By what share of the predictions a guess by length may beat chance. */
const LENGTH_ADVANTAGE_MAX = 0.1;

/** @type {Record<string, (length: number, all: number[]) => boolean>} */
const LENGTH_GUESSES = {
  "the longest option": (length, all) => length === Math.max(...all),
  "the shortest option": (length, all) => length === Math.min(...all),
  "an option of middle length": (length, all) => Math.min(...all) < length && length < Math.max(...all),
};

/** @param {Option[]} options */
const chanceOf = (options) => options.filter(({ isRight }) => isRight).length / options.length;

/**
 * The guessing strategies that do too well on these predictions.
 * @param {Option[][]} predictions
 */
export function guessable(predictions) {
  const total = predictions.length;
  if (total < PREDICTIONS_MIN) return [];
  const problems = [];
  for (let at = 0; predictions.some((options) => at < options.length); at += 1) {
    const right = predictions.filter((options) => options[at]?.isRight).length;
    if (right > total * POSITION_SHARE_MAX) problems.push(`option ${at + 1} is right in ${right} of ${total} predictions`);
  }
  const byChance = predictions.reduce((sum, options) => sum + chanceOf(options), 0);
  for (const [name, picks] of Object.entries(LENGTH_GUESSES)) {
    const right = predictions.reduce((sum, options) => {
      const picked = options.filter(({ answer }) => picks(answer.length, options.map((other) => other.answer.length)));
      return sum + chanceOf(picked.length ? picked : options);
    }, 0);
    if (right > byChance + total * LENGTH_ADVANTAGE_MAX) problems.push(`${name} is right in ${Math.round(right)} of ${total} predictions`);
  }
  return problems;
}

/** The largest share of the transitions between steps that may change the run. */
const CHANGES_SHARE_MAX = 0.2;

/** @param {Part[][]} lessons */
export function tooManyChanges(lessons) {
  let [transitions, changes] = [0, 0];
  for (const parts of lessons) {
    const kinds = parts.map(({ is }) => is).filter((is) => is === "place" || is === "scenario");
    const predecessors = kinds.flatMap((is, at) => (is === "place" && at > kinds.indexOf("place") ? [kinds[at - 1]] : []));
    transitions += predecessors.length;
    changes += predecessors.filter((is) => is === "scenario").length;
  }
  return changes > transitions * CHANGES_SHARE_MAX ? [`${changes} of ${transitions} transitions change the run, which is more than a fifth`] : [];
}

/**
 * The listed terms that the glossary lacks or the course's text never uses.
 * @param {string[]} teaches
 * @param {Part[]} parts
 * @param {Iterable<Term>} glossary
 */
export function untaught(teaches, parts, glossary) {
  const known = new Set([...glossary].flatMap(({ name, aliases }) => [name, ...aliases]).map((name) => name.toLowerCase()));
  const prose = parts.flatMap(({ is, text }) => (is === "prose" ? text : [])).join(" ").replace(/\s+/g, " ").toLowerCase();
  return teaches.flatMap((term) => {
    if (!known.has(term.toLowerCase())) return `"${term}" is not a name or alias in the English glossary`;
    return prose.includes(term.toLowerCase()) ? [] : `no lesson uses "${term}"`;
  });
}

/**
 * A word such as TTL means something else in each system, so a lesson borrows another course's term only by naming that course.
 * @param {{ id: string, from?: string }} use
 * @param {string} course
 * @param {Map<string, { course?: string }>} glossary
 */
export function misusedTerm({ id, from }, course, glossary) {
  const term = glossary.get(id);
  if (!term) return `the glossary has no term ${id}`;
  if (!term.course || term.course === (from ?? course)) return undefined;
  return `${id} belongs to the course ${term.course}. Define this course's meaning, or write "@term ${term.course}/${id}" if it is the same`;
}
