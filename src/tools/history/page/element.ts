// `<lamplight-history>`. Only this element ships with the page: it loads its content when it is first shown.
// The other side is `src/web/ui/history.rs`.

import { html } from "../../../web/embed/dom.ts";
import type { Panel } from "./panel.ts";
import { button, pageLang, say } from "./parts.ts";

/** Defined by `src/tools/site/history.mjs`. */
declare const HISTORY_FILES: { script: string; style: string };

let loading: Promise<typeof Panel | undefined> | undefined;
let failures = 0;
/** It outlives the dialog, so a check continues while that is closed, and its result is still there afterward. */
let panel: Panel | undefined;

async function load() {
  const sheet = html("link", { rel: "stylesheet", href: HISTORY_FILES.style });
  const styled = new Promise((onload, onerror) => document.head.append(Object.assign(sheet, { onload, onerror })));
  try {
    // Browsers never fetch a URL again once its import has failed.
    const [content] = await Promise.all([import(HISTORY_FILES.script + (failures ? `?retry=${failures}` : "")), styled]);
    return content.Panel;
  } catch {
    sheet.remove();
    failures += 1;
    return (loading = undefined);
  }
}

class HistoryElement extends HTMLElement {
  /** A file that came before the content had loaded. */
  #waiting?: File;

  set file(file: File) {
    if (panel?.element.parentNode === this) panel.open(file);
    else this.#waiting = file;
  }

  async connectedCallback(): Promise<void> {
    this.replaceChildren(html("p", { role: "status" }, say("Loading…", "正在加载…")));
    const Content = await (loading ??= load());
    if (!this.isConnected) return;
    if (!Content) {
      const text = say("The history checker could not be loaded. Check your connection.", "无法加载历史记录检查器。请检查网络连接。");
      return this.replaceChildren(html("p", { role: "alert" }, text), button(say("Try again", "再试一次"), () => this.connectedCallback()));
    }
    const shown = (panel = panel?.lang === pageLang() ? panel : new Content(panel));
    this.replaceChildren(shown.element);
    if (this.#waiting) shown.open(this.#waiting);
    this.#waiting = undefined;
  }
}

customElements.define("lamplight-history", HistoryElement);
