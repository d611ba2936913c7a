// The editor's URL. Its fragment is `script2=` and the script, deflated, in URL-safe base64.

import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate";
import { withFirstFormat } from "../../view/saved/script.ts";
import { decodeBase64, plainLink } from "../embed/link-text.ts";

const PREFIX = "#script2=";
/** `BYTES_MAX` in src/view/scenario/script/mod.rs. */
const BYTES_MAX = 1024 * 1024;

export function fragmentOf(script: string): string {
  const base64 = btoa(strFromU8(deflateSync(strToU8(script), { level: 9 }), true));
  return PREFIX + base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Relative to the site's root. */
export const editorPage = (lang: string) => (lang.startsWith("zh") ? "editor.zh.html" : "editor.html");

/** Throws if the fragment is damaged or is not the editor's. DEFLATE marks its own end, so a sentence may go on after the link. */
export function scriptIn(fragment: string): string {
  const plain = plainLink(fragment);
  const [, version, base64] = /^#script([12])=([\w-]*)/.exec(plain) ?? [];
  if (!version) throw new RangeError("The fragment has no script.");
  const packed = strToU8(decodeBase64(base64), true);
  const bytes = inflateSync(packed, { out: new Uint8Array(BYTES_MAX + 1) });
  if (packed.length === 0 || bytes.length > BYTES_MAX) throw new RangeError("The script is missing or too large.");
  const script = new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  return version === "1" ? withFirstFormat(script) : script;
}
