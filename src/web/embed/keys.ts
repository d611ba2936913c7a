// Keeps the keys that operate a figure from also reaching its page, where they would turn a book's page or a slide.

const OWN_KEYS = new Set([" ", "Enter", "ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Home", "End"]);

/** Controls that use the arrow and page keys themselves. */
const SCROLLS_OR_SELECTS = "input, select, .panel, .story, .sentence";

/** Handles the keys that are pressed on a control inside `root`. On a button or a node, ← and → step the run, or go by its stops. */
export function guardKeys(root: ShadowRoot, step: (steps: number) => void): void {
  const listener = (event: Event) => {
    if (!(event instanceof KeyboardEvent && event.target instanceof Element)) return;
    const { key, target } = event;
    // The element's own children are the page's.
    if (event.ctrlKey || event.altKey || event.metaKey || !root.contains(target)) return;
    const usesArrows = target.matches(SCROLLS_OR_SELECTS);
    // A presenter's remote control sends the page keys, so those pass unless the control needs them.
    // The page cannot see that a letter is typed into a field, and may have a shortcut for it.
    const isTyped = target.matches("input[type=text]") && key !== "Tab";
    if (!OWN_KEYS.has(key) && !isTyped && !(usesArrows && key.startsWith("Page"))) return;
    const button = usesArrows ? null : root.querySelector<HTMLElement>(`[aria-keyshortcuts="${key}"]`);
    // Beyond the first and the last stop, a deck takes over.
    if (button?.ariaDisabled === "true" && root.host.closest(".reveal .slides")) return;
    event.stopPropagation();
    if (event.type !== "keydown" || usesArrows || (key !== "ArrowLeft" && key !== "ArrowRight")) return;
    event.preventDefault();
    if (button) button.click();
    else step(key === "ArrowLeft" ? -1 : 1);
  };
  for (const type of ["keydown", "keypress", "keyup"]) root.addEventListener(type, listener);
}
