// Withholds the text after a prediction until the reader has answered or skipped it, because that text gives the answer away.

export interface Predictions {
  /** The unanswered prediction that withholds this element, if any. */
  before(element: Element): HTMLElement | undefined;
  /** Treats these predictions as answered. */
  close(closed: HTMLElement[]): void;
  /** Skips every prediction before this element. */
  skipTo(element: Element): void;
}

export function predictions(article: HTMLElement, changed: () => void): Predictions {
  const all = [...article.querySelectorAll<HTMLElement>(".predict")];
  const open = new Set(all);
  const precedes = (prediction: Element, element: Element) =>
    !prediction.contains(element) && Boolean(prediction.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING);

  function write() {
    const [first] = open;
    for (const prediction of all) prediction.classList.toggle("open", open.has(prediction));
    for (const element of article.children) element.classList.toggle("withheld", !!first && precedes(first, element));
  }

  function close(closed: HTMLElement[]) {
    for (const prediction of closed) open.delete(prediction);
    write();
    changed();
  }

  for (const prediction of all) {
    prediction.addEventListener("toggle", ({ target }) => target instanceof HTMLDetailsElement && target.open && close([prediction]), { capture: true });
    for (const button of prediction.querySelectorAll<HTMLElement>(".skip button")) {
      button.addEventListener("click", () => {
        close(button.dataset.skip === "all" ? all : [prediction]);
        // The button is gone now.
        prediction.focus({ preventScroll: true });
      });
    }
  }
  write();
  return {
    before: (element) => [...open].find((prediction) => precedes(prediction, element)),
    close,
    skipTo: (element) => close(all.filter((prediction) => precedes(prediction, element))),
  };
}
