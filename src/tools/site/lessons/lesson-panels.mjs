// @ts-check
// Turns the panels of a lesson's `@show` line into views of the element, and checks that each has something to show.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { findEngines } from "../../../../scripts/families.mjs";
import { nameOf } from "../../../web/embed/actions.js";

/** @import { Cluster, Inspection, Table } from "../../../web/embed/lamplight.d.ts" */
/** @import { DisplayList } from "../../../web/embed/display-list.ts" */
/** @typedef {Cluster & { draw(request: object): Promise<string> }} Drawable */

/**
 * The names of a protocol's tables, in their order: `lessons/panels.json` of its family.
 * @param {string} protocol
 * @returns {string[]}
 */
export function tableNames(protocol) {
  if (protocol === "lab") return ["disk"];
  const family = findEngines().find((engine) => engine.protocol === protocol)?.family ?? "";
  return JSON.parse(readFileSync(join("src/families", family, "lessons/panels.json"), "utf8"))[protocol];
}

/**
 * The view of a panel at the cursor, and its title in the cluster's language. The stage and the diagram have no title of their own.
 * @param {Drawable} cluster
 * @param {string} panel Such as `logs/n1/n5` or `node:n1/term`.
 * @returns {Promise<{ view: string, title?: string }>}
 */
export async function resolvePanel(cluster, panel) {
  if (panel === "stage" || panel === "diagram") return { view: panel };
  if (/^history(:(0|-?[1-9]\d*))?$/.test(panel)) {
    if (!JSON.parse(await cluster.draw({ picture: "history" }))) throw new Error("only a lab has the panel history");
    return { view: panel, title: cluster.lang === "en" ? "History" : "历史" };
  }
  if (panel.includes(",")) throw new Error(`${panel} has a comma, which separates the views of a figure`);
  if (panel.startsWith("key:")) {
    const key = panel.slice("key:".length);
    if (!JSON.parse(await cluster.draw({ picture: "key", key }))) throw new Error(`the ring has no key "${key}" at this step`);
    return { view: panel, title: key };
  }
  const [name = "", ...filter] = panel.split("/");
  /** @param {string[]} present */
  const filtered = (present) => {
    if (filter.length && !filter.some((item) => present.includes(item))) throw new Error(`${panel} shows nothing; ${name} has ${present.join(", ")}`);
    return filter.map((item) => `/${item}`).join("");
  };
  const [, number] = /^node:n(\d+)$/.exec(name) ?? [];
  if (number) {
    /** @type {Inspection | null} */
    const inspection = await cluster.node(Number(number) - 1);
    if (!inspection) throw new Error(`this run has no n${number}`);
    return { view: `inspector:n${number}${filtered(inspection.fields.map(({ key }) => key))}`, title: `n${number}` };
  }
  const names = tableNames(cluster.state().place.protocol);
  const position = names.indexOf(name);
  if (position < 0) throw new Error(`Unknown panel "${name}". Use stage, diagram, history, node:n1, key:NAME, ${names.join(", ")}`);
  /** @type {Table} */
  const table = JSON.parse(await cluster.draw({ picture: "table", table: position }));
  // Lessons name a node by its address, and its row may have a role name.
  const rows = table.rows.flatMap(({ name, address }) => (address && "node" in address ? [name, `n${address.node + 1}`] : [name]));
  return { view: `table:${position + 1}${filtered(rows)}`, title: table.title };
}

/**
 * What the text may call each party, with its address and its color at the cursor: `{ Pat: { address: "n1", tone: "tone-leader" } }`.
 * The color is read from the network, which has every party.
 * @param {Drawable} cluster
 * @returns {Promise<Record<string, { address: string, tone: string }>>}
 */
export async function mentionsOf(cluster, hasColors = true) {
  /** @type {DisplayList} */
  const { layers } = JSON.parse(await cluster.draw({ picture: "stage", width: 640, height: 460, composed: false }));
  /** @type {{ names: { address: import("../../../web/embed/lamplight.d.ts").Address, name: string }[] }} */
  const { names } = JSON.parse(await cluster.draw({ picture: "guide" }));
  const parties = hasColors ? (layers.find(({ key }) => key === "parties")?.items ?? []) : [];
  const mention = (/** @type {string} */ address) => ({ address, tone: /tone-\w+/.exec(parties.find(({ key }) => key === address)?.class ?? "")?.[0] ?? "tone-plain" });
  return Object.fromEntries([...parties.map(({ key = "" }) => [key, mention(key)]), ...names.map(({ address, name }) => [name, mention(nameOf(address))])]);
}
