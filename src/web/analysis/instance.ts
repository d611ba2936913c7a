// Starts a WebAssembly module, in a worker or in the page's thread, and calls its methods.

export interface ModuleFiles {
  script: string;
  wasm: string;
  /** The class that the module exports. */
  name: "Checker" | "Engine";
}

export type Call = [method: string, ...values: unknown[]];

/** `refused` is the module's sentence about a bad request. After a `fault`, the instance is unusable. */
export type Reply = { value: unknown } | { refused: string } | { fault: "load" | "trap" };

type Instance = Record<string, (...values: unknown[]) => unknown>;

/** Returns a function that answers calls in order. */
export function instantiate({ script, wasm, name }: ModuleFiles): (call: Call) => Promise<Reply> {
  const started = (async (): Promise<Instance> => {
    const glue = await import(script);
    await glue.default({ module_or_path: wasm });
    return new glue[name]();
  })().catch(() => undefined);
  return async ([method, ...values]) => {
    const instance = await started;
    if (!instance) return { fault: "load" };
    try {
      return { value: instance[method](...values) };
    } catch (error) {
      if (typeof error === "string") return { refused: error };
      return error instanceof Error && error.name === "Error" ? { refused: error.message } : { fault: "trap" };
    }
  };
}
