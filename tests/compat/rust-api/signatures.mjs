// @ts-check
// Prints the types in rustdoc's JSON in a canonical form, so that equivalent spellings compare equal: generic parameters are
// numbered, and `Self`, default arguments and the workspace's aliases are expanded.

/** @typedef {any} Json A node of rustdoc's JSON, as the crate `rustdoc-types` defines it. */
/** @typedef {{ crate: Json, item: Json }} Located An item, and the crate in which its IDs are valid. */

/** A workspace type or trait in a signature: `@{where::it::is::Defined}`. */
export const REFERENCE = /@\{([^}]+)\}/g;

/**
 * The variant of a serialized Rust enum, and its content.
 * @param {Json} node
 * @returns {[string, Json]}
 */
export const variantOf = (node) => (typeof node === "string" ? [node, undefined] : Object.entries(node)[0]);

/** @param {string[]} list */
const angled = (list) => (list.length ? `<${list.join(", ")}>` : "");

/**
 * Sorts by name and not by path, so that a move does not change the order.
 * @param {string[]} list
 */
export function sortedByName(list) {
  const name = (/** @type {string} */ text) => text.replace(/\w+::/g, "");
  return [...new Set(list)].sort((a, b) => Number(name(a) > name(b)) - Number(name(a) < name(b)));
}

/** @param {Json} generics @returns {Json[]} The parameters, except those that stand for `impl Trait` arguments. */
const declared = (generics) => generics.params.filter((/** @type {Json} */ param) => !param.kind.type?.is_synthetic);

/** The generic parameters in effect at some point in a crate. */
export class Scope {
  /**
   * @param {Map<string, Located[]>} items The workspace's definitions by path.
   * @param {Json} crate
   * @param {Map<string, string>} names What to print for each generic parameter, and for `Self`.
   */
  constructor(items, crate, names = new Map()) {
    this.items = items;
    this.crate = crate;
    this.names = names;
  }

  /** @param {Json} generics */
  enter(generics) {
    const names = new Map(this.names);
    for (const { name, kind } of declared(generics)) {
      const prefix = kind.lifetime ? "'l" : "T";
      const taken = [...names].filter(([key, value]) => key !== "Self" && value.startsWith(prefix));
      names.set(name, prefix + taken.length);
    }
    return new Scope(this.items, this.crate, names);
  }

  /** @param {string} type */
  withSelf(type) {
    return new Scope(this.items, this.crate, new Map(this.names).set("Self", type));
  }

  /** @param {string} name */
  name(name) {
    return this.names.get(name) ?? name;
  }

  /** @param {Json} generics */
  parameters(generics) {
    return angled(declared(generics).map(({ name, kind }) => this.name(name) + (kind.const ? `: ${this.type(kind.const.type)}` : "")));
  }

  /**
   * One string per bound, whether it is inline, in a `where` clause, or the implicit `Sized`.
   * @param {Json} generics
   */
  predicates(generics) {
    /** @type {string[]} */
    const all = [];
    const add = (/** @type {string} */ subject, /** @type {string[]} */ bounds) => all.push(...bounds.map((bound) => `${subject}: ${bound}`));
    const lifetimes = (/** @type {string[]} */ names) => names.map((name) => this.name(name));
    for (const { name, kind } of declared(generics)) {
      if (kind.type) add(this.name(name), ["core::marker::Sized", ...this.bounds(kind.type.bounds)]);
      if (kind.lifetime) add(this.name(name), lifetimes(kind.lifetime.outlives));
    }
    for (const { bound_predicate: bound, lifetime_predicate: lifetime } of generics.where_predicates) {
      const inner = this.enter({ params: bound?.generic_params ?? [] });
      if (bound) add(inner.type(bound.type), inner.bounds(bound.bounds));
      if (lifetime) add(this.name(lifetime.lifetime), lifetimes(lifetime.outlives));
    }
    return sortedByName(all.filter((text) => !text.includes(": ?") && !all.includes(text.replace(": ", ": ?"))));
  }

  /** @param {Json[]} bounds @returns {string[]} */
  bounds(bounds) {
    return sortedByName(
      bounds.map(variantOf).map(([kind, bound]) => {
        if (kind === "outlives") return this.name(bound);
        if (kind === "use") return `use<${bound.map((/** @type {Json} */ captured) => this.name(variantOf(captured)[1])).join(", ")}>`;
        return (bound.modifier === "maybe" ? "?" : "") + this.enter({ params: bound.generic_params }).path(bound.trait);
      }),
    );
  }

  /** @param {Json[]} inputs @param {Json} output */
  call(inputs, output) {
    const result = output ? this.type(output) : "()";
    return `(${inputs.map((input) => this.type(input)).join(", ")})${result === "()" ? "" : ` -> ${result}`}`;
  }

  /** @param {Json} signature */
  signature({ inputs, output }) {
    return this.call(inputs.map((/** @type {Json} */ [, type]) => type), output);
  }

  /** @param {Json} argument @returns {string} */
  argument(argument) {
    const [kind, value] = variantOf(argument);
    if (kind === "type") return this.type(value);
    return this.name(value?.expr ?? value ?? "_");
  }

  /** @param {Json} path @returns {string} */
  path({ id, path, args }) {
    const key = this.crate.paths[id]?.path.join("::") ?? path;
    const [target] = this.items.get(key) ?? [];
    const name = target ? `@{${key}}` : key;
    if (args?.parenthesized) return name + this.call(args.parenthesized.inputs, args.parenthesized.output);

    /** @type {{ args: Json[], constraints: Json[] }} */
    const given = args?.angle_bracketed ?? { args: [], constraints: [] };
    const lifetimes = given.args.filter((argument) => argument.lifetime).map((argument) => this.argument(argument));
    const types = given.args.filter((argument) => !argument.lifetime).map((argument) => this.argument(argument));
    if (target) {
      const [kind, inner] = variantOf(target.item.inner);
      const definition = new Scope(this.items, target.crate);
      const params = declared(inner.generics);
      params.filter((param) => param.kind.lifetime).forEach((param, at) => definition.names.set(param.name, lifetimes[at] ?? "'_"));
      params.filter((param) => !param.kind.lifetime).forEach((param, at) => {
        types[at] ??= param.kind.type?.default ? definition.type(param.kind.type.default) : (param.kind.const?.default ?? "_");
        definition.names.set(param.name, types[at]);
      });
      if (kind === "type_alias") return definition.type(inner.type);
    }
    const constraints = given.constraints.map(({ name, binding: { equality, constraint } }) =>
      equality ? `${name} = ${this.argument(equality)}` : `${name}: ${this.bounds(constraint).join(" + ")}`,
    );
    return name + angled([...lifetimes.filter((lifetime) => lifetime !== "'_"), ...types, ...sortedByName(constraints)]);
  }

  /** @param {Json} type @returns {string} */
  type(type) {
    const [kind, it] = variantOf(type);
    switch (kind) {
      case "primitive":
        return it;
      case "generic":
        return this.name(it);
      case "resolved_path":
        return this.path(it);
      case "tuple":
        return `(${it.map((/** @type {Json} */ part) => this.type(part)).join(", ")}${it.length === 1 ? "," : ""})`;
      case "slice":
        return `[${this.type(it)}]`;
      case "array":
        return `[${this.type(it.type)}; ${this.name(it.len)}]`;
      case "borrowed_ref": {
        const lifetime = this.name(it.lifetime ?? "'_");
        return `&${lifetime === "'_" ? "" : `${lifetime} `}${it.is_mutable ? "mut " : ""}${this.type(it.type)}`;
      }
      case "raw_pointer":
        return `*${it.is_mutable ? "mut" : "const"} ${this.type(it.type)}`;
      case "function_pointer":
        return `${it.header.is_unsafe ? "unsafe " : ""}fn${this.enter({ params: it.generic_params }).signature(it.sig)}`;
      case "impl_trait":
        return `impl ${this.bounds(it).join(" + ")}`;
      case "dyn_trait": {
        const traits = it.traits.map((/** @type {Json} */ bound) => ({ trait_bound: bound }));
        return `dyn ${this.bounds(it.lifetime ? [...traits, { outlives: it.lifetime }] : traits).join(" + ")}`;
      }
      case "qualified_path": {
        // The shorthand `T::Name` omits the trait's arguments, so they are never printed.
        const trait = it.trait ? ` as ${this.path({ ...it.trait, args: null }).replace(/<.*/, "")}` : "";
        const args = (it.args?.angle_bracketed?.args ?? []).map((/** @type {Json} */ argument) => this.argument(argument));
        return `<${this.type(it.self_type)}${trait}>::${it.name}${angled(args)}`;
      }
      default:
        throw new Error(`Unsupported type in rustdoc's JSON: ${JSON.stringify(type)}`);
    }
  }
}
