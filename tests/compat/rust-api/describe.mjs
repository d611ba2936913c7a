// @ts-check
// Turns rustdoc's JSON into the facts that a user of the crates can rely on.

import { indexItems, isHidden, publicNames } from "./modules.mjs";
import { REFERENCE, Scope, sortedByName, variantOf } from "./signatures.mjs";

/** @import { Json } from "./signatures.mjs" */
/** @import { Binding } from "./modules.mjs" */

/**
 * @typedef {object} Fact A later version must keep the fact, with the same `is`, and with no additions to `requires`.
 * @property {string} [is] A type or signature.
 * @property {string[]} [requires] What the user must supply: bounds, the arms of a match, the items of an impl.
 * @property {boolean} [hidden]
 */
/** @typedef {Record<string, Fact>} Facts By label. */
/** @typedef {{ kind: string, hidden?: boolean, names?: Record<string, Binding>, facts: Facts }} Definition */
/** @typedef {{ crates: string[], definitions: Record<string, Definition>, impls: Facts }} Api */

export const FORMAT_VERSION = 57;

/** rustdoc lists these, but stable code cannot name them. */
const UNSTABLE_TRAITS = /^core::\w+::(Freeze|UnsafeUnpin|TrivialClone)$/;

/** @param {Json} item */
const isExhaustive = (item) => !item.attrs.includes("non_exhaustive");

/** @param {Scope} scope @param {number[]} ids @returns {Json[]} */
const lookUp = (scope, ids) => ids.map((id) => scope.crate.index[id]);

/** @param {string} text */
const references = (text) => [...text.matchAll(REFERENCE)].map(([, key]) => key);

/**
 * The facts of a function, constant, static or associated type.
 * @param {Scope} outer @param {string} label @param {Json} item
 * @param {string[]} inherited The bounds of the enclosing impl.
 * @returns {Facts}
 */
function memberFacts(outer, label, item, inherited = []) {
  const [kind, inner] = variantOf(item.inner);
  const hidden = isHidden(item);
  if (!inner.generics) {
    return { [label]: { is: (inner.is_mutable ? "mut " : "") + outer.type(inner.type).replaceAll("&'static ", "&"), requires: inherited, hidden } };
  }
  const scope = outer.enter(inner.generics);
  const parameters = scope.parameters(inner.generics);
  const requires = [...inherited, ...scope.predicates(inner.generics)];
  if (kind === "assoc_type") return { [label]: { is: `type${parameters}: ${scope.bounds(inner.bounds).join(" + ")}`, requires, hidden } };

  const { is_async, is_const, is_unsafe } = inner.header;
  const is = `${is_async ? "async " : ""}${inner.sig.inputs[0]?.[0] === "self" ? "method" : "fn"}${parameters}${scope.signature(inner.sig)}`;
  return { [label]: { is, requires: is_unsafe ? [...requires, "unsafe"] : requires, hidden }, ...(is_const && { [`const ${label}`]: { hidden } }) };
}

/**
 * The fields of a struct or variant, and whether users can construct and destructure it.
 * @param {Scope} scope @param {Json} item
 * @returns {Facts}
 */
function fieldFacts(scope, item) {
  const [kind, inner] = variantOf(item.inner);
  const [form, content] = variantOf(inner.kind);
  const all = lookUp(scope, content?.fields ?? content ?? []);
  const fields = all.filter((field) => field && (kind === "variant" || field.visibility === "public"));
  const prefix = kind === "variant" ? `variant ${item.name} ` : "";
  /** @type {Facts} */
  const facts = {};
  for (const field of fields) {
    facts[`${prefix}field ${field.name}`] = { is: scope.type(field.inner.struct_field), hidden: isHidden(item) || isHidden(field) };
  }
  if (isExhaustive(item) && fields.length === all.length && !content?.has_stripped_fields) {
    facts[`${prefix}exhaustive pattern`] = {
      is: content ? (form === "tuple" ? "tuple" : "braces") : "unit",
      requires: fields.map((field) => `field ${field.name}`),
      hidden: [item, ...fields].some(isHidden),
    };
  }
  return facts;
}

/** @param {Scope} scope @param {Json} item @returns {Facts} */
function enumFacts(scope, item) {
  const variants = lookUp(scope, item.inner.enum.variants);
  /** @type {Facts} */
  const facts = {};
  for (const variant of variants) Object.assign(facts, { [`variant ${variant.name}`]: { hidden: isHidden(variant) } }, fieldFacts(scope, variant));
  if (isExhaustive(item)) facts["exhaustive match"] = { requires: variants.map(({ name }) => `variant ${name}`), hidden: variants.some(isHidden) };
  return facts;
}

/** @param {Scope} scope @param {Json} trait @returns {Facts} */
function traitFacts(scope, trait) {
  const members = lookUp(scope, trait.items);
  const supertraits = scope.bounds(trait.bounds).map((bound) => `supertrait ${bound}`);
  const required = members.filter(({ inner }) => !(inner.function?.has_body || inner.assoc_const?.value || inner.assoc_type?.type));
  /** @type {Facts} */
  const facts = { "an implementation": { requires: [...supertraits, ...required.map(({ name }) => `item ${name}`), ...(trait.is_unsafe ? ["unsafe"] : [])] } };
  for (const supertrait of supertraits) facts[supertrait] = {};
  if (trait.is_dyn_compatible) facts["dyn compatibility"] = {};
  for (const member of members) {
    const label = `item ${member.name}`;
    const { is, requires = [], hidden } = memberFacts(scope, label, member)[label];
    // A stricter bound breaks callers, and a looser one breaks implementations.
    facts[label] = { is: requires.length ? `${is} where ${requires.join(", ")}` : is, hidden };
  }
  return facts;
}

/** @param {string} source rustdoc prints each rule as `MATCHER => { ... };`. @returns {Facts} */
function macroFacts(source) {
  const matchers = source.slice(source.indexOf("{") + 1).split(/=> \{ \.\.\. \};?/).slice(0, -1);
  return Object.fromEntries(matchers.map((matcher) => [`rule ${matcher.replace(/\$\w+\s*:/g, "$").replace(/\s+/g, " ").trim()}`, {}]));
}

/** @param {Scope} outer @param {string} key @param {Json} item @returns {Facts} */
function definitionFacts(outer, key, item) {
  const [kind, inner] = variantOf(item.inner);
  if (kind === "module" || kind === "variant") return {};
  if (kind === "macro") return macroFacts(inner);
  if (kind === "proc_macro") return { form: { is: inner.kind } };
  if (["function", "constant", "static"].includes(kind)) return memberFacts(outer, "signature", item);

  const scope = outer.enter(inner.generics);
  const parameters = scope.parameters(inner.generics);
  /** @type {Facts} */
  const facts = { generics: { is: parameters, requires: scope.predicates(inner.generics) } };
  for (const { name, kind } of inner.generics.params) {
    if (kind.type?.default) facts[`default of ${scope.name(name)}`] = { is: scope.type(kind.type.default) };
  }
  const inside = scope.withSelf(`@{${key}}${parameters}`);
  if (kind === "struct") return { ...facts, ...fieldFacts(inside, item) };
  if (kind === "enum") return { ...facts, ...enumFacts(inside, item) };
  if (kind === "trait") return { ...facts, ...traitFacts(scope, inner) };
  if (kind === "type_alias") return { ...facts, target: { is: scope.type(inner.type) } };
  throw new Error(`${key}: unsupported kind of item "${kind}"`);
}

/** @param {Api} api @param {Scope} outer @param {Json} item */
function addImpl(api, outer, item) {
  const { impl } = item.inner;
  // rustdoc repeats each blanket impl for every type that it covers.
  if (impl.blanket_impl || impl.is_negative) return;
  const generic = outer.enter(impl.generics);
  const self = generic.type(impl.for);
  const scope = generic.withSelf(self);
  const requires = scope.predicates(impl.generics);
  const members = lookUp(scope, impl.items);
  if (impl.trait) {
    const trait = scope.path(impl.trait);
    const types = members.flatMap(({ name, inner: { assoc_type: it } }) => (it ? [`${name} = ${scope.enter(it.generics).type(it.type)}`] : []));
    // Derive macros put their impls in hidden constants, and may hide the impls as well.
    const hidden = isHidden(item) && !item.attrs.includes("automatically_derived");
    if (!UNSTABLE_TRAITS.test(trait)) api.impls[`impl ${trait} for ${self}`] = { is: sortedByName(types).join(", "), requires, hidden };
    return;
  }
  const owner = api.definitions[references(self)[0]];
  for (const member of members.filter(({ visibility }) => owner && visibility === "public")) {
    const facts = memberFacts(scope, `${self}::${member.name}`, member, requires);
    for (const [label, fact] of Object.entries(facts)) owner.facts[label] = { ...fact, hidden: fact.hidden || isHidden(item) };
  }
}

/**
 * Describes every definition, including private and hidden ones: hiding a released item does not break its users.
 * @param {Json[]} crates The output of rustdoc with `--document-private-items --document-hidden-items`.
 * @returns {Api}
 */
export function describe(crates) {
  const items = indexItems(crates);
  /** @type {Api} */
  const api = { crates: [...new Set(crates.map((crate) => crate.index[crate.root].name))].sort(), definitions: {}, impls: {} };
  for (const [key, [{ crate, item }]] of items) {
    const [kind] = variantOf(item.inner);
    const names = kind === "module" ? Object.fromEntries(publicNames(items, key)) : undefined;
    api.definitions[key] = { kind, hidden: isHidden(item), names, facts: definitionFacts(new Scope(items, crate), key, item) };
  }
  for (const crate of crates) {
    for (const item of Object.values(crate.index)) if (item.inner.impl && item.crate_id === 0) addImpl(api, new Scope(items, crate), item);
  }
  return api;
}

/** The conformance suite says that it is not released. The others are development tools and examples, which users copy. */
const UNRELEASED_CRATES = ["lamplight_testkit", "lamplight_sweep", "lamplight_workspace_hack", "raft_guest", "register"];

/**
 * The part of an API that a release covers: what is not hidden, and is reachable by a public path or through a signature.
 * @param {Api} api
 * @returns {Api}
 */
export function released(api) {
  /** @type {Api} */
  const kept = { crates: api.crates.filter((name) => !UNRELEASED_CRATES.includes(name)), definitions: {}, impls: {} };
  /** @template {{ hidden?: boolean }} T @param {Record<string, T>} record */
  const visible = (record) => Object.fromEntries(Object.entries(record).filter(([, { hidden }]) => !hidden));
  /** @param {string} key */
  function keep(key) {
    const definition = api.definitions[key];
    if (!definition || definition.hidden || kept.definitions[key]) return;
    const { names, facts } = (kept.definitions[key] = { ...definition, names: definition.names && visible(definition.names), facts: visible(definition.facts) });
    for (const binding of Object.values(names ?? {})) keep(binding.key);
    for (const { is = "" } of Object.values(facts)) references(is).forEach(keep);
  }
  kept.crates.forEach(keep);
  // The associated types of an impl can make more types reachable, and so more impls.
  const remaining = Object.entries(visible(api.impls));
  for (;;) {
    const found = remaining.filter(([label]) => !kept.impls[label] && references(label).every((key) => kept.definitions[key]));
    if (!found.length) return kept;
    for (const [label, fact] of found) {
      kept.impls[label] = fact;
      // The messages and properties of the workbench's components have no public path, and are its own business.
      if (!/\bComponent\b/.test(label)) references(fact.is ?? "").forEach(keep);
    }
  }
}
