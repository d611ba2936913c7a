// The menu of a node or message on the stage. The engine describes its entries.

import { html } from "./dom.ts";

/** The distance from the pointer and from the edges of the window, in pixels. */
const MARGIN = 8;

/** Whether a menu was open when the pointer was last pressed. The browser has closed it by the time of the click. */
let wasOpenAtPress = false;

/** Whether this is a pointer's click that has closed a menu. */
export const dismissesMenu = (event: MouseEvent) => event.detail > 0 && wasOpenAtPress;

/** Where a click's menu opens. A click by keyboard has no pointer, so that is the center of its target. */
export function menuPlace(event: MouseEvent): DOMPoint {
  if (event.detail || !(event.target instanceof Element)) return new DOMPoint(event.clientX, event.clientY);
  const { x, y, width, height } = event.target.getBoundingClientRect();
  return new DOMPoint(x + width / 2, y + height / 2);
}

interface Entry {
  label: string;
  choose: () => void;
}

export function openStageMenu(parent: HTMLElement, { x, y }: DOMPoint, entries: Entry[]): void {
  if (!entries.length || !parent.isConnected) return;
  const menu = html("div", { className: "stage-menu", role: "menu", popover: "auto" });
  const items = entries.map(({ label, choose }) => {
    const onclick = () => {
      menu.hidePopover();
      choose();
    };
    return html("button", { type: "button", role: "menuitem", onclick }, label);
  });
  menu.append(...items);
  // A popover does not return the focus to an element in a shadow tree by itself.
  const opener = parent.querySelector<SVGElement>(":focus");
  menu.onbeforetoggle = () => {
    if (menu.matches(":focus-within")) opener?.focus({ preventScroll: true });
  };
  menu.ontoggle = ({ newState }) => {
    if (newState === "closed") menu.remove();
  };
  menu.onkeydown = (event) => {
    // The host page and the figure have keys of their own.
    event.stopPropagation();
    // Closing returns the focus to the node, from which Tab then moves on.
    if (event.key === "Tab") menu.hidePopover();
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!by) return;
    event.preventDefault();
    items.at((items.findIndex((item) => item === event.target) + by) % items.length)?.focus();
  };
  parent.onpointerdown = () => (wasOpenAtPress = menu.matches(":popover-open"));
  parent.append(menu);
  menu.showPopover();
  const place = (pointer: number, room: number) => Math.max(0, Math.min(pointer + MARGIN, room - MARGIN));
  menu.style.left = `${scrollX + place(x, innerWidth - menu.offsetWidth)}px`;
  menu.style.top = `${scrollY + place(y, innerHeight - menu.offsetHeight)}px`;
  items[0]?.focus({ preventScroll: true });
}
