// @ts-check
// Declarations of the element's attributes and properties, from src/web/embed/attributes.json.

import { readFileSync } from "node:fs";

/** `HTMLElement` has `lang`, and `link` is also a method. */
const DECLARED_ELSEWHERE = ["lang", "link"];

/**
 * What a property of each type accepts, apart from `null` and `undefined`.
 * @type {Record<string, string>}
 */
const WRITABLE = {
  text: "string",
  integer: "number | bigint | string",
  number: "number | string",
  place: "number | string",
  flag: 'boolean | ""',
  list: "string | readonly string[]",
  json: "Settings | Record<string, number | boolean | string> | string",
};

export function attributeTypes() {
  /** @type {Record<string, { type: string, words?: string[] }>} */
  const definitions = JSON.parse(readFileSync("src/web/embed/attributes.json", "utf8"));
  const attributes = Object.entries(definitions).map(([name, { type, words = [] }]) => {
    const wordUnion = type === "word" ? words.map((word) => `"${word}"`).join(" | ") : undefined;
    const written = name === "scenario" ? "ScenarioId | (string & {})" : (wordUnion ?? WRITABLE[type]);
    if (!written) throw new Error(`The attribute ${name} has an unknown type, "${type}". Add it to scripts/lint/attribute-types.mjs.`);
    return { name, written, read: type === "flag" ? "boolean" : `${wordUnion ?? "string"} | undefined` };
  });
  const values = attributes.map(({ name, written }) => `  ${name}?: ${written} | null | undefined;\n`);
  const accessors = attributes
    .filter(({ name }) => !DECLARED_ELSEWHERE.includes(name))
    .map(({ name, read }) => `  get ${name}(): ${read};\n  set ${name}(value: LamplightAttributes["${name}"]);\n`);
  return `import type { ScenarioId, Settings } from "./scenarios.js";

/** The values that can be written to the element's attributes through its properties. */
export interface LamplightAttributes {\n${values.join("")}}

/** Each property reads its attribute: a flag as a boolean, and any other as text. */
export interface LamplightProperties {\n${accessors.join("")}}\n`;
}
