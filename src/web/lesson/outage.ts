// A page about an outage (`src/tools/site/course/outage-pages.mjs`): copies its scripts, and records that it was read.

import { offerCopy } from "./copy-script.ts";
import { progress } from "./progress.js";

export function outage(main: HTMLElement): void {
  main.querySelectorAll(".script").forEach(offerCopy);
  const end = new IntersectionObserver((entries) => {
    if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
    progress.add(main.dataset.lesson, { read: true });
    end.disconnect();
  });
  for (const links of main.querySelectorAll(".near")) end.observe(links);
}
