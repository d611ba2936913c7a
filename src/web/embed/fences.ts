// Shows a figure after each `lamplight` code block. The block is only hidden, because a framework may own it.

import { PREPARED } from "./poster-url.js";
import { textKey } from "./prepared.ts";

const HYDRATION_POLL_MS = 50;
const HYDRATION_MS_MAX = 20_000;

/** The blocks that are in the document. */
const shown = new Map<HTMLElement, { script: string; figure: HTMLElement }>();
let hydrated: Promise<void> | undefined;

/** Docusaurus and VitePress expect the server's markup until they have hydrated it. Neither has an event for that. */
async function awaitHydration(): Promise<void> {
  const isPending = () => document.documentElement.dataset.hasHydrated === "false" || ("__VP_HASH_MAP__" in window && !("__vue_app__" in (document.getElementById("app") ?? {})));
  for (let waited = 0; isPending() && waited < HYDRATION_MS_MAX; waited += HYDRATION_POLL_MS) {
    await new Promise((resolve) => setTimeout(resolve, HYDRATION_POLL_MS));
  }
}

/** The text without a highlighter's buttons and line numbers. `innerText` would lose the line breaks of a hidden block. */
function codeOf(node: Node): string {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : "";
  if (node.matches("button, .buttons, nav, .linenos, .lineno, .ln, code ~ code")) return "";
  const text = [...node.childNodes].map(codeOf).join("");
  return node.matches("br, div, tr, .token-line") ? `${text.replace(/(?<!\n)\n+$/, "")}\n` : text;
}

function createFigure(script: string, block: HTMLElement): HTMLElement {
  const figure = Object.assign(document.createElement("lamplight-cluster"), { scenarioFile: script });
  const attributes = PREPARED?.fences.get(textKey(script));
  if (PREPARED && !attributes) console.warn("lamplight: `npx lamplight figures` has not checked this block. Run it again.", block);
  for (const [name, value] of attributes ?? []) figure.setAttribute(name, value);
  // reveal.js has centered the slide around the block, and does so again on a resize.
  if (block.closest(".reveal")) new ResizeObserver(() => requestAnimationFrame(() => dispatchEvent(new Event("resize")))).observe(figure);
  return figure;
}

/** Brings the figures up to date with the blocks that `selector` finds. */
export async function showFences(selector: string): Promise<void> {
  await (hydrated ??= awaitHydration());
  const scripts = new Map<HTMLElement, string>();
  for (const marked of document.querySelectorAll<HTMLElement>(selector)) {
    if (marked.parentElement?.closest(`${selector}, lamplight-cluster`) || marked.isContentEditable) continue;
    // In a table, the line numbers come first.
    const pre = marked.closest("pre") ?? [...marked.querySelectorAll("pre")].at(-1);
    const script = pre && codeOf(pre);
    if (script?.trim()) scripts.set(marked.closest("pre") ?? marked, script.trimEnd());
  }
  for (const [block, { script }] of shown) {
    if (scripts.get(block) === script) continue;
    block.style.removeProperty("display");
    shown.delete(block);
  }
  for (const [block, script] of scripts) {
    const figure = shown.get(block)?.figure ?? createFigure(script, block);
    shown.set(block, { script, figure });
    if (figure.parentNode === block.parentNode) continue;
    figure.dataset.lamplightFence = "";
    block.style.setProperty("display", "none", "important");
    block.after(figure);
  }
  // This includes the figures in a copy of the markup, such as a restored snapshot, which have no script.
  const current = new Set<Element>([...shown.values()].map(({ figure }) => figure));
  for (const figure of document.querySelectorAll("[data-lamplight-fence]")) if (!current.has(figure)) figure.remove();
}
