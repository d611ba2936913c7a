// Links are passed on in sentences, mails and chats, which change them.

/** How many times a link may have been percent-encoded, as in `src/view/scenario/link.rs`. */
const ENCODINGS_MAX = 4;

/** A link without what mail programs add: percent-encoding and line breaks. */
export function plainLink(text: string): string {
  let plain = text;
  for (let round = 0; round < ENCODINGS_MAX; round += 1) plain = plain.replace(/%([0-7][\da-f])/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16)));
  return plain.replace(/\s/g, "");
}

/** The bytes of URL-safe base64, each as one character. */
export function decodeBase64(packed: string): string {
  // A single character after the last group of four is not base64.
  const whole = packed.length % 4 === 1 ? packed.slice(0, -1) : packed;
  return atob(whole.replaceAll("-", "+").replaceAll("_", "/"));
}
