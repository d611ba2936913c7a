// Uses the types that release 09c41c5b added. js-api.test.mjs compiles this file and never runs it.

import { Cluster, LamplightCluster } from "lamplight";
import type * as L from "lamplight";

const settings: L.Settings = {
  "options.single_server_changes": true,
  "options.break_rules.change_before_own_commit": true,
  "options.break_rules.ignore_cluster_id": true,
  "options.break_rules.reset_timer_on_every_request": true,
  "options.break_rules.hide_heuristic_damage": true,
  "options.initial_data.0.key": "fig",
  "options.initial_data.0.value": "ripe",
  "options.key_tokens.0.key": "fig",
  "options.key_tokens.0.token": 3,
  "options.racks.0": "a",
  "options.server_names.0": "alpha",
  "options.spares.0": 3,
  "options.token_range": 10,
  "options.tokens.0": 2,
};
const cluster = await Cluster.open({ scenario: "raft/forced-recovery", settings });

const transaction = { incarnation: 1, number: 1 };
export const files: L.ScenarioFile[] = [
  { format: 2, protocol: "raft", preset: "two-clusters", interventions: [{ step: 9, act: { operation: { node: 0, operation: "force_new_cluster" } } }] },
  { format: 2, protocol: "two-phase-commit", preset: "heuristic-damage", interventions: [{ step: 9, act: { operation: { node: 1, operation: { forget: { transaction } } } } }] },
  { format: 2, protocol: "two-phase-commit", setup: { script: [{ at_us: 9, act: { operation: { node: 1, operation: { commit_prepared: {} } } } }] } },
  { format: 2, protocol: "two-phase-commit", interventions: [{ step: 9, act: { operation: { node: 1, operation: { rollback_prepared: { transaction: null } } } } }] },
  {
    format: 2,
    protocol: "consistent-hashing",
    setup: { options: { initial_data: [{ key: "fig", value: "ripe" }], key_tokens: [{ key: "fig", token: 3 }], racks: ["a"], server_names: ["alpha"], spares: [3], token_range: 10, tokens: [2] } },
  },
];

const { n1, cluster: whole } = await cluster.facts();
export const numbers: (number | null | undefined)[] = [n1?.recoveries, n1?.next_index, n1?.match_index, n1?.balance];
export const heuristic: "committed" | "aborted" | null | undefined = n1?.heuristic;
export const damaged: string[] | null | undefined = n1?.damaged;
export const hazard: boolean | undefined = whole?.hazard;

const element = new LamplightCluster();
const attributes: L.LamplightAttributes = { height: 480 };
element.height = attributes.height;
element.height = "480";
export const height: string | undefined = element.height;
