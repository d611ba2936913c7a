// What `lamplight/element` exports besides the element. The loader must stay small, so cluster.js is imported on first use.

export { EngineFault } from "./engine-fault.ts";
export { protocols } from "./protocol-names.js";

/** A lazy substitute for the class in cluster.js. It supports `open` and `instanceof`. */
export const Cluster = {
  open: async (source?: object) => (await import("./cluster.js")).Cluster.open(source),
  [Symbol.hasInstance]: (value: unknown) => Symbol.for("lamplight.Cluster") in Object(value),
};
