// The download of the script or scenario file that `src` names.

import { PREPARED, posterUrl } from "./poster-url.js";
import { textKey } from "./prepared.ts";
import { say } from "./shell-words.ts";

async function download(url: string | URL, signal: AbortSignal): Promise<string> {
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  const text = await response.text();
  // Some hosts answer a missing file with their home page.
  if (/^\s*(<|$)/.test(text)) throw new Error();
  return text;
}

export class SourceFile {
  readonly src: string;
  readonly #controller = new AbortController();
  text: string | undefined;
  error: Error | undefined;
  /** Undefined once there is a text or an error. */
  pending: Promise<void> | undefined;

  constructor(src: string, lang: string) {
    this.src = src;
    this.pending = this.#load(lang);
  }

  abort(): void {
    this.#controller.abort();
  }

  async #load(lang: string): Promise<void> {
    const { signal } = this.#controller;
    try {
      this.text = await download(this.src, signal).catch(async (error) => {
        // Most site generators do not publish a file beside its page.
        const path = PREPARED?.sources.get(textKey(this.src));
        const copy = path && (await posterUrl(path));
        if (!copy) throw error;
        return download(copy, signal);
      });
    } catch (error) {
      this.error = new Error(`src="${this.src}": ${(error as Error).message || say(lang, "notScript")}`);
    }
    this.pending = undefined;
  }
}
