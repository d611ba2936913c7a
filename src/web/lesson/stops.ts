// Divides a lesson into the stops that Next goes through, from the introduction to the challenge.

export interface Stop {
  kind: "text" | "place" | "predict" | "challenge";
  /** Where reading begins, which may be a heading. */
  first: HTMLElement;
  last: HTMLElement;
  /** The lesson step that the figure shows. */
  place: number;
}

export function stopsOf(article: HTMLElement): Stop[] {
  const stops: Stop[] = [];
  let places = 0;
  for (const element of article.querySelectorAll<HTMLElement>(":scope > :not(.note, .source, .to-lab, .to-review, nav, noscript)")) {
    const kind = (["place", "predict", "challenge"] as const).find((name) => element.classList.contains(name)) ?? "text";
    if (kind === "place") places += 1;
    const stop = { kind, last: element, place: Math.max(0, places - 1) } as const;
    const open = stops.at(-1);
    // Text leads into what follows it, except that the figure waits until the text is read.
    const joins = open?.kind === "text" && !element.matches("h2") && (kind !== "place" || open.last.matches("h2, h3"));
    if (joins) Object.assign(open, stop);
    else stops.push({ ...stop, first: element });
  }
  return stops;
}
