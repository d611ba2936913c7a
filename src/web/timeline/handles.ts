// A slider over each linearization point. They outlive the drawing below them, so that they keep the focus and the pointer.

import { html } from "../embed/dom.ts";
import { type Point, clamp } from "./one-copy.ts";
import { type Say, describe, plain } from "./words.ts";

/** Less than half of the layout's gap, so that the points of any two overlapping bars can pass each other. */
const INSET_PX = 3;
const KEY_STOPS = 8;

export class Handles {
  readonly element = html("div");
  readonly #onMove: (id: number, fraction: number) => void;
  readonly #handles = new Map<number, HTMLElement>();
  #points: Point[] = [];

  constructor(onMove: (id: number, fraction: number) => void) {
    this.#onMove = onMove;
  }

  show(points: Point[], say: Say) {
    this.#points = points;
    for (const [id, handle] of this.#handles) {
      if (points.some((point) => point.id === id)) continue;
      handle.remove();
      this.#handles.delete(id);
    }
    const [widest] = [...points].sort((a, b) => b.right - b.left - (a.right - a.left));
    for (const point of points) {
      const { id, access, left, right, x, y, after } = point;
      const handle = this.#handles.get(id) ?? this.#add(id);
      const peers = points.filter((other) => other.access.key === access.key);
      handle.ariaLabel = describe(access, say);
      handle.ariaValueNow = String(Math.round((100 * (x - left)) / (right - left)));
      handle.ariaValueText = say("position", peers.indexOf(point) + 1, peers.length, plain(after));
      handle.classList.toggle("invites", point === widest && right - left > 60);
      Object.assign(handle.style, { left: `${x}px`, top: `${y}px` });
    }
  }

  moveToPointer(id: number | undefined, clientX: number) {
    const { left, width } = this.element.getBoundingClientRect();
    // A slide may be scaled.
    this.#move(id, () => ((clientX - left) * this.element.offsetWidth) / width);
  }

  #move(id: number | undefined, to: (point: Point) => number) {
    const point = this.#points.find((one) => one.id === id);
    if (point) this.#onMove(point.id, (clamp(to(point), point.left + INSET_PX, point.right - INSET_PX) - point.left) / (point.right - point.left));
  }

  /** The arrow keys also stop between any two other points, so that they reach every order. */
  #stops({ id, left, right }: Point) {
    const others = this.#points.filter((other) => other.id !== id).map(({ x }) => x);
    const even = Array.from({ length: KEY_STOPS }, (_, at) => left + ((right - left) * (at + 0.5)) / KEY_STOPS);
    return [...even, ...others.slice(1).map((x, at) => (x + others[at]) / 2)];
  }

  #add(id: number) {
    const handle = html("div", { className: "handle", role: "slider", tabIndex: 0 });
    handle.onpointerdown = (down) => {
      if (down.button !== 0) return;
      const { left, width } = handle.getBoundingClientRect();
      handle.setPointerCapture(down.pointerId);
      handle.onpointermove = ({ clientX }) => this.moveToPointer(id, left + width / 2 + clientX - down.clientX);
    };
    handle.onlostpointercapture = () => (handle.onpointermove = null);
    const earlier = (point: Point) => Math.max(...this.#stops(point).filter((x) => x < point.x - 0.01));
    const later = (point: Point) => Math.min(...this.#stops(point).filter((x) => x > point.x + 0.01));
    const keys: Record<string, typeof later> = { ArrowLeft: earlier, ArrowDown: earlier, ArrowRight: later, ArrowUp: later, Home: () => -Infinity, End: () => Infinity };
    handle.onkeydown = (event) => {
      if (!(event.key in keys) || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      // These keys would also step the run, or turn a slide.
      event.stopPropagation();
      this.#move(id, keys[event.key]);
    };
    this.#handles.set(id, handle);
    return this.element.appendChild(handle);
  }
}
