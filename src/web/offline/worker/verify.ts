// Checks that a response is the file that was requested. Hosts answer for missing files with HTML pages, and
// for files with fixed names with the content of whichever build is deployed.

import { type Manifest, readStamp } from "../protocol.ts";
import { isPage, lists } from "./scope.ts";

/** Whether a response is an HTML document, by its type or its first bytes. It does not wait for the whole body. */
export async function isHtml(response: Response) {
  if (/html/i.test(response.headers.get("Content-Type") ?? "")) return true;
  const reader = response.clone().body?.getReader();
  const first = await reader?.read();
  reader?.cancel().catch(() => {});
  return /^\s*<(!doctype html|html|head|body)\b/i.test(new TextDecoder().decode(first?.value?.subarray(0, 256)));
}

export const stampOf = async (response: Response) => (response.ok ? readStamp(await response.clone().text()) : undefined);

/** Whether a response is this file of this build. Pages are identified by their stamp, because some hosts rewrite HTML. */
export async function isFileOf(build: Manifest, path: string, response: Response) {
  if (response.status !== 200 || !lists(build, path)) return false;
  if (isPage(path)) {
    const stamp = await stampOf(response);
    return stamp?.build === build.id && stamp.page === path;
  }
  if (await isHtml(response)) return false;
  const digest = await crypto.subtle.digest("SHA-256", await response.clone().arrayBuffer());
  return new DataView(digest).getBigUint64(0).toString(16).padStart(16, "0") === build.files[path][0];
}
