// Turns a user's file into text, for the lab's import, grading and the figure commands.

import { TextDecoder, getBOMEncoding } from "@exodus/bytes/encoding-browser.js";

/** A byte order mark overrides `encoding`, as in the WHATWG Encoding Standard. Malformed bytes throw, unless `fatal` is false. */
export const decodeText = (bytes: Uint8Array, { encoding = "utf-8", fatal = true } = {}) =>
  new TextDecoder(getBOMEncoding(bytes) ?? encoding, { fatal }).decode(bytes);
