// The page's side of `worker.ts`.

import { say } from "../../../web/analysis/page.ts";
import type { Call } from "../runtime/types.ts";

/** Defined by `src/tools/site/labs/panel.mjs`. */
declare const LAB_WORKER: string;

/** Rejects the calls that were pending when the grader was stopped. */
export class Stopped extends Error {}

export class Grader {
  #worker?: Worker;
  #pending = new Set<(error: Error) => void>();

  grade = <Result>(call: Call, lang: string) =>
    new Promise<Result>((resolve, reject) => {
      const script = document.querySelector<HTMLLinkElement>("#engine-lab")?.href;
      const { port1, port2 } = new MessageChannel();
      this.#worker ??= new Worker(LAB_WORKER, { type: "module" });
      this.#worker.onerror = (event) => {
        event.preventDefault();
        this.stop(new Error(say("The checker could not be loaded. Check your connection.", "无法加载检查器。请检查网络连接。")));
      };
      this.#pending.add(reject);
      port1.onmessage = ({ data }) => {
        port1.close();
        // After a failed download or a trap, only a new worker can try again.
        if ("error" in data) return this.stop(new Error(data.error));
        this.#pending.delete(reject);
        resolve(data.value);
      };
      this.#worker.postMessage({ script, call, lang }, [port2]);
    });

  stop(reason = new Stopped()) {
    this.#worker?.terminate();
    this.#worker = undefined;
    for (const reject of this.#pending) reject(reason);
    this.#pending.clear();
  }
}
