// @ts-check
// Generates the data types in lamplight.d.ts from docs/api.schema.json, which is generated from the Rust types.
//
//   node scripts/lint/types.mjs      fails if they are out of date; rewrites them if LAMPLIGHT_WRITE is set

import { readFileSync, writeFileSync } from "node:fs";
import { compile } from "json-schema-to-typescript";

const DECLARATIONS = "src/embed/lamplight.d.ts";
const MARKER = "// Everything below is generated from the Rust types by `make generate`.\n\n";

// The compiler makes a numbered copy of a type for each `$ref` that has sibling keywords. `tsType` names the type instead.
const { $defs } = JSON.parse(readFileSync("docs/api.schema.json", "utf8"), (_, value) =>
  value?.$ref ? { tsType: value.$ref.split("/").pop(), description: value.description } : value,
);
const options = { bannerComment: "", additionalProperties: false, ignoreMinAndMaxItems: true };
const types = await Promise.all(Object.entries($defs).map(([name, schema]) => compile(schema, name, options)));

const committed = readFileSync(DECLARATIONS, "utf8");
const generated = committed.split(MARKER)[0] + MARKER + types.join("\n");
if (generated !== committed) {
  if (!process.env.LAMPLIGHT_WRITE) throw new Error(`${DECLARATIONS} is out of date. Run \`make generate\`.`);
  writeFileSync(DECLARATIONS, generated);
}
