// @ts-check
// Measures touch targets by hit testing, so an invisible hit area counts, and a part that a neighbor covers does not.

/**
 * The controls within an element that are less than 44 px wide or high, each with its size. Links in running text are exempt,
 * and the pictures' own tests measure the inputs that a picture places.
 *
 * @param {import("@playwright/test").Locator} within
 * @returns {Promise<string[]>}
 */
export const smallTargets = (within) =>
  within.locator("button, a[href], select, summary, input, [role=slider]:not(svg *)").evaluateAll((controls) => {
    const SIZE = 44;
    /** @type {(control: Element) => boolean} */
    const isInText = (control) =>
      getComputedStyle(control).display === "inline" && [...(control.parentNode?.childNodes ?? [])].some((node) => node instanceof Text && /\p{L}/u.test(node.data));
    return controls.flatMap((control) => {
      if (!control.checkVisibility({ visibilityProperty: true }) || control.closest(".picture-input, .command-box") || isInText(control)) return [];
      const target = control.matches("[type=radio], [type=checkbox]") ? (control.closest("label") ?? control) : control;
      target.scrollIntoView({ block: "center", inline: "center", behavior: "instant" });
      const root = /** @type {Document | ShadowRoot} */ (target.getRootNode());
      const { left, top, width, height } = target.getBoundingClientRect();
      const [x, y] = [Math.floor(left + width / 2), Math.floor(top + height / 2)];
      /** @type {(dx: number, dy: number) => boolean} */
      const isHit = (dx, dy) => target.contains(root.elementFromPoint(x + dx, y + dy));
      // A control under a panel, or one that only the keyboard reveals, is not a target.
      if (!isHit(0, 0) || width <= 1) return [];
      /** @type {(dx: number, dy: number) => number} */
      const reach = (dx, dy) => [32, 16, 8, 4, 2, 1].reduce((sum, step) => (isHit(dx * (sum + step), dy * (sum + step)) ? sum + step : sum), 0);
      const size = [reach(-1, 0) + 1 + reach(1, 0), reach(0, -1) + 1 + reach(0, 1)];
      if (Math.min(...size) >= SIZE) return [];
      return [`${control.localName}.${control.className} "${(control.ariaLabel ?? control.textContent).trim().slice(0, 24)}": ${size.join(" × ")}`];
    });
  });
