// What carries an engine: a worker where one is allowed, the thread of the page where not, and Node's own. The same
// module, and the same bytes, whichever it is.

import { EngineFault } from "./engine-fault.ts";
import { ENGINES, ORIGIN, readFile, startWorker } from "./engines.js";
import { importUrl, retryImport } from "./retry-import.js";

/** How long a worker may take to start before the page's own thread is taken instead, in ms. */
const WORKER_START_MS_MAX = 8_000;

export { EngineFault };

const modules = new Map();

/** The module of an engine, fetched and compiled once however many runs want it. */
export function moduleOf(name) {
  if (!modules.has(name)) {
    const started = start(name);
    // One that could not be fetched is tried again by who asks next.
    started.catch(() => modules.delete(name));
    modules.set(name, started);
  }
  return modules.get(name);
}

/** `name` is a built-in protocol, or the URL of the script of a user's engine. */
async function start(name) {
  const place = ENGINES[name] ?? { script: () => importUrl(name), wasm: new URL(name.replace(/\.js$/, "_bg.wasm")) };
  const glue = await retryImport(place.script());
  // An address, or what gives the bytes where they came with the script.
  const wasm = typeof place.wasm === "function" ? await place.wasm() : place.wasm;
  const inNode = typeof process === "object" && Boolean(process.versions?.node) && wasm.protocol === "file:";
  // The small package stores its engines with gzip. The lab engine cannot start synchronously.
  if (wasm.pathname?.endsWith(".bin")) {
    await glue.default({ module_or_path: await unpacked(inNode ? new Response(await readFile(wasm)) : await fetch(wasm)) });
  } else if (inNode && glue.initSync) {
    glue.initSync({ module: await readFile(wasm) });
  } else {
    await glue.default({ module_or_path: inNode ? await readFile(wasm) : wasm });
  }
  return glue;
}

function unpacked(response) {
  if (!response.ok) throw new Error(`Cannot load ${response.url}: HTTP status ${response.status}.`);
  return new Response(response.body.pipeThrough(new DecompressionStream("gzip"))).arrayBuffer();
}

/** Calls one method of an engine. A trap of the WebAssembly is a fault; anything else that is thrown is a refusal. */
export function call(engine, method, args) {
  try {
    return engine[method](...args);
  } catch (error) {
    if (error instanceof WebAssembly.RuntimeError || error instanceof RangeError) {
      throw new EngineFault(String(error.message ?? error));
    }
    throw error;
  }
}

/** An engine in this very thread. */
export async function inThread(name) {
  const { Engine } = await moduleOf(name);
  const engine = new Engine();
  let fault;
  return {
    kind: "thread",
    async call(method, args) {
      if (fault) throw fault;
      try {
        return call(engine, method, args);
      } catch (error) {
        if (error instanceof EngineFault) {
          fault = error;
          // Whoever comes next gets a module of its own, as far as the address allows one.
          modules.delete(name);
        }
        throw error;
      }
    },
    close() {
      try {
        if (!fault) engine.free();
      } catch {
        // Then its memory goes with the page.
      }
      fault ??= new EngineFault("closed");
    },
  };
}

let shared;

/** The worker that all runs of this page share, or undefined where none may start. */
function worker() {
  shared ??= new Promise((resolve) => {
    let one;
    const give = (what) => {
      clearTimeout(late);
      if (!what) one?.terminate();
      resolve(what);
    };
    const late = setTimeout(() => give(), WORKER_START_MS_MAX);
    // A worker of another origin is never allowed, and some browsers report the attempt as an error of the page.
    if (ORIGIN !== globalThis.location?.origin) {
      give();
      return;
    }
    try {
      one = startWorker();
    } catch {
      // Below a policy that allows none.
      give();
      return;
    }
    const waiting = new Map();
    let last = 0;
    const stop = (why) => {
      for (const { refuse } of waiting.values()) refuse(new EngineFault(why));
      waiting.clear();
      shared = undefined;
    };
    one.addEventListener("error", (event) => {
      event.preventDefault?.();
      give();
      stop(event.message || "the worker has stopped");
    });
    one.addEventListener("message", ({ data }) => {
      if (data === "ready") {
        give({
          ask: (request) =>
            new Promise((answer, refuse) => {
              last += 1;
              waiting.set(last, { answer, refuse });
              one.postMessage({ ...request, number: last });
            }),
        });
        return;
      }
      const { number, value, refusal, isFault } = data;
      const asked = waiting.get(number);
      waiting.delete(number);
      if (refusal === undefined) asked?.answer(value);
      else asked?.refuse(isFault ? new EngineFault(refusal) : new Error(refusal));
    });
  });
  return shared;
}

/** An engine in the worker; undefined where there can be none. */
export async function inWorker(name) {
  if (typeof Worker !== "function") return undefined;
  const post = await worker();
  if (!post) return undefined;
  const { scriptUrl, wasm } = ENGINES[name] ?? {};
  const run = await post.ask({ open: name, urls: scriptUrl && { script: scriptUrl.href, wasm: wasm.href } });
  return {
    kind: "worker",
    call: (method, args) => post.ask({ run, method, args }),
    close: () => void post.ask({ run, close: true }).catch(() => {}),
  };
}
