// @ts-check
// Decides what `make serve` and `make dev` build next.

/**
 * @typedef {object} Job
 * @property {string[]} families All that the site has afterwards.
 * @property {string[]} added Those that it does not have yet.
 * @property {string} [edited] Only this family's engines are compiled, to show an edit quickly.
 * @property {boolean} [hasOnlyTours] The checkers and the lessons wait for the next job.
 */

export class Plan {
  /** @type {string[]} */
  built = [];
  /** The families with edits that no build has shown. An edit to shared code counts as undefined. @type {Set<string | undefined>} */
  edits = new Set();
  /** Whether the last job left checkers, posters, lessons and dependent families behind. */
  #isBehind = false;
  /** Whether the last job left checkers and lessons to the next one. */
  #hasOnlyTours = false;
  #batchSize;
  #startsWithTours;

  /**
   * @param {string[]} families In the order in which to build them.
   * @param {number} batchSize
   * @param {boolean} [startsWithTours]
   */
  constructor(families, batchSize, startsWithTours = false) {
    this.pending = families;
    this.#batchSize = batchSize;
    this.#startsWithTours = startsWithTours;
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
    if (!built.length && this.#startsWithTours) return { families: added, added, hasOnlyTours: true };
    return added.length || this.#hasOnlyTours ? { families: [...built, ...added], added } : undefined;
  }

  /**
   * The families after the job that follows this one, unless a reader asks for another.
   * @param {Job} job
   */
  after({ families }) {
    return [...families, ...this.pending.filter((family) => !families.includes(family)).slice(0, this.#batchSize)];
  }

  /** @param {Job} job */
  finish({ families, edited, hasOnlyTours = false }) {
    this.built = families;
    this.pending = this.pending.filter((family) => !families.includes(family));
    this.#isBehind = edited !== undefined;
    this.#hasOnlyTours = hasOnlyTours;
    this.edits.clear();
  }
}
