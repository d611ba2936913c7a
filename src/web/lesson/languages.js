// Whoever chooses a language on a page of text finds it in the workbench, too. `src/web/ui/prefs.rs` reads it under this name.

const KEY = "lamplight.lang";

export function languages() {
  for (const link of document.querySelectorAll("a[data-lang]")) {
    // A student keeps their variant in the other language.
    if (location.search) link.search = location.search;
    link.addEventListener("click", () => {
      try {
        localStorage.setItem(KEY, link.dataset.lang);
      } catch {
        // Then the browser's language holds there.
      }
    });
  }
}
