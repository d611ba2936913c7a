// Chooses a font for each character of a PNG or a PDF. The package's own font has no Chinese, because that would triple its size.

import { type Font as Face, create } from "fontkit";
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { message } from "../npx/messages.mjs";
import type { IMAGE_FILES } from "./image-files.mjs";
import { isFile } from "./input.ts";

/** Where Debian, Fedora, Arch, macOS and Windows keep a font for Chinese. Each row is one family. */
const SYSTEM_FONTS = [
  ...["opentype/noto", "google-noto-sans-cjk-fonts", "noto-cjk"].map((folder) => ["Regular", "Bold"].map((weight) => `/usr/share/fonts/${folder}/NotoSansCJK-${weight}.ttc`)),
  ["/System/Library/Fonts/Hiragino Sans GB.ttc"],
  ["C:/Windows/Fonts/msyh.ttc", "C:/Windows/Fonts/msyhbd.ttc"],
];
/** As in src/view/draw/slide.rs. */
const BOLD_MIN = 550;
const MISSING_SHOWN = 8;

export interface Font {
  bytes: Buffer;
  face: Face;
  /** Whether `bytes` holds several faces. */
  isCollection: boolean;
}

export const packaged = (name: keyof typeof IMAGE_FILES) => gunzipSync(readFileSync(new URL(name, import.meta.url)));

function open(bytes: Buffer): Font {
  const file = create(bytes);
  if (!("fonts" in file)) return { bytes, face: file, isCollection: false };
  // Noto's collection starts with the Japanese forms of the characters.
  return { bytes, face: file.fonts.find(({ familyName }) => / SC$/.test(familyName)) ?? file.fonts[0], isCollection: true };
}

function openFile(path: string): Font {
  try {
    const font = open(readFileSync(path));
    // resvg would silently skip a web font.
    if (font.face.type === "TTF" && font.face.characterSet.length) return font;
  } catch {
    // Reported below.
  }
  throw new Error(message("notFont", path));
}

const has = ({ face }: Font, character: string) => face.hasGlyphForCodePoint(character.codePointAt(0) ?? 0);

/** The fonts in the order of preference. Throws if the text has a character that none of them has. */
export function fontsFor(text: string, paths: string[]): Font[] {
  const fonts = [...paths.map(openFile), open(packaged("regular.ttf.gz")), open(packaged("bold.ttf.gz"))];
  const lacking = (among: Font[]) => [...new Set(text)].filter((character) => !among.some((font) => has(font, character)));
  for (const family of SYSTEM_FONTS) {
    const missing = lacking(fonts);
    const found = missing.length ? family.filter(isFile).map(openFile) : [];
    if (found.some((font) => missing.some((character) => has(font, character)))) fonts.push(...found);
  }
  const missing = lacking(fonts);
  if (missing.length) throw new Error(message("noGlyph", missing.slice(0, MISSING_SHOWN).join(" ")));
  return fonts;
}

/** Splits a text wherever its font changes. The first family that has a character is used, in its closest weight. */
export function textRuns(text: string, weight: number, fonts: Font[]): { text: string; font: Font }[] {
  const runs: { text: string; font: Font }[] = [];
  for (const character of text) {
    const able = fonts.filter((font) => has(font, character));
    const family = able.filter(({ face }) => face.familyName === able[0].face.familyName);
    const font = family.find(({ face }) => face["OS/2"].usWeightClass >= BOLD_MIN === weight >= BOLD_MIN) ?? family[0];
    const last = runs.at(-1);
    if (last?.font === font) last.text += character;
    else runs.push({ text: character, font });
  }
  return runs;
}
