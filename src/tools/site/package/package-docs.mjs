// @ts-check
// Adds the guides and the reference to the package as Markdown, which can be read and searched without a browser.

import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import { pathToFileURL } from "node:url";
import { pageSources } from "../manual/sources.mjs";

const CODE_OR_LINK = /^ *(?<fence>`{3,})[^]*?^ *\k<fence>|`[^`\n]+`|!?\[([^\]]+)\]\((?!https?:|#)([^)#]*)([^)]*)\)/gm;

/**
 * Each protocol's commands, in the words with which its engine refuses an unknown one, and its scenarios.
 * @param {string} out
 */
async function commandsPage(out) {
  /** @type {typeof import("../../../web/embed/lamplight.d.ts")} */
  const { Cluster, protocols } = await import(pathToFileURL(join(out, "package.js")).href);
  /** @type {{ protocols: { name: string, scenarios: { id: string, title: { en: string } }[] }[] }} */
  const catalogue = JSON.parse(readFileSync("static/catalogue.json", "utf8"));
  const lines = ["# Commands and scenarios", "", "In a [script](SCRIPTS.md#commands), a command follows a client or a node: `c1 put a 1`, `n1 transfer n2`."];
  for (const protocol of protocols()) {
    const cluster = await Cluster.open({ protocol });
    /** @param {string} party */
    const usage = async (party) => (await cluster.runScript(`protocol ${protocol}\n${party} ?`)).error?.suggestion ?? "";
    const client = await usage("c1");
    const node = (await usage("n1")).replaceAll(client, "").replace("Unknown command.", "").trim();
    cluster.close();
    const scenarios = catalogue.protocols.find(({ name }) => name === protocol)?.scenarios ?? [];
    lines.push("", `## ${protocol}`, "", `- **Clients.** ${client}`, ...(node ? [`- **Nodes.** ${node}`] : []));
    lines.push("", "| scenario | shows |", "|---|---|", ...scenarios.map(({ id, title }) => `| \`${id}\` | ${title.en} |`));
  }
  return `${lines.join("\n")}\n`;
}

/** @param {string} out The package's folder, which already has the engines. */
export async function packDocs(out) {
  const pages = pageSources().filter((path) => /^docs\/(guides|reference)\//.test(path));
  const places = new Map(pages.map((path) => [path, path])).set("docs/guides/EMBEDDING.md", "README.md");
  for (const [source, place] of places) {
    // Site generators fail on a dead link in a copy of the package, so a link that leaves it becomes text.
    const text = readFileSync(source, "utf8").replace(CODE_OR_LINK, (whole, _fence, label, path, anchor) => {
      if (label === undefined) return whole;
      if (whole.startsWith("!")) return "";
      const target = places.get(posix.join(posix.dirname(source), path));
      return target ? `[${label}](${posix.relative(posix.dirname(place), target)}${anchor})` : label;
    });
    mkdirSync(dirname(join(out, place)), { recursive: true });
    writeFileSync(join(out, place), text);
  }
  cpSync("docs/scripts", join(out, "docs/scripts"), { recursive: true });
  // Only the package has this page.
  writeFileSync(join(out, "docs/reference", "COMMANDS.md"), await commandsPage(out));
}
