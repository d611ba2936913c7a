// @ts-check
// Discovers the protocol families and their engines. A protocol ships if static/catalogue.json lists it.
//
//   node scripts/families.mjs      prints "FAMILY PROTOCOL" for each engine that ships

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * The engines that ship, in catalogue order, each with the ids of its scenarios.
 * @param {string} [only] Restricts the result to this family, unless it is empty.
 */
export function findEngines(only) {
  /** @type {{ protocols: { name: string, scenarios: { id: string }[] }[] }} */
  const { protocols } = JSON.parse(readFileSync("static/catalogue.json", "utf8"));
  const families = readdirSync("src/families");
  const engines = protocols.map(({ name, scenarios }) => {
    const family = families.find((folder) => existsSync(`src/families/${folder}/bin/engine-${name}.rs`));
    if (!family) throw new Error(`The catalogue lists "${name}", but no family has bin/engine-${name}.rs. Add it, or run \`make generate\`.`);
    return { family, protocol: name, scenarios: scenarios.map(({ id }) => id) };
  });
  return engines.filter(({ family }) => !only || family === only);
}

if (process.argv[1] && resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  for (const { family, protocol } of findEngines()) console.log(family, protocol);
}
