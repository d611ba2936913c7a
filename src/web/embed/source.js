// What a run is opened from: a scenario by name, a link, a scenario file or a script. The engine reads it; here it is only
// looked at for the protocol that it belongs to.

import { letters, resolveAlias } from "./aliases.ts";
import { ENGINES } from "./engines.js";
import { decodeBase64, plainLink } from "./link-text.ts";
import { scriptProtocol } from "./script-source.ts";

/** More than any link or scenario file that an engine opens. */
const SOURCE_LENGTH_MAX = 4_000_000;

/** More than the beginning of a link that names the protocol. */
const START_BYTES_MAX = 4_096;

/** A link starts with a checksum, whose bytes can look like a quoted name. */
const CHECKSUM_BYTES = 4;

/** The names of the protocols that there are. The lab engine has no protocol of its own. */
export const protocols = () => Object.keys(ENGINES).filter((name) => name !== "lab");

/** Says which protocols there are. Only the whole package has the labs. */
export const protocolAdvice = () => `Use one of: ${protocols().join(", ")}.${ENGINES.lab ? "" : " The package lamplight has the others."}`;

/** The protocol of this name or alias, whatever its case and word separators; undefined if there is none. */
export const knownProtocol = (name) => Object.keys(ENGINES).find((protocol) => letters(protocol) === letters(resolveAlias(name)));

/** The first link version whose protocol name is not compressed. */
const PLAIN_NAME_VERSION = 3;

/** Inflates raw DEFLATE data. Node before 20.12 lacks "deflate-raw", so there the data gets a zlib header and no checksum. */
function inflate(bytes) {
  try {
    return new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"));
  } catch {
    const { readable, writable } = new DecompressionStream("deflate");
    const writer = writable.getWriter();
    // Closing fails for lack of the checksum and discards unread output, so it waits for the write.
    writer.write(Uint8Array.from([0x78, 0x9c, ...bytes])).then(() => writer.close()).catch(() => {});
    return readable;
  }
}

/** The beginning of what a link holds, as text. */
async function startOfLink(text) {
  const [, version, packed] = /(?:^|#)run=(\d+)\.([\w-]+)/.exec(plainLink(text)) ?? [];
  if (!version) return "";
  let start = "";
  try {
    const binary = decodeBase64(packed);
    if (Number(version) >= PLAIN_NAME_VERSION) return binary;
    const bytes = Uint8Array.from(binary, (one) => one.charCodeAt(0));
    const reader = inflate(bytes).getReader();
    let offset = 0;
    const decoder = new TextDecoder();
    while (start.length < START_BYTES_MAX) {
      const { value, done } = await reader.read();
      if (done) break;
      start += decoder.decode(value.subarray(Math.max(0, CHECKSUM_BYTES - offset)), { stream: true });
      offset += value.length;
    }
    reader.cancel().catch(() => {});
    return start;
  } catch {
    // What is damaged further on still began with its protocol; the engine says what is wrong with it.
    return start;
  }
}

/** The protocol of a source, or undefined where it names none that there is. */
export async function protocolOf(source) {
  if (source.length > SOURCE_LENGTH_MAX) return undefined;
  const scripted = scriptProtocol(source);
  if (scripted) return knownProtocol(scripted);
  const [, scenario] = /^\s*#?([\w-]+)\//.exec(source) ?? [];
  if (knownProtocol(scenario)) return knownProtocol(scenario);
  if (/^\s*(\{|\/[/*]|```)/.test(source)) {
    try {
      return knownProtocol(JSON.parse(source).protocol);
    } catch {
      // The engine also reads traces, and files with comments, other quotes or a Markdown fence.
      return knownProtocol(/\bprotocol\W+([\w-]+)/i.exec(source)?.[1]);
    }
  }
  const [, named] = /"([a-z0-9-]+)"/.exec(await startOfLink(source)) ?? [];
  return knownProtocol(named);
}
