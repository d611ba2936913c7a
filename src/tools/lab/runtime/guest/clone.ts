// Runs inside QuickJS, which has no `structuredClone`.

function refuse(what: string): never {
  throw Object.assign(new Error(`${what} could not be cloned`), { name: "DataCloneError" });
}

/** A copy of an object whose properties are not cloned, if it is one. */
function copyBuiltIn(value: object, clone: <T>(value: T) => T): object | undefined {
  if (value instanceof Date) return new Date(value);
  if (value instanceof RegExp) return new RegExp(value);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (ArrayBuffer.isView(value)) return Reflect.construct(value.constructor, [clone(value.buffer), value.byteOffset, "length" in value ? value.length : value.byteLength]);
  if (value instanceof Number || value instanceof String || value instanceof Boolean) return Object(value.valueOf());
  if (value instanceof Promise || value instanceof WeakMap || value instanceof WeakSet) refuse(String(value));
  if (!(value instanceof Error)) return undefined;
  const Class = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError].find(({ name }) => name === value.name) ?? Error;
  return Object.assign(new Class(value.message), { stack: value.stack });
}

function structuredClone(root: unknown) {
  const copies = new Map<unknown, unknown>();
  function clone<T>(value: T): T {
    if (typeof value === "function" || typeof value === "symbol") refuse(typeof value);
    if (typeof value !== "object" || value === null) return value;
    if (copies.has(value)) return copies.get(value) as T;
    const builtIn = copyBuiltIn(value, clone);
    const copy = builtIn ?? (value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? new Array(value.length) : {});
    copies.set(value, copy);
    if (value instanceof Map) for (const [key, item] of value) (copy as typeof value).set(clone(key), clone(item));
    else if (value instanceof Set) for (const item of value) (copy as typeof value).add(clone(item));
    // An assignment would lose the key "__proto__".
    else if (!builtIn) for (const [key, item] of Object.entries(value)) Object.defineProperty(copy, key, { value: clone(item), writable: true, enumerable: true, configurable: true });
    return copy as T;
  }
  return clone(root);
}

export const create = () => structuredClone;
