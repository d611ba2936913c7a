// @ts-check
// Declarations of the facts, from the tables that `lamplight facts` writes into docs/reference/CONDITIONS.md.

import { readFileSync } from "node:fs";

const DOCUMENT = "docs/reference/CONDITIONS.md";

/**
 * The type of each kind of value, as `values` in src/tools/cli/facts.rs names it.
 * @type {Record<string, string[]>}
 */
const KINDS = {
  "yes or no": ["boolean"],
  "a number": ["number"],
  "a node": ["string"],
  "a ballot": ["string"],
  "a value": ["string"],
  nodes: ["string[]"],
  names: ["string[]"],
};

/**
 * The facts that have a value in every protocol and role. Any other fact may be none, whatever its kind, so its type includes `null`.
 * tests/compat/types.test.mjs compares the declarations with real facts.
 * @type {Record<string, string>}
 */
const NEVER_NULL = {
  Node: `accepted_aborted accepted_by accepted_prepared acceptor accuses applied awaited believes commit_index configuration_index
    conflicts coordinated coordinates dead durable_index files firing first_keys health hints in_doubt in_flight isr joint kept_out
    keys last_applied last_log_index last_log_term last_slot leading learners live lock_waits locked log_durable log_length log_start
    members no_votes old_voters open panic paused pending pipeline promised_by refilling refusals ring_version safe_mode slow_ms
    snapshot_index starts stored suspects term trimmed unhealthy unreachable up voters votes watches working yes_votes`,
  Client: `answered asked ended waiting`,
  Cluster: `attempt_rate backlog block_recoveries checksum_errors committed converged copies counter_resets deduplications duplicated failed
    failures false_positives false_suspicions fenced_commits forced_writes gap goodput hazard hazards heals hedges indirect_acks
    logs_duplicated logs_lost logs_written lost lost_writes messages offered offset overlap pages peak_queue pipeline_recoveries
    processed queries reads refused_sets rejections reordered reprocessed retries running skipped slow_requests split stale_entries
    stale_reads succeeded truncations wakeups worst_latency_ms`,
};

/** @param {string} values */
function typesOf(values) {
  if (values.startsWith("`")) return values.replaceAll("`", '"').split(", ");
  if (!KINDS[values]) throw new Error(`${DOCUMENT} has an unknown kind of fact, "${values}". Add it to scripts/lint/fact-types.mjs.`);
  return KINDS[values];
}

export function factTypes() {
  /** @type {Record<"Node" | "Client" | "Cluster", Map<string, Set<string>>>} */
  const owners = { Node: new Map(), Client: new Map(), Cluster: new Map() };
  const [, tables] = readFileSync(DOCUMENT, "utf8").split("<!-- lamplight facts -->");
  let facts = owners.Node;
  let isFactTable = false;
  for (const line of tables.split("\n")) {
    if (/^###.*\bcluster$|^[^|]*\bcluster\b[^|]*:$/i.test(line)) facts = owners.Cluster;
    else if (line.startsWith("###")) facts = /\bclient$/i.test(line) ? owners.Client : owners.Node;
    isFactTable = /^\| fact \|/i.test(line) || (isFactTable && line.startsWith("|"));
    const [, name, values] = (isFactTable && /^\| `(\w+)` \| (.+?) \|/.exec(line)) || [];
    if (name) facts.set(name, new Set([...(facts.get(name) ?? []), ...typesOf(values)]));
  }
  const declarations = Object.entries(owners).map(([owner, facts]) => {
    if (!facts.size) throw new Error(`${DOCUMENT} lists no facts of a ${owner.toLowerCase()}.`);
    const neverNull = NEVER_NULL[owner].split(/\s+/);
    const fields = [...facts].map(([name, types]) => `  ${name}: ${[...types].join(" | ")}${neverNull.includes(name) ? "" : " | null"};\n`);
    return `/** The facts of a ${owner.toLowerCase()} in any protocol. */\nexport interface Known${owner}Facts {\n${fields.join("")}}\n`;
  });
  return declarations.join("\n");
}
