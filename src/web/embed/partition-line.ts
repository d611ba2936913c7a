// Drawing a partition: the reader drags a line across the stage, and the nodes on one side are cut off from the others.

import { html } from "./dom.ts";

/** A shorter drag, in pixels, is a click. */
const LENGTH_MIN = 40;

/** Where each node is drawn: in a card of its own, or else in one that it shares. */
function places(stage: HTMLElement): Map<number, DOMRect> {
  const found = new Map<number, DOMRect>();
  for (const body of [...stage.querySelectorAll(".card > .body"), ...stage.querySelectorAll(".party > .body")]) {
    const addresses = body.parentElement?.dataset.key?.split(" ") ?? [];
    for (const address of addresses.filter((name) => /^n\d+$/.test(name))) found.set(Number(address.slice(1)) - 1, body.getBoundingClientRect());
  }
  return found;
}

/**
 * Calls `partition` with the nodes on the smaller side of each line that has nodes on both. A line starts only while
 * `isAllowed()`. Returns a function that stops listening.
 */
export function watchPartitionLine(stage: HTMLElement, isAllowed: () => boolean, partition: (nodes: number[]) => void): () => void {
  const line = html("div", { className: "knife" });
  const listening = new AbortController();
  const on = (type: "pointerdown" | "pointermove" | "pointerup" | "pointercancel", listener: (event: PointerEvent) => void) =>
    stage.addEventListener(type, listener, { signal: listening.signal });
  let from: { x: number; y: number } | undefined;
  const end = () => {
    from = undefined;
    line.remove();
  };

  on("pointerdown", (event) => {
    // A line may start on a machine, because cards can fill the stage. The scroller itself is hit only on its scrollbar.
    const isOnControl = event.target instanceof Element && event.target.matches("button, .scroller");
    from = event.button || isOnControl || !isAllowed() ? undefined : { x: event.clientX, y: event.clientY };
  });
  on("pointermove", (event) => {
    if (!from || !event.buttons) return end();
    const [dx, dy] = [event.clientX - from.x, event.clientY - from.y];
    if (Math.hypot(dx, dy) < LENGTH_MIN) return line.remove();
    stage.setPointerCapture(event.pointerId);
    const { left, top } = stage.getBoundingClientRect();
    Object.assign(line.style, { left: `${from.x - left}px`, top: `${from.y - top}px`, width: `${Math.hypot(dx, dy)}px`, rotate: `${Math.atan2(dy, dx)}rad` });
    stage.append(line);
  });
  on("pointerup", ({ clientX, clientY }) => {
    const start = line.isConnected ? from : undefined;
    end();
    if (!start) return;
    const sides: [number[], number[]] = [[], []];
    for (const [node, { x, y, width, height }] of places(stage)) {
      const isLeft = (clientX - start.x) * (y + height / 2 - start.y) > (clientY - start.y) * (x + width / 2 - start.x);
      sides[isLeft ? 0 : 1].push(node);
    }
    // Nodes that the picture leaves out stay with the larger side.
    const smaller = sides[1].length < sides[0].length ? sides[1] : sides[0];
    if (smaller.length) partition(smaller.sort((one, other) => one - other));
  });
  on("pointercancel", end);
  return () => {
    end();
    listening.abort();
  };
}
