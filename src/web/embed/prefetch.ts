// When a recorded figure starts to download its engine before the reader needs it.

/** The controls that a recording cannot serve. Next, Back, Play and the track are not among them. */
const NEEDS_ENGINE = ':is([part~="why"], [part~="command"], [part~="choices"], [part~="what-if"], :is([part~="stage"], [part~="faults"]) :is(button, input, select))';

/** Calls `prefetch` when the reader reaches such a control. The project's own pages also call it for a visible figure once they are idle. */
export function anticipate(host: HTMLElement, prefetch: () => void, signal: AbortSignal): void {
  for (const type of ["pointerover", "focusin"]) {
    host.shadowRoot?.addEventListener(type, ({ target }) => target instanceof Element && target.closest(NEEDS_ENGINE) && prefetch(), { signal });
  }
  const { connection } = navigator as { connection?: { saveData?: boolean } };
  if (!("recordings" in host.dataset) || connection?.saveData) return;
  let isVisible = false;
  // Safari has no idle callback.
  const whenIdle = "requestIdleCallback" in globalThis ? requestIdleCallback : setTimeout;
  const observer = new IntersectionObserver((entries) => {
    isVisible = entries.at(-1)?.isIntersecting ?? false;
    whenIdle(() => isVisible && prefetch());
  });
  observer.observe(host);
  signal.addEventListener("abort", () => observer.disconnect());
}
