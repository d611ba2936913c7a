// `<lamplight-analysis>`, the only part of the analysis tools that ships with the page. It loads the rest when it is first shown.

import { html } from "../embed/dom.ts";
import type { View } from "./page.ts";

/** Defined by `src/site/analysis.mjs`. */
declare const ANALYSIS_FILES: { script: string; style: string };

type Tools = typeof import("./main.ts");

let loading: Promise<Tools> | undefined;
let failures = 0;

async function load(): Promise<Tools> {
  const sheet = html("link", { rel: "stylesheet", href: ANALYSIS_FILES.style });
  const styled = new Promise((onload, onerror) => document.head.append(Object.assign(sheet, { onload, onerror })));
  try {
    // Browsers never fetch a URL again once its import has failed.
    const [tools] = await Promise.all([import(ANALYSIS_FILES.script + (failures ? `?retry=${failures}` : "")), styled]);
    return tools;
  } catch (error) {
    sheet.remove();
    failures += 1;
    loading = undefined;
    throw error;
  }
}

class Analysis extends HTMLElement {
  static observedAttributes = ["lang", "protocol", "link", "cursor"];

  #view?: View;

  async connectedCallback() {
    const say = (en: string, zh: string) => (this.lang.startsWith("zh") ? zh : en);
    this.replaceChildren(html("p", { role: "status" }, say("Loading…", "正在加载…")));
    const tools = await (loading ??= load()).catch(() => undefined);
    if (!this.isConnected) return;
    if (tools) {
      this.#view?.close();
      this.#view = tools.mount(this);
      return;
    }
    this.replaceChildren(
      html("p", { role: "alert" }, say("The analysis tools could not be loaded. Check your connection.", "无法加载分析工具。请检查网络连接。")),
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

customElements.define("lamplight-analysis", Analysis);
