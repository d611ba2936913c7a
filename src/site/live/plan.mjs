// @ts-check
// Decides what `make serve` and `make dev` build next.

/**
 * @typedef {object} Job
 * @property {string[]} families All that the site has afterwards.
 * @property {string[]} added Those that it does not have yet.
 * @property {string} [edited] Only this family's engines are compiled, to show an edit quickly.
 */

export class Plan {
  /** @type {string[]} */
  built = [];
  /** The families with edits that no build has shown. An edit to shared code counts as undefined. @type {Set<string | undefined>} */
  edits = new Set();
  /** Whether the last job left checkers, posters, lessons and dependent families behind. */
  #isBehind = false;
  #batchSize;

  /**
   * @param {string[]} families In the order in which to build them.
   * @param {number} batchSize
   */
  constructor(families, batchSize) {
    this.pending = families;
    this.#batchSize = batchSize;
  }

  /**
   * Moves a family that a reader is waiting for into the next job.
   * @param {string} family
   */
  prefer(family) {
    if (this.pending.includes(family)) this.pending = [...new Set([family, ...this.pending])];
  }

  /** @returns {Job | undefined} */
  next() {
    const { built, pending, edits } = this;
    const [edited] = edits;
    if (edits.size === 1 && edited && built.includes(edited)) return { families: built, added: [], edited };
    if (built.length && (edits.size || this.#isBehind)) return { families: built, added: [] };
    const added = pending.slice(0, built.length ? this.#batchSize : 1);
    return added.length ? { families: [...built, ...added], added } : undefined;
  }

  /** @param {Job} job */
  finish({ families, edited }) {
    this.built = families;
    this.pending = this.pending.filter((family) => !families.includes(family));
    this.#isBehind = edited !== undefined;
    this.edits.clear();
  }
}
