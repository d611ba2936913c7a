// @ts-check
// What the fault buttons do. The lesson build uses the same code, so a reference solution is one that a reader can click.

/** @import { Address, Intervention, Message, Stage } from "./lamplight.d.ts" */

/** Verbs that take one node, with the intervention that each stands for. */
export const NODE_VERBS = /** @type {const} */ ({ crash: "crash", restart: "restart", wipe: "lose_disk", pause: "pause", resume: "resume" });

/**
 * @typedef {{ label: string, unit: string, verb: string, nodes: number[], min: number, max: number, step: number, value: number }} Slider
 * @typedef {{ verb: keyof typeof NODE_VERBS, node: number }
 *   | { verb: "partition", nodes: number[] }
 *   | { verb: "isolate", party: Address }
 *   | { verb: "drop" | "hold" | "release", message: number }
 *   | { verb: "set", slider: Slider, value: number }
 *   | { verb: "heal" }} Action
 */

/**
 * The protocol's sliders at the cursor.
 * @param {object} cluster A `Cluster`, whose `draw` is not part of its public type.
 * @returns {Promise<Slider[]>}
 */
export const slidersOf = async (cluster) => JSON.parse(await /** @type {{ draw(request: object): Promise<string> }} */ (cluster).draw({ picture: "sliders" }));

/** @param {Address} address */
export const nodeOf = (address) => ("node" in address ? address.node : undefined);

/**
 * The name of a party in conditions and lessons: n1, c1.
 * @param {Address} address
 */
export const nameOf = (address) => ("node" in address ? `n${address.node + 1}` : `c${address.client + 1}`);

/** @param {Stage} stage */
export const nodesOf = (stage) => stage.parties.flatMap(({ address }) => nodeOf(address) ?? []);

/**
 * The messages that can still be dropped, held or released, oldest first.
 * @param {Stage} stage
 * @returns {Message[]}
 */
export const inFlight = (stage) => stage.messages.filter(({ fate }) => fate !== "lost").sort((a, b) => a.id - b.id);

/**
 * The groups of nodes that can reach each other, directly or through other nodes.
 * @param {Stage} stage
 */
function components(stage) {
  const cuts = new Set(stage.cuts.filter((cut) => cut.both_ways).map(({ from, to }) => `${nodeOf(from)} ${nodeOf(to)}`));
  const left = new Set(nodesOf(stage));
  const groups = [];
  for (const first of left) {
    const group = [first];
    left.delete(first);
    for (const node of group) {
      for (const other of left) {
        if (cuts.has(`${node} ${other}`) || cuts.has(`${other} ${node}`)) continue;
        left.delete(other);
        group.push(other);
      }
    }
    groups.push(group.sort((a, b) => a - b));
  }
  return groups;
}

/**
 * The interventions of an action, in order. The simulator's `partition` replaces the previous one, so it is given the
 * existing groups, split further.
 * @param {Action} action
 * @param {Stage} stage
 * @returns {Intervention[]}
 */
export function interventionsOf(action, stage) {
  switch (action.verb) {
    case "heal":
      return ["heal"];
    case "partition": {
      const side = (/** @type {boolean} */ isIn) => components(stage).map((group) => group.filter((node) => action.nodes.includes(node) === isIn));
      return [{ partition: { groups: [...side(true), ...side(false)].filter((group) => group.length) } }];
    }
    case "isolate": {
      const { party } = action;
      if ("node" in party) return interventionsOf({ verb: "partition", nodes: [party.node] }, stage);
      return nodesOf(stage).map((node) => ({ cut: { from: party, to: { node }, both_ways: true } }));
    }
    case "set":
      return action.slider.nodes.map((node) => ({ operation: { node, operation: `${action.slider.verb} ${action.value}` } }));
    case "drop":
    case "hold":
    case "release":
      return [{ [action.verb]: { event: action.message } }];
    default:
      return [{ [NODE_VERBS[action.verb]]: { node: action.node } }];
  }
}
