// The keyed DOM back end of the display list. An element lives as long as its key, so it keeps focus and hover.

import type { DisplayList, Item, Target } from "./display-list.ts";
import { fontScale } from "./stage-room.ts";
import { type Attributes, motionAttributes, staticAttributes } from "./svg-attributes.ts";

/** The largest width or height that is laid out. */
const SIDE_MAX = 8_192;

/** What the owner of a drawing decides. */
export interface Handlers {
  /** Called when the drawing needs a list of another size. */
  resized(): void;
  /** Called after each drawing, with its height as a multiple of the container's. */
  drawn?(ratio: number): void;
  /** What activating a target does. Undefined if it is only an image. A folded target is a group that opens when it is selected. */
  action?(target: Target, isFolded: boolean): ((event: MouseEvent) => void) | undefined;
}

const create = <Tag extends keyof SVGElementTagNameMap>(tag: Tag) => document.createElementNS("http://www.w3.org/2000/svg", tag);

/** An SVG element, and what was last written to it. */
class Mounted {
  readonly element: SVGElement;
  #item: Item | undefined;
  #attributes: Attributes = {};
  #children = new Map<string, Mounted>();
  #title: SVGTitleElement | undefined;
  #text: Text | undefined;

  constructor(tag: keyof SVGElementTagNameMap) {
    this.element = create(tag);
  }

  /** Makes the children match `items`, and moves as few as it can: an element that is moved loses focus. */
  reconcile(items: Item[], timeUs: number, handlers: Handlers): void {
    const stale = this.#children;
    this.#children = new Map();
    const seen = new Map<string, number>();
    for (const item of items) {
      const { type } = item.shape;
      const name = `${type} ${item.key ?? ""}`;
      const occurrence = seen.get(name) ?? 0;
      seen.set(name, occurrence + 1);
      const key = `${name} ${String(occurrence)}`;
      const child = stale.get(key) ?? new Mounted(type === "group" ? "g" : type);
      stale.delete(key);
      this.#children.set(key, child);
      child.#update(item, timeUs, handlers);
    }
    for (const { element } of stale.values()) element.remove();
    let next = this.#title ? this.#title.nextSibling : this.element.firstChild;
    for (const { element } of this.#children.values()) {
      // The focused element stays, and those that it passes are moved behind it.
      if (element === next || element.matches(":focus")) next = element.nextSibling;
      else this.element.insertBefore(element, next);
    }
  }

  move(timeUs: number): void {
    if (this.#item?.motion) this.write(motionAttributes(this.#item.motion, timeUs));
    for (const child of this.#children.values()) child.move(timeUs);
  }

  write(attributes: Attributes): void {
    for (const [name, value] of Object.entries(attributes)) {
      if (value === this.#attributes[name]) continue;
      this.#attributes[name] = value;
      if (value === undefined) this.element.removeAttribute(name);
      else this.element.setAttribute(name, String(value));
    }
  }

  #update(item: Item, timeUs: number, handlers: Handlers): void {
    if (item === this.#item) return;
    this.#item = item;
    const { shape, target, tooltip, motion } = item;
    const action = target && handlers.action?.(target, item.class?.split(" ").includes("is-folded") ?? false);
    const attributes: Attributes = {
      ...staticAttributes(item),
      ...(motion && motionAttributes(motion, timeUs)),
      ...(target && { role: "img", "aria-label": target.label }),
      ...(action && { role: "button", tabindex: 0, "aria-pressed": target.selected }),
    };
    for (const name of Object.keys(this.#attributes)) attributes[name] ??= undefined;
    this.write(attributes);
    this.element.onclick = action ?? null;
    this.#setTooltip(tooltip);
    if (shape.type === "group") this.reconcile(shape.items, timeUs, handlers);
    if (shape.type === "text") {
      this.#text ??= this.element.appendChild(new Text());
      if (this.#text.data !== shape.text) this.#text.data = shape.text;
    }
  }

  #setTooltip(tooltip: string | undefined): void {
    if (tooltip) {
      this.#title ??= this.element.insertBefore(create("title"), this.element.firstChild);
      if (this.#title.textContent !== tooltip) this.#title.textContent = tooltip;
    } else {
      this.#title?.remove();
      this.#title = undefined;
    }
  }
}

/** A list at its own size, for a picture that never changes. Its parent supplies the palette and the accessible name. */
export function stillPicture({ width, height, now_us, layers }: DisplayList): SVGElement {
  const root = new Mounted("svg");
  root.write({ viewBox: [0, 0, width, height].join(" "), width, height, fill: "none", "aria-hidden": true });
  root.reconcile(layers.flatMap(({ items }) => items), now_us, { resized: () => undefined });
  return root.element;
}

/** A picture that fills its container. */
export class Drawing {
  readonly #root = new Mounted("svg");
  readonly #container: HTMLElement;
  readonly #handlers: Handlers;
  readonly #observer: ResizeObserver;
  #size = { width: 640, height: 460 };

  constructor(container: HTMLElement, role: "group" | "img" | "none", handlers: Handlers) {
    this.#container = container;
    this.#handlers = handlers;
    this.#root.write({ class: "palette", fill: "none", role, "aria-hidden": role === "none" || undefined });
    this.#root.element.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" && event.key !== " ") return;
      event.preventDefault();
      event.target?.dispatchEvent(new MouseEvent("click"));
    });
    container.append(this.#root.element);
    this.#measure();
    this.#observer = new ResizeObserver(() => {
      if (this.#measure()) handlers.resized();
    });
    this.#observer.observe(container);
  }

  /** Takes note of a new size before the observer has reported it. */
  remeasure(): void {
    this.#measure();
  }

  /** Asks `layout` for a list of the current size, and draws it. */
  async show(label: string | undefined, layout: (view: { width: number; height: number }) => Promise<DisplayList>): Promise<void> {
    const size = this.#size;
    const list = await layout(size);
    const groups = list.layers.map(({ key, items }): Item => ({ key, shape: { type: "group", items } }));
    this.#root.write({ viewBox: [0, 0, list.width, list.height].join(" "), "aria-label": label });
    this.#root.reconcile(groups, list.now_us, this.#handlers);
    this.#handlers.drawn?.((list.height * list.scale) / size.height);
  }

  /** Evaluates all motions at a time on the list's clock. */
  move(timeUs: number): void {
    this.#root.move(timeUs);
  }

  close(): void {
    this.#observer.disconnect();
    this.#root.element.remove();
  }

  /** Returns whether the size has changed. A hidden container keeps its last size. */
  #measure(): boolean {
    const scale = fontScale(this.#container);
    const units = (pixels: number) => Math.min(SIDE_MAX, Math.floor(pixels / scale));
    const [width, height] = [units(this.#container.offsetWidth), units(this.#container.offsetHeight)];
    if (!width || !height || (width === this.#size.width && height === this.#size.height)) return false;
    this.#size = { width, height };
    return true;
  }
}
