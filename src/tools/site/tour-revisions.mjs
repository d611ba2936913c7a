// @ts-check
// A tour's URL names a stop or a cell of the strip by its number, in one revision of the script.
// docs/reference/SAVED_RUNS.md says when a tour needs a new revision.

import { existsSync, readFileSync } from "node:fs";

/**
 * For each place of one revision, the number of the equivalent place in the next one. Numbers count from 1. A cell without an
 * equivalent has 0, and its URL opens at its stop.
 * @typedef {{ stop: number[], whatif: number[] }} Change
 */

/**
 * The changes of the tour in this file, oldest first. `raft.revisions.json` lists those of `raft.lamp`.
 * @param {string} file
 * @returns {Change[]}
 */
export function readChanges(file) {
  const list = file.replace(/\.lamp$/, ".revisions.json");
  return existsSync(list) ? JSON.parse(readFileSync(list, "utf8")) : [];
}

/**
 * Today's number for each stop or cell of a revision, which counts from 1.
 * @param {Change[]} changes
 * @param {number} revision
 * @param {keyof Change} kind
 */
export function placesToday(changes, revision, kind) {
  const [first, ...later] = changes.slice(revision - 1).map((change) => change[kind]);
  return first.map((place) => later.reduce((number, next) => next[number - 1] ?? 0, place));
}

/**
 * The attributes of a tour's `<link>`, which `src/web/ui/tours.rs` reads.
 * @param {Change[]} changes
 */
export function revisionAttributes(changes) {
  const kinds = /** @type {const} */ (["stop", "whatif"]);
  const places = changes.flatMap((_, at) => kinds.map((kind) => ` data-${kind}-${at + 1}="${placesToday(changes, at + 1, kind).join(" ")}"`));
  return ` data-revision="${changes.length + 1}"${places.join("")}`;
}
