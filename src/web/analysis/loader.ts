// `<lamplight-analysis>`, `<lamplight-animation>` and `<lamplight-lab>`. Only these elements ship with the page:
// each loads its content when it is first shown.

import { html } from "../embed/dom.ts";
import type { View } from "./page.ts";

type Files = { script: string; style: string };
type Content = { mount(host: HTMLElement): View };

/** Defined by `src/tools/site/analysis.mjs` and `src/tools/site/labs/panel.mjs`. */
declare const ANALYSIS_FILES: Files;
declare const ANIMATION_FILES: Files;
declare const LAB_FILES: Files;

/** A function that loads the files once, and again after a failure. */
function loaderOf({ script, style }: Files) {
  let loading: Promise<Content> | undefined;
  let failures = 0;
  const load = async (): Promise<Content> => {
    const sheet = html("link", { rel: "stylesheet", href: style });
    const styled = new Promise((onload, onerror) => document.head.append(Object.assign(sheet, { onload, onerror })));
    try {
      // Browsers never fetch a URL again once its import has failed.
      const [content] = await Promise.all([import(script + (failures ? `?retry=${failures}` : "")), styled]);
      return content;
    } catch (error) {
      sheet.remove();
      failures += 1;
      loading = undefined;
      throw error;
    }
  };
  return () => (loading ??= load());
}

abstract class Lazy extends HTMLElement {
  static observedAttributes = ["lang", "protocol", "link", "cursor", "lines"];

  abstract load: () => Promise<Content>;
  /** What to say if that fails, in English and Chinese. */
  abstract failure: readonly [string, string];
  #view?: View;

  async connectedCallback() {
    const say = (en: string, zh: string) => (this.lang.startsWith("zh") ? zh : en);
    this.replaceChildren(html("p", { role: "status" }, say("Loading…", "正在加载…")));
    const tools = await this.load().catch(() => undefined);
    if (!this.isConnected) return;
    if (tools) {
      this.#view?.close();
      this.#view = tools.mount(this);
      return;
    }
    this.replaceChildren(
      html("p", { role: "alert" }, say(...this.failure)),
      html("button", { type: "button", className: "boxed", onclick: () => this.connectedCallback() }, say("Try again", "再试一次")),
    );
  }

  attributeChangedCallback() {
    // The page sets attributes one at a time, and they make sense only together.
    queueMicrotask(() => this.#view?.update());
  }

  disconnectedCallback() {
    this.#view?.close();
    this.#view = undefined;
  }
}

function define(name: string, files: Files, failure: readonly [string, string]) {
  const load = loaderOf(files);
  customElements.define(name, class extends Lazy {
    load = load;
    failure = failure;
  });
}

define("lamplight-analysis", ANALYSIS_FILES, ["The analysis tools could not be loaded. Check your connection.", "无法加载分析工具。请检查网络连接。"]);
define("lamplight-animation", ANIMATION_FILES, ["The animation export could not be loaded. Check your connection.", "无法加载动图导出功能。请检查网络连接。"]);
define("lamplight-lab", LAB_FILES, ["The lab could not be loaded. Check your connection.", "无法加载实验。请检查网络连接。"]);
