// @ts-check
// The names by which a reader knows the nodes: "broker 1" where the protocol has role names, and otherwise "n1".

import { nameOf, nodesOf } from "./actions.js";

/** @import { Cluster } from "./lamplight.d.ts" */

/**
 * Each node's name in the cluster's language, by its address. The names stay the same while a run is open.
 * @param {Pick<Cluster, "state" | "node">} cluster
 * @returns {Promise<Map<string, string>>}
 */
export async function roleNames(cluster) {
  const names = new Map();
  for (const node of nodesOf(cluster.state().stage)) {
    // The stage's parties have addresses, for programs. The inspector's title starts with the name: "broker 1 · n1 · leader".
    const name = (await cluster.node(node))?.title.split(" · ")[0];
    names.set(nameOf({ node }), name ?? nameOf({ node }));
  }
  return names;
}
