// @ts-check
// Discovers the protocol families and their engines. A protocol ships if static/catalogue.json lists it.
//
//   node scripts/families.mjs [FAMILY...]              prints "FAMILY PROTOCOL" for each engine of these families, or of all
//   node scripts/families.mjs --modules [FAMILY...]    prints the WebAssembly modules of a site that has them

import { existsSync, readFileSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";

/** The labs are built like a family. They have no posters, so none of their scenarios is listed. */
const LAB = { family: "lab", protocol: "lab", scenarios: /** @type {string[]} */ ([]) };

/** @type {{ text: string, engines: ReturnType<typeof listEngines> } | undefined} */
let listed;

/** The engines that ship, in catalogue order, each with the ids of its scenarios. A build asks hundreds of times. */
export function findEngines() {
  const text = readFileSync("static/catalogue.json", "utf8");
  if (listed?.text !== text) listed = { text, engines: listEngines(text) };
  return listed.engines;
}

/** @param {string} catalogue */
function listEngines(catalogue) {
  /** @type {{ protocols: { name: string, scenarios: { id: string }[] }[] }} */
  const { protocols } = JSON.parse(catalogue);
  const families = readdirSync("src/families");
  return protocols.map(({ name, scenarios }) => {
    const family = families.find((folder) => existsSync(`src/families/${folder}/bin/engine-${name}.rs`));
    if (!family) throw new Error(`The catalogue lists "${name}", but no family has bin/engine-${name}.rs. Add it, or run \`make generate\`.`);
    return { family, protocol: name, scenarios: scenarios.map(({ id }) => id) };
  });
}

/**
 * The other families whose scenarios this family's course opens.
 * @param {string} family
 * @returns {string[]}
 */
function usedBy(family) {
  const course = `src/families/${family}/lessons/course.json`;
  return (existsSync(course) && JSON.parse(readFileSync(course, "utf8")).uses) || [];
}

/**
 * The engines of a site with these families and their courses, in catalogue order. A whole site also has the labs' engine.
 * @param {string[]} [families] Empty for a whole site.
 */
export function siteEngines(families = []) {
  const all = [...findEngines(), LAB];
  const known = new Set(all.map(({ family }) => family));
  for (const name of families.filter((name) => !known.has(name))) {
    if (!existsSync(`src/families/${name}/Cargo.toml`)) throw new Error(`Unknown family "${name}". The families: ${[...known].join(" ")}`);
    throw new Error(`The family "${name}" is not in the catalogue. Register it (docs/internals/ADDING_A_PROTOCOL.md) and run \`make generate\`.`);
  }
  const needed = [...families, ...families.flatMap(usedBy)];
  return all.filter(({ family }) => !families.length || needed.includes(family));
}

if (process.argv[1] && resolve(process.argv[1]) === fileURLToPath(import.meta.url)) {
  try {
    const { values, positionals } = parseArgs({ allowPositionals: true, options: { modules: { type: "boolean" } } });
    const engines = siteEngines(positionals);
    const builtIn = engines.filter((engine) => engine !== LAB);
    const modules = [...engines.map(({ protocol }) => `engine-${protocol}`), ...builtIn.map(({ protocol }) => `checker-${protocol}`), "history-checker"];
    console.log((values.modules ? modules : builtIn.map(({ family, protocol }) => `${family} ${protocol}`)).join("\n"));
  } catch (error) {
    console.error(/** @type {Error} */ (error).message);
    process.exit(1);
  }
}
