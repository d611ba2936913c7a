// Reads text in the encodings that editors and spreadsheets save.

import { isAscii } from "node:buffer";
import { createReadStream } from "node:fs";
import { chardet } from "jschardet";
import { decodeText } from "../../site/decode-text.ts";
import { lang } from "../../site/package/npx/messages.mjs";

const FILE_BYTES_MAX = 16 << 20;
/** The encodings of Chinese and Western Windows. A few names among long links are too little text to choose among more. */
const DETECTION = { includeEncodings: ["utf-8", "gb18030", "windows-1252"], maxBytes: FILE_BYTES_MAX };
/** ZIP (.xlsx, .docx), older Office files, PDF and RTF. */
const DOCUMENT_SIGNATURES = ["504b0304", "d0cf11e0", "25504446", "7b5c7274"];

export const say = (en: string, zh: string) => ({ en, zh })[lang];

/** Keeps text from a submission inside its own column and line. */
export const oneLine = (text: string) => text.replace(/\p{Cc}+/gu, " ");

/** The text of a file, or of standard input for `-`, with LF line ends. */
export async function readText(path: string, encoding?: string): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of path === "-" ? process.stdin : createReadStream(path)) {
    if ((size += chunk.length) > FILE_BYTES_MAX) throw new Error(say("The file is larger than 16 MiB.", "文件超过 16 MiB。"));
    chunks.push(chunk);
  }
  const bytes = Buffer.concat(chunks);
  if (DOCUMENT_SIGNATURES.includes(bytes.toString("hex", 0, 4))) {
    throw new Error(say("This is a PDF, an Office file or an archive. Save a program as plain text and a spreadsheet as CSV, or unpack the archive.", "这是 PDF、Office 文件或压缩包。请将程序另存为纯文本、表格另存为 CSV，或先解压。"));
  }
  const guess = encoding === undefined ? chardet.detect(bytes, DETECTION).encoding?.toLowerCase() : undefined;
  const used = encoding ?? guess ?? "utf-8";
  const notText = say(`The file is not text in ${used}. Save it as UTF-8.`, `该文件不是 ${used} 文本，请另存为 UTF-8。`);
  let text;
  try {
    text = decodeText(bytes, { encoding: used });
  } catch (cause) {
    throw new Error(notText, { cause });
  }
  if (text.includes("\0")) throw new Error(notText);
  if (guess && guess !== "utf-8" && !isAscii(bytes)) console.error(oneLine(say(`warning: ${path} is not UTF-8, so it is read as ${guess}. If it looks wrong, use --encoding.`, `警告：${path} 不是 UTF-8，已按 ${guess} 读取。如有乱码，请使用 --encoding。`)));
  // Joined files have several byte order marks, and old Windows tools end a file with Ctrl-Z.
  return text.replace(/\r\n?/g, "\n").replaceAll("\ufeff", "").replaceAll("\x1a", "");
}
