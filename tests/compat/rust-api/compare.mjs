// @ts-check
// Finds the changes between two APIs that can stop a user's code from compiling.

import { REFERENCE } from "./signatures.mjs";

/** @import { Api, Facts } from "./describe.mjs" */

/** @param {string} text */
const withoutPaths = (text) => text.replace(REFERENCE, "$1").replace(/\b[a-z_][a-z\d_]*::/g, "");

/** @param {string} key */
const nameOf = (key) => key.split("::").at(-1);

/**
 * Follows every released path in both APIs, breadth first, so that each definition is reported under its shortest path.
 * @param {Api} old @param {Api} current
 * @param {string[]} breaks Receives the paths that no longer resolve.
 */
function matchPaths(old, current, breaks) {
  const matches = old.crates.map((crate) => ({ path: crate, before: crate, after: crate }));
  const seen = new Set(old.crates.map((crate) => `${crate} ${crate}`));
  for (const { path, before, after } of matches) {
    const names = current.definitions[after]?.names;
    if (!names) continue;
    for (const [name, { key }] of Object.entries(old.definitions[before]?.names ?? {})) {
      if (!Object.hasOwn(names, name)) {
        breaks.push(`${path}::${name}: the path is missing`);
      } else if (!seen.has(`${key} ${names[name].key}`)) {
        seen.add(`${key} ${names[name].key}`);
        matches.push({ path: `${path}::${name}`, before: key, after: names[name].key });
      }
    }
  }
  return matches;
}

/**
 * Describes each break in one line.
 * @param {Api} old The released API.
 * @param {Api} current
 */
export function compare(old, current) {
  /** @type {string[]} */
  const breaks = [];
  const matches = matchPaths(old, current, breaks);

  /** @type {Map<string, { path: string, after: string }>} Where each released definition is now. */
  const moves = new Map();
  for (const { path, before, after } of matches) if (!moves.has(before)) moves.set(before, { path, after });

  /** A type without a public path is identified by its key or, after a move, by its name. @param {string} key */
  function locate(key) {
    const known = moves.get(key);
    if (known) return known.after;
    const taken = new Set([...moves.values()].map(({ after }) => after));
    const namesakes = Object.keys(current.definitions).filter(
      (other) => nameOf(other) === nameOf(key) && !taken.has(other) && current.definitions[other].kind !== "variant",
    );
    const after = !current.definitions[key] && namesakes.length === 1 ? namesakes[0] : key;
    moves.set(key, { path: key, after });
    return after;
  }

  /** The current spelling of a released type, which may have become an alias. @param {string} key */
  function spelling(key) {
    const target = current.definitions[key]?.facts.target?.is;
    if (!target) return `@{${key}}`;
    return current.definitions[key].facts.generics.is ? target.replace(/<.*/, "") : target;
  }

  /** @param {string} text */
  const translate = (text) => text.replace(REFERENCE, (_, key) => spelling(locate(key)));

  /** @param {(label: string) => string} subjectOf @param {Facts} before @param {Facts} after */
  function compareFacts(subjectOf, before, after) {
    for (const [label, { is = "", requires = [] }] of Object.entries(before)) {
      const report = (/** @type {string} */ change) => breaks.push(`${subjectOf(label)}: ${withoutPaths(label)} ${change}`);
      const fact = after[translate(label)];
      if (!fact) {
        report("is missing");
        continue;
      }
      const now = fact.is ?? "";
      if (translate(is) !== now) {
        const show = withoutPaths(is) === withoutPaths(now) ? (/** @type {string} */ text) => text.replace(REFERENCE, "$1") : withoutPaths;
        report(`changed from \`${show(is)}\` to \`${show(now)}\``);
      }
      const known = requires.map(translate);
      for (const added of fact.requires ?? []) if (!known.includes(added)) report(`now requires \`${withoutPaths(added)}\``);
    }
  }

  // Types that appear only in signatures. If one is gone, the signature that names it reports the break.
  for (const [key, { kind }] of Object.entries(old.definitions)) {
    if (!moves.has(key) && ["struct", "enum", "trait"].includes(kind) && current.definitions[locate(key)]) {
      matches.push({ path: key, before: key, after: locate(key) });
    }
  }

  for (const { path, before, after } of matches) {
    const [was, now] = [old.definitions[before], current.definitions[after]];
    if (!was || !now) {
      if (was && !after.includes("::") && before === after) breaks.push(`${path}: the crate is missing`);
      else if (before !== after) breaks.push(`${path}: changed from ${before} to ${after}`);
      continue;
    }
    if (was.kind !== now.kind) breaks.push(`${path}: changed from ${was.kind} to ${now.kind}`);
    const isNominal = ["struct", "enum", "trait"].includes(was.kind);
    if (isNominal && spelling(after) !== spelling(locate(before))) {
      breaks.push(`${path}: is no longer the same ${was.kind} as ${moves.get(before)?.path}`);
      continue;
    }
    const definition = isNominal ? current.definitions[/^@\{([^}]+)/.exec(spelling(after))?.[1] ?? ""] : now;
    if (definition?.kind === was.kind) compareFacts(() => path, was.facts, definition.facts);
  }

  // The impls of a missing type or trait would only repeat that break.
  const keysIn = (/** @type {string} */ label) => [...label.matchAll(REFERENCE)].map(([, key]) => key);
  const impls = Object.entries(old.impls).filter(([label]) => keysIn(label).every((key) => current.definitions[locate(key)]));
  const ownerOf = (/** @type {string} */ label) => moves.get(keysIn(label.slice(label.indexOf(" for ")))[0] ?? keysIn(label)[0])?.path ?? "";
  compareFacts(ownerOf, Object.fromEntries(impls), current.impls);
  return [...new Set(breaks)].sort();
}

/**
 * Removes the accepted differences, and reports those that are unused or have no reason.
 * @param {string[]} breaks
 * @param {Record<string, string>} accepted The reason for each line.
 */
export function withoutAccepted(breaks, accepted) {
  const unused = Object.keys(accepted).filter((line) => !breaks.includes(line));
  return [...breaks.filter((line) => !accepted[line]), ...unused.map((line) => `Remove this unused entry from accepted.mjs: ${line}`)];
}
