// The pages around the lessons: the controls below the map, and the sheet for a class.

import { offerDownload } from "../offline/download.ts";
import { foldUnits, showProgress } from "./map.ts";
import { progress } from "./progress.js";

/** How long the address of a file that is saved stays valid, in ms. */
const SAVE_MS = 10_000;

export function list() {
  const kept = document.querySelector(".kept");
  const status = kept.querySelector("[role=status]");
  const button = (name) => kept.querySelector(`[data-act="${name}"]`);

  function write() {
    const any = showProgress();
    for (const name of ["save", "clear"]) button(name).hidden = !any;
    button("undo").hidden = !progress.canRestore();
  }

  // A partial site has nothing to download.
  document.querySelectorAll("#offline").forEach(offerDownload);
  kept.hidden = false;
  write();
  foldUnits();
  // The reader may come back from a lesson without a reload, or take it in another tab.
  for (const event of ["pageshow", "storage"]) addEventListener(event, write);
  button("clear").addEventListener("click", () => {
    progress.clear();
    write();
    status.textContent = kept.dataset.cleared;
    button("undo").focus();
  });
  button("undo").addEventListener("click", () => {
    progress.restore();
    write();
    status.textContent = kept.dataset.restored;
    button("save").focus();
  });
  button("save").addEventListener("click", () => {
    const href = URL.createObjectURL(new Blob([progress.file()], { type: "application/json" }));
    Object.assign(document.createElement("a"), { href, download: "lamplight-progress.json" }).click();
    setTimeout(() => URL.revokeObjectURL(href), SAVE_MS);
  });
  const field = kept.querySelector("input");
  button("take").addEventListener("click", () => field.click());
  field.addEventListener("change", async () => {
    const [file] = field.files;
    if (!file) return;
    const how = await progress.take(file);
    field.value = "";
    status.textContent = kept.dataset[how];
    write();
  });
}

/** On paper an address can only be followed if it is whole. */
export function sheet() {
  for (const link of document.querySelectorAll(".address")) link.textContent = link.href;
  const print = document.querySelector(".print");
  print.hidden = false;
  print.addEventListener("click", () => window.print());
}
