// Reads and checks one file. The page ends this worker afterward, which frees the module's memory.

import type { Failure, Reply, Request } from "./types.ts";

/** Defined by `src/tools/site/history.mjs`. */
declare const HISTORY_CHECKER: string;

const send = (reply: Reply) => self.postMessage(reply);

self.onmessage = async ({ data: { file, options, lang, effort } }: MessageEvent<Request>) => {
  let failure: Failure = "load";
  try {
    const { default: start, Checker } = await import(new URL(HISTORY_CHECKER, import.meta.url).href);
    await start();
    failure = "file";
    // One byte too many is enough for the module to refuse the file.
    const bytes = new Uint8Array(await file.slice(0, Checker.bytes_max() + 1).arrayBuffer());
    failure = "trap";
    const checker = new Checker(bytes, JSON.stringify(options), lang);
    send({ timeline: JSON.parse(checker.timeline()) });
    send({ report: JSON.parse(checker.report(effort)) });
  } catch (error) {
    send(typeof error === "string" ? { refused: error } : { failure });
  }
};
