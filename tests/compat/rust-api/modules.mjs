// @ts-check
// Name resolution across the workspace: which definition each public name of each module refers to.

import { variantOf } from "./signatures.mjs";

/** @import { Json, Located } from "./signatures.mjs" */
/** @typedef {{ key: string, hidden?: boolean }} Binding */

/** Rust has three namespaces. Names and keys end in `()` for values, in `!` for macros, and in nothing for types and modules. */
const SUFFIXES = new Map([
  ...["function", "constant", "static"].map((kind) => /** @type {const} */ ([kind, "()"])),
  ...["macro", "proc_macro", "proc_attribute", "proc_derive"].map((kind) => /** @type {const} */ ([kind, "!"])),
]);

/** @param {string} name @param {string} kind */
const inNamespace = (name, kind) => name + (SUFFIXES.get(kind) ?? "");

/** @param {Json} item */
export const isHidden = (item) => item.attrs.some((/** @type {Json} */ attribute) => /^#\[doc\(.*\bhidden\b/.test(attribute.other ?? ""));

/** @param {Located} parent @returns {Json[]} The items of a module, or the variants of an enum. */
const children = ({ crate, item }) => (item.inner.module?.items ?? item.inner.enum?.variants ?? []).map((/** @type {number} */ id) => crate.index[id]);

/**
 * Every definition by its key, which is the path at which it is defined. A crate that is documented for two targets has two of each.
 * @param {Json[]} crates
 */
export function indexItems(crates) {
  /** @type {Map<string, Located[]>} */
  const items = new Map();
  /** @param {string} key @param {Located} located */
  function visit(key, located) {
    items.set(key, [...(items.get(key) ?? []), located]);
    for (const item of children(located)) {
      if (!item.name || item.inner.extern_crate) continue;
      visit(`${key}::${inNamespace(item.name, variantOf(item.inner)[0])}`, { crate: located.crate, item });
    }
  }
  for (const crate of crates) visit(crate.index[crate.root].name, { crate, item: crate.index[crate.root] });
  return items;
}

/**
 * The public names of a module or enum.
 * @param {Map<string, Located[]>} items
 * @param {string} module
 * @param {string[]} importers The modules whose globs led here. Globs may form a cycle.
 * @returns {Map<string, Binding>}
 */
export function publicNames(items, module, importers = []) {
  /** @type {Map<string, Binding | null>[]} Null stands for a name that is private or ambiguous. */
  const [explicit, globbed] = [new Map(), new Map()];
  for (const parent of importers.includes(module) ? [] : (items.get(module) ?? [])) {
    for (const item of children(parent)) {
      const [kind, inner] = variantOf(item.inner);
      const isPublic = item.visibility === "public" || kind === "variant";
      const hidden = isHidden(item);
      if (kind === "extern_crate") {
        if (isPublic) explicit.set(inner.rename ?? item.name, { key: inner.name, hidden });
      } else if (kind !== "use") {
        const name = inNamespace(item.name, kind);
        // A private `macro_rules!` has textual scope, so it does not shadow anything.
        if (isPublic) explicit.set(name, { key: `${module}::${name}`, hidden });
        else if (kind !== "macro") explicit.set(name, null);
      } else if (isPublic) {
        const target = parent.crate.paths[inner.id] ?? { path: [inner.source], kind: "" };
        const key = inNamespace(target.path.join("::"), target.kind);
        const [definition] = items.get(key) ?? [];
        if (!inner.is_glob) {
          explicit.set(inNamespace(inner.name, target.kind), { key, hidden: hidden || (definition && isHidden(definition.item)) });
        } else if (!definition) {
          explicit.set(`{${key}::*}`, { key, hidden });
        } else {
          for (const [name, binding] of publicNames(items, key, [...importers, module])) {
            const earlier = globbed.get(name);
            const ambiguous = globbed.has(name) && earlier?.key !== binding.key;
            globbed.set(name, ambiguous ? null : { key: binding.key, hidden: (hidden || binding.hidden) && (!earlier || earlier.hidden) });
          }
        }
      }
    }
  }
  return new Map([...new Map([...globbed, ...explicit])].flatMap(([name, binding]) => (binding ? [[name, binding]] : [])));
}
