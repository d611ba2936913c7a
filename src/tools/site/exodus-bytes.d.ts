// The parts of this library that we use. In a browser it exports the browser's decoder, and in Node a standard one.

declare module "@exodus/bytes/encoding-browser.js" {
  export const TextDecoder: typeof globalThis.TextDecoder;
  export function getBOMEncoding(bytes: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" | null;
  /** The name of the encoding that has this label. */
  export function normalizeEncoding(label: string): string | null;
}
