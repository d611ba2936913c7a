// @ts-check
// Searches for a sequence that explains a small history.

/**
 * A sequence of the operations that respects `precedes`, and in which `apply` accepts each. If there is none, or the budget
 * has become negative, the result is undefined.
 * @template Operation, State
 * @param {Operation[]} operations
 * @param {(a: Operation, b: Operation) => boolean} precedes
 * @param {(state: State, operation: Operation) => State | undefined} apply
 * @param {State} initial
 */
export function findSequence(operations, precedes, apply, initial, budget = { states: Infinity }) {
  const seen = new Set();
  /** @type {(left: number[], state: State) => Operation[] | undefined} */
  const search = (left, state) => {
    if (!left.length) return [];
    const key = JSON.stringify([left, state]);
    if (seen.has(key) || (budget.states -= 1) < 0) return undefined;
    seen.add(key);
    for (const next of left) {
      if (left.some((other) => precedes(operations[other], operations[next]))) continue;
      const after = apply(state, operations[next]);
      const rest = after !== undefined && search(left.filter((other) => other !== next), after);
      if (rest) return [operations[next], ...rest];
    }
    return undefined;
  };
  return search([...operations.keys()], initial);
}
