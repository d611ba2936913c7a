// A checker or an engine that starts on first use, in a worker if the browser allows one.

import { importUrl, retryImport } from "../embed/retry-import.js";
import { type Call, type ModuleFiles, type Reply, instantiate } from "./instance.ts";
import { say } from "./page.ts";

/** Defined by `src/tools/site/analysis.mjs`. */
declare const ANALYSIS_WORKER: string;

/** How long one slice of a long job should take, in ms. Without a worker, it has to fit in a frame. */
const SLICE_MS = { worker: 100, page: 8 };

/** A sentence for the user. `canRetry` is false if the request itself was wrong. */
export class ModuleError extends Error {
  constructor(
    message: string,
    readonly canRetry: boolean,
  ) {
    super(message);
  }
}

/** Rejects the calls that were pending when their module was stopped. */
export class Stopped extends Error {}

/** Imports one of the site's scripts. If that fails, the user reads `failure` and can try again. */
export function importScript<Exports>(url: string, failure: string): Promise<Exports> {
  return retryImport(importUrl(url)).catch(() => Promise.reject(new ModuleError(failure, true)));
}

interface Pending {
  call: Call;
  resolve(value: unknown): void;
  reject(error: Error): void;
}

/** Makes each instance in the page's thread import a new copy of its script, which holds the module's memory. */
let pageInstances = 0;

export class Module {
  readonly #files: ModuleFiles;
  #pending: Pending[] = [];
  #send?: (call: Call) => void;
  #worker?: Worker;
  /** The instance in the page's thread. It outlives `stop`, because a browser never frees an imported script. */
  #local?: (call: Call) => Promise<Reply>;

  private constructor(name: ModuleFiles["name"], script: string) {
    const { href } = new URL(script, document.baseURI);
    this.#files = { name, script: href, wasm: href.replace(/\.js$/, "_bg.wasm") };
  }

  static checker(protocol: string) {
    const link = document.getElementById(`engine-${protocol}`);
    // A user's engine contains its checker.
    return new Module("Checker", link?.dataset.checker ?? link?.getAttribute("href") ?? "");
  }

  static engine(protocol: string) {
    return new Module("Engine", document.getElementById(`engine-${protocol}`)?.getAttribute("href") ?? "");
  }

  call<Result>(...call: Call): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#pending.push({ call, resolve, reject });
      (this.#send ??= this.#startWorker() ?? this.#startInPage())(call);
    });
  }

  /** Calls a method that returns JSON text. An object is passed as JSON text. */
  async json<Result>(method: string, ...values: unknown[]): Promise<Result> {
    const texts = values.map((value) => (typeof value === "object" ? JSON.stringify(value) : value));
    return JSON.parse((await this.call<string | undefined>(method, ...texts)) ?? "null");
  }

  /** Calls a method with a number of steps and `values`, repeatedly, until `report` returns true. */
  async advance<Progress>(method: string, values: unknown[], report: (progress: Progress) => boolean | Promise<boolean>): Promise<Progress> {
    for (let steps = 200; ; ) {
      const started = performance.now();
      const progress = await this.json<Progress>(method, steps, ...values);
      const ratio = SLICE_MS[this.#worker ? "worker" : "page"] / Math.max(performance.now() - started, 1);
      steps = Math.min(Math.ceil(steps * Math.min(ratio, 4)), 1_000_000);
      if (await report(progress)) return progress;
    }
  }

  /** Stops at once, even in the middle of a call. The next call starts the module again. */
  stop(reason: Error = new Stopped()) {
    this.#worker?.terminate();
    this.#worker = this.#send = undefined;
    for (const { reject } of this.#pending.splice(0)) reject(reason);
  }

  #startWorker() {
    let worker: Worker;
    try {
      worker = new Worker(new URL(ANALYSIS_WORKER, document.baseURI), { type: "module" });
    } catch {
      return undefined;
    }
    this.#worker = worker;
    worker.onmessage = ({ data }) => worker === this.#worker && this.#settle(data);
    // The worker catches the module's errors, so this one means that the worker itself is blocked or missing.
    worker.onerror = (event) => {
      event.preventDefault();
      if (worker !== this.#worker) return;
      worker.terminate();
      this.#worker = undefined;
      this.#send = this.#startInPage();
      for (const { call } of this.#pending) this.#send(call);
    };
    worker.postMessage(this.#files);
    return (call: Call) => worker.postMessage(call);
  }

  #startInPage() {
    const answer = (this.#local ??= instantiate({ ...this.#files, script: `${this.#files.script}?${(pageInstances += 1)}` }));
    // Each call is a task of its own, so that the page can draw and take input between two slices.
    const send = (call: Call) =>
      void setTimeout(async () => {
        const reply = send === this.#send && (await answer(call));
        if (reply && send === this.#send) this.#settle(reply);
      });
    return send;
  }

  #settle(reply: Reply) {
    if ("value" in reply) return this.#pending.shift()?.resolve(reply.value);
    if ("refused" in reply) return this.#pending.shift()?.reject(new ModuleError(reply.refused, false));
    this.#local = undefined;
    const message =
      reply.fault === "load"
        ? say("The module for this protocol could not be loaded. Check your connection.", "无法加载此协议的模块。请检查网络连接。")
        : say("The analysis ran out of memory or hit an internal error. Your run is not affected.", "分析因内存不足或内部错误而停止。你的运行不受影响。");
    this.stop(new ModuleError(message, true));
  }
}
