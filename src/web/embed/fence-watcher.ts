// Watches a page for code blocks in the language `lamplight`. fences.ts, which turns them into figures, loads with the first one.

import { FENCE_SELECTOR as FENCE } from "./fence-marks.ts";
import { retryImport } from "./retry-import.js";

export function watchFences(): void {
  let fences: typeof import("./fences.ts") | undefined;
  let isQueued = false;
  const update = async () => {
    isQueued = false;
    if (document.readyState === "loading" || !(fences || document.querySelector(FENCE))) return;
    fences ??= await retryImport(import("./fences.ts"));
    await fences.showFences(FENCE);
  };
  const queue = () => {
    if (!isQueued) requestAnimationFrame(update);
    isQueued = true;
  };
  new MutationObserver(queue).observe(document, { childList: true, characterData: true, subtree: true });
  document.addEventListener("DOMContentLoaded", update);
  void update();
}
