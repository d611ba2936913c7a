// @ts-check
// Interleavings of transactions on the keys x, y and z, which start as 100. `w1x=11` is a write of x by transaction 1, `r2y` a
// read, `c1` a commit and `a1` a rollback. A transaction begins at its first step.

/**
 * @typedef {{ txn: number, op: 'get' | 'put' | 'commit' | 'rollback', key?: string, value?: number }} Step
 * @typedef {{ name: string, steps: Step[] }} Schedule
 */

export const KEYS = ['x', 'y', 'z'];

/** The anomalies that Martin Kleppmann's Hermitage tests without predicates (ept/hermitage, postgres.md). */
const HERMITAGE = {
  'G0, write cycle': 'w1x=11 w2x=12 w1y=21 c1 w2y=22 c2',
  'G1a, aborted read': 'w1x=11 r2x r2y a1 r2x r2y c2',
  'G1b, intermediate read': 'w1x=11 r2x r2y w1x=12 c1 r2x r2y c2',
  'G1c, circular information flow': 'w1x=11 w2y=22 r1y r2x c1 c2',
  'OTV, observed transaction vanishes': 'w1x=11 w1y=19 w2x=12 c1 r3x w2y=18 r3y c2 r3y r3x c3',
  'P4, lost update': 'r1x r2x w1x=11 w2x=12 c1 c2',
  'G-single, read skew': 'r1x r2x r2y w2x=12 w2y=18 c2 r1y c1',
  'G2-item, write skew': 'r1x r1y r2x r2y w1x=11 w2y=21 c1 c2',
  'G2, read-only anomaly': 'r1x r1y r2y w2y=25 c2 r3x r3y c3 w1x=0 c1',
};

/** Schedules in which an optimistic design cannot do what PostgreSQL does. */
const DIFFERENCES = {
  'the second writer commits first': 'w1x=11 w2x=12 c2 c1',
  'a read is overwritten': 'r1x w2x=12 c2 w1y=21 c1',
};

/** @param {Record<string, string>} schedules @returns {Schedule[]} */
function parse(schedules) {
  const ops = /** @type {Record<string, Step['op']>} */ ({ r: 'get', w: 'put', c: 'commit', a: 'rollback' });
  return Object.entries(schedules).map(([name, text]) => ({
    name,
    steps: text.split(' ').map((word) => ({
      txn: Number(word[1]),
      op: ops[word[0]],
      key: word[2],
      value: word[0] === 'w' ? Number(word.slice(4)) : undefined,
    })),
  }));
}

export const NAMED = parse({ ...HERMITAGE, ...DIFFERENCES });

let state = 1;

/** A Lehmer generator, so that every recording has the same schedules. @param {number} bound */
function below(bound) {
  state = (state * 48271) % 2147483647;
  return state % bound;
}

/**
 * Three transactions of up to four statements. None writes a key that an open transaction has written, because PostgreSQL would block.
 * @returns {Schedule}
 */
export function randomSchedule() {
  const open = [1, 2, 3].map((txn) => ({ txn, left: 1 + below(4), written: new Set() }));
  /** @type {Step[]} */
  const steps = [];
  while (open.length) {
    const own = open[below(open.length)];
    const key = KEYS[below(KEYS.length)];
    if (own.left-- === 0) {
      steps.push({ txn: own.txn, op: below(8) ? 'commit' : 'rollback' });
      open.splice(open.indexOf(own), 1);
    } else if (below(3) && open.every((other) => other === own || !other.written.has(key))) {
      own.written.add(key);
      steps.push({ txn: own.txn, op: 'put', key, value: steps.length + 1 });
    } else {
      steps.push({ txn: own.txn, op: 'get', key });
    }
  }
  return { name: 'random', steps };
}
