// The links of the site's header.

import { languages } from "./languages.js";

export function connectHeader(): void {
  languages();
  // A first visit to the workbench opens a tour, and a later one the last run.
  const workbench = document.querySelector<HTMLAnchorElement>(".top .to-workbench");
  try {
    if (workbench && localStorage.getItem("lamplight.protocol")) workbench.search = "";
  } catch {
    // Without storage, every visit is the first.
  }
}
