// @ts-check
// The licenses of the packages in the lab engine, the editors, the search, the GIF export and `npx lamplight`, which require their notices to be passed on.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";

export const LICENSES_FILE = "third-party-licenses.txt";

export function licensesText() {
  /** @type {{ packages: Record<string, { dependencies?: Record<string, string> }> }} */
  const { packages } = JSON.parse(readFileSync("scripts/node-tools/package-lock.json", "utf8"));
  /** @param {string} path */
  const dependencies = (path) => Object.keys(packages[path].dependencies ?? {});
  const names = new Set(dependencies("").filter((name) => /codemirror|lezer|quickjs|acorn|minisearch|gifenc|markdown-it|jschardet|exodus|^send$|csv-parse|htmlparser2|fflate|pdfkit|resvg|dejavu/.test(name)));
  for (const name of names) for (const dependency of dependencies(`node_modules/${name}`)) names.add(dependency);
  const notices = [...names].sort().map((name) => {
    const folder = join(process.env.NODE_TOOLS_DIR ?? "", "node_modules", name);
    const file = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
    if (file) return `== ${name}\n\n${readFileSync(join(folder, file), "utf8")}`;
    const { license, author, repository } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    if (!license) throw new Error(`${name} names no license.`);
    const by = author ? `By ${author.name ?? author}. ` : "";
    return `== ${name}\n\n${by}Licensed under https://spdx.org/licenses/${license}.html. Its source is at ${repository.url ?? repository}.\n`;
  });
  return notices.join("\n");
}
