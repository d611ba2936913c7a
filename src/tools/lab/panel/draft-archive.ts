// Drafts as a download, because a browser may clear its storage. Safari does so after a week without a visit.

import { strToU8, zipSync } from "fflate";
import { download } from "../../../web/analysis/controls.ts";

/** Saves one ZIP file, because browsers block a page that saves many files at once. `files` has the texts by name. */
export function downloadDrafts(name: string, files: [name: string, text: string][]): void {
  const contents = Object.fromEntries(files.map(([file, text]) => [file, strToU8(text)]));
  download(name, "application/zip", new Uint8Array(zipSync(contents)));
}
