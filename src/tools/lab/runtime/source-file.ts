// Reads a learner's source file, for the page's import and for grading.

import { decodeText } from "../../site/decode-text.ts";
import { type Bilingual, SOURCE_BYTES_MAX } from "./types.ts";

/** UTF-16 with CRLF line ends can be four times the size of its text. */
export const FILE_BYTES_MAX = 4 * SOURCE_BYTES_MAX;

export const TOO_LARGE = { en: "The program is larger than 64 KB.", zh: "程序超过 64 KB。" };
const NOT_TEXT = { en: "The file is not text in UTF-8 or UTF-16. Save it as UTF-8.", zh: "该文件不是 UTF-8 或 UTF-16 文本，请另存为 UTF-8。" };

export const isTooLarge = (source: string) => new TextEncoder().encode(source).length > SOURCE_BYTES_MAX;

/** The source with LF line ends, or why there is none. */
export function decodeSource(bytes: Uint8Array): string | Bilingual {
  if (bytes.length > FILE_BYTES_MAX) return TOO_LARGE;
  try {
    const source = decodeText(bytes).replace(/\r\n?/g, "\n");
    if (source.includes("\0")) return NOT_TEXT;
    return isTooLarge(source) ? TOO_LARGE : source;
  } catch {
    return NOT_TEXT;
  }
}
