// Starts the engine of a protocol for the page: in a worker, so that the page draws and answers while a run is computed, or in the page's
// own thread where the browser or a policy allows no worker. The same file is the worker and what talks to it. `src/tools/site/build-site.mjs`
// writes into the document where each engine is.

/** How long a worker may take to say anything before the page does without, in ms. */
const START_MS_MAX = 8_000;

/** Starts an engine in this thread. `script` and `module` are addresses. */
async function start({ script, module }) {
  const fetched = fetch(module);
  // Whoever waits for it hears what is wrong, and nobody else.
  fetched.catch(() => {});
  const glue = await import(script);
  await glue.default({ module_or_path: fetched });
  return new glue.Engine();
}

/** The worker: answers requests in their order. */
function serve() {
  let engine;
  self.postMessage("here");
  self.onmessage = async ({ data }) => {
    try {
      if (data instanceof Uint8Array) {
        const answer = engine.ask(data);
        self.postMessage(answer, [answer.buffer]);
      } else {
        engine = await start(data);
        self.postMessage("ready");
      }
    } catch (error) {
      self.postMessage({ fault: String(error) });
    }
  };
}

// The page's side.

/** How often an engine of this thread was started anew after a fault: a module that is imported under another address is another one. */
let started = 0;
/** A worker that starts an engine; nothing where there can be none. */
function begin(what) {
  try {
    const worker = new Worker(import.meta.url, { type: "module" });
    worker.postMessage(what);
    return worker;
  } catch {
    return undefined;
  }
}

/** The engine that starts in a worker, or nothing if it does not. What was `heard` of it before is in its order. */
function inWorker(worker, heard = []) {
  if (!worker || worker.isGone) return undefined;
  return new Promise((resolve) => {
    /** Who waits for an answer, in the order of their requests. */
    const waiting = [];
    const stop = (why) => {
      worker.terminate();
      for (const { reject } of waiting.splice(0)) reject(why);
      resolve(undefined);
    };
    const late = setTimeout(() => stop("late"), START_MS_MAX);
    worker.onerror = (event) => {
      // It is dealt with here, and would be reported as an error of the page otherwise.
      event.preventDefault?.();
      stop(event.message ?? "the worker has stopped");
    };
    worker.onmessage = ({ data }) => {
      clearTimeout(late);
      if (data instanceof Uint8Array) waiting.shift()?.resolve(data);
      else if (data.fault) stop(data.fault);
      else if (data === "ready") {
        resolve({
          ask: (request) =>
            new Promise((resolve, reject) => {
              waiting.push({ resolve, reject });
              // A copy, because the request lies in the page's memory.
              const copy = request.slice();
              worker.postMessage(copy, [copy.buffer]);
            }),
          free: () => stop("the engine was released"),
        });
      }
    };
    for (const data of heard) worker.onmessage({ data });
  });
}

/** The protocols that `lamplight serve --engine` has written into the document, in the form of the catalogue's. */
export function addedProtocols() {
  return [...document.querySelectorAll("link[rel=engine][data-protocol]")].map((link) => JSON.parse(link.dataset.protocol));
}

/** The engine of the first run, which began before anything else (`early.js`). */
let first = globalThis.firstEngine;

/**
 * An engine for the protocol, or nothing if it could not be fetched or started. One that is started `afresh` shares nothing with others.
 */
export async function load(protocol, afresh) {
  // While `make serve` is still building, this waits for the engine (`src/tools/site/live/client.js`).
  await globalThis.lamplightEngineBuilt?.(protocol);
  const place = document.getElementById(`engine-${protocol}`);
  const begun = first;
  first = undefined;
  const isIt = begun?.place === place && !afresh;
  if (!isIt) begun?.worker.terminate();
  try {
    if (afresh) started += 1;
    const what = { script: place.href, module: new URL(place.dataset.wasm, document.baseURI).href };
    const engine = await (isIt ? inWorker(begun.worker, begun.heard) : inWorker(begin(what)));
    return engine ?? (await start({ ...what, script: started ? `${what.script}?${started}` : what.script }));
  } catch (error) {
    console.warn(`The engine of ${protocol} could not be loaded:`, error);
    return null;
  }
}

if (typeof WorkerGlobalScope !== "undefined" && self instanceof WorkerGlobalScope) serve();
