// The menu that a click on the stage opens. It repeats the fault bar's buttons for the selection, which the keyboard uses.

import { html } from "./dom.ts";

/** The distance from the pointer and from the edges of the window, in pixels. */
const MARGIN = 8;

/** Opens a menu of these buttons at a click, and calls `chosen` after one of them has acted. */
export function openStageMenu(parent: Element, { clientX, clientY }: MouseEvent, buttons: HTMLButtonElement[], chosen: () => void): void {
  if (!buttons.length || !parent.isConnected) return;
  const menu = html("div", { className: "stage-menu", role: "menu", popover: "auto" });
  const items = buttons.map((button) => {
    const onclick = () => {
      menu.hidePopover();
      button.click();
      chosen();
    };
    return html("button", { type: "button", role: "menuitem", onclick }, button.textContent);
  });
  menu.append(...items);
  menu.ontoggle = ({ newState }) => {
    if (newState === "closed") menu.remove();
  };
  menu.onkeydown = (event) => {
    // The host page and the figure have keys of their own.
    event.stopPropagation();
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!by) return;
    event.preventDefault();
    items.at((items.findIndex((item) => item === event.target) + by) % items.length)?.focus();
  };
  parent.append(menu);
  menu.showPopover();
  const place = (pointer: number, room: number) => Math.max(0, Math.min(pointer + MARGIN, room - MARGIN));
  menu.style.left = `${scrollX + place(clientX, innerWidth - menu.offsetWidth)}px`;
  menu.style.top = `${scrollY + place(clientY, innerHeight - menu.offsetHeight)}px`;
  items[0]?.focus({ preventScroll: true });
}
