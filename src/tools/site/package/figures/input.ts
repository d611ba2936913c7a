// Reads an author's files, and describes what is wrong in them.

import { readFileSync, statSync } from "node:fs";
import { decodeText } from "../../decode-text.ts";
import { message } from "../npx/messages.mjs";

const MEGABYTES_MAX = 16;

/** Lines count from 1. */
export interface Location {
  path: string;
  line: number;
}

export const located = ({ path, line }: Location, text: string) => `${path}:${line}: ${text}`;
export const reason = (error: unknown) => (error instanceof Error ? error.message : String(error));
export const lineAt = (text: string, offset: number) => text.slice(0, offset).split("\n").length;

export function isFile(path: string): boolean {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** The text with LF line ends; `-` is standard input. If it lacks `wanted`, the result is empty, whatever the encoding. */
export function readText(path: string, wanted = /^/): string {
  if (path !== "-" && statSync(path).size > MEGABYTES_MAX * 1e6) throw new Error(message("tooLarge", path, String(MEGABYTES_MAX)));
  const bytes = readFileSync(path === "-" ? 0 : path);
  if (!wanted.test(decodeText(bytes, { fatal: false }).replaceAll("\0", ""))) return "";
  try {
    const text = decodeText(bytes);
    if (!text.includes("\0")) return text.replace(/\r\n?/g, "\n");
  } catch {
    // Reported below.
  }
  throw new Error(message("notText", path));
}
