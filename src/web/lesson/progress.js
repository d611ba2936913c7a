// What stays on this device: the lessons read, the challenges solved and the labs passed. As a file it moves to another device.

import { passedDrafts } from "../../tools/lab/panel/drafts.ts";

const KEY = "lamplight.lessons";
/** In sessionStorage, so that an undo survives a reload, and a shared computer keeps nothing once the tab is closed. */
const CLEARED_KEY = "lamplight.lessons.cleared";

/** The version of the file. */
const FORMAT = 1;

/** More than the progress of a reader who has solved everything. */
const FILE_BYTES_MAX = 131_072;
const LESSONS_MAX = 300;
const LABS_MAX = 100;

const LESSON = /^[a-z0-9-]{1,40}\/[a-z0-9-]{1,80}$/;
const LAB = /^lab\/(?!playground$)[a-z0-9-]{1,40}$/;
const DEED = /^(read|(challenge|missed|corrected)-[1-9]\d?)$/;

/** Where the browser keeps nothing, this page remembers until it is closed. */
let here = {};
let clearedHere = {};

const isObject = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/** What of this is progress: `{ "raft/1-an-election": { read: true, "challenge-1": true } }`. The rest is ignored. */
function sift(lessons) {
  const done = (deeds) => Object.entries(isObject(deeds) ? deeds : {}).filter(([name, is]) => DEED.test(name) && is === true);
  const known = Object.entries(lessons).filter(([id, deeds]) => LESSON.test(id) && done(deeds).length);
  return Object.fromEntries(known.slice(0, LESSONS_MAX).map(([id, deeds]) => [id, Object.fromEntries(done(deeds))]));
}

const siftLabs = (ids) => [...new Set(ids)].filter((id) => typeof id === "string" && LAB.test(id)).slice(0, LABS_MAX);
const labFlags = (ids, passed) => Object.fromEntries(ids.map((id) => [id, { passed }]));

/** Everything that is stored, including keys that another version wrote. Updates start from this, so they keep those keys. */
function stored() {
  try {
    const all = JSON.parse(localStorage.getItem(KEY) ?? "null");
    return isObject(all) ? all : here;
  } catch {
    return here;
  }
}

/** What this tab has cleared, and can restore. */
function cleared() {
  try {
    return JSON.parse(sessionStorage.getItem(CLEARED_KEY)) ?? clearedHere;
  } catch {
    return clearedHere;
  }
}

function keepCleared(all) {
  clearedHere = all;
  try {
    sessionStorage.setItem(CLEARED_KEY, JSON.stringify(all));
  } catch {
    // The undo then lasts as long as the page.
  }
}

/** The earlier progress with this added. */
function merged(lessons, earlier = stored()) {
  const all = { ...earlier };
  for (const [id, deeds] of Object.entries(lessons)) all[id] = { ...(isObject(all[id]) && all[id]), ...deeds };
  return all;
}

export const progress = {
  read() {
    return sift(stored());
  },

  /** The passed labs, such as `lab/echo`. Some browsers have a pass only in the lab's draft. */
  labs() {
    const all = { ...labFlags(passedDrafts(), true), ...stored() };
    return siftLabs(Object.keys(all).filter((id) => all[id]?.passed === true)).sort();
  },

  /** Remembers; false where only this page does. */
  write(all) {
    here = all;
    try {
      localStorage.setItem(KEY, JSON.stringify(all));
      return true;
    } catch {
      return false;
    }
  },

  add(id, what) {
    return this.write(merged({ [id]: what }));
  },

  /** The stored progress on top of what was cleared. The mark that hides a cleared lab does not replace its pass. */
  withCleared() {
    const earlier = cleared();
    const labs = [...Object.keys(earlier).filter((id) => earlier[id]?.passed === true), ...this.labs()];
    return merged(labFlags(labs, true), merged(stored(), earlier));
  },

  canRestore() {
    return Object.keys(cleared()).length > 0;
  },

  /** Undoes every `clear` of this tab, and keeps what was done since. */
  restore() {
    this.write(this.withCleared());
    keepCleared({});
  },

  clear() {
    keepCleared(this.withCleared());
    here = {};
    try {
      localStorage.removeItem(KEY);
    } catch {
      // There was nothing.
    }
    // The drafts are the learner's work, so they stay, but no longer count.
    const drafts = this.labs();
    if (drafts.length) this.write(labFlags(drafts, false));
  },

  file() {
    const labs = this.labs();
    return `${JSON.stringify({ lamplight: "progress", format: FORMAT, lessons: this.read(), ...(labs.length && { labs }) }, null, 1)}\n`;
  },

  /**
   * Takes a file in, beside what is remembered already. Returns the name of a sentence, "taken" or "passing" (nothing is
   * stored, so it passes with the page); or why the file is refused: "large", "foreign" or "later".
   */
  async take(file) {
    if (file.size > FILE_BYTES_MAX) return "large";
    let read;
    try {
      read = JSON.parse(await file.text());
    } catch {
      return "foreign";
    }
    if (read?.lamplight !== "progress") return "foreign";
    if (Number.isInteger(read.format) && read.format > FORMAT) return "later";
    if (read.format !== FORMAT || !isObject(read.lessons)) return "foreign";
    const lessons = sift(read.lessons);
    if (Object.keys(read.lessons).length && !Object.keys(lessons).length) return "foreign";
    const labs = siftLabs(Array.isArray(read.labs) ? read.labs : []);
    return this.write(merged({ ...lessons, ...labFlags(labs, true) })) ? "taken" : "passing";
  },
};
