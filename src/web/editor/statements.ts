// Writes what the author does to the figure as lines of a script.

import { inFlight, nameOf } from "../embed/actions.js";
import type { Address, KnownIntervention, Stage } from "../embed/lamplight.d.ts";

/** The author's names, by address. */
export type Names = Map<string, string>;

/** A name that a statement can use as it is, or else the address. */
export function wordFor(address: string, names: Names): string {
  const name = names.get(address) ?? "";
  return /^\p{L}[\p{L}\d_-]*$/u.test(name) ? name : address;
}

const ordinal = (number: number) => String(number) + ({ one: "st", two: "nd", few: "rd" }[new Intl.PluralRules("en", { type: "ordinal" }).select(number) as string] ?? "th");

/** Undefined for an intervention that no control of a figure makes. */
export function statementOf(action: KnownIntervention, stage: Stage, names: Names): string | undefined {
  const party = (address: Address) => wordFor(nameOf(address), names);
  const node = (index: number) => party({ node: index });
  /** An event's number would change with every edit above it. */
  const message = (event: number) => {
    const sent = stage.messages.find(({ id }) => id === event);
    if (!sent) return `event ${String(event)}`;
    const link = inFlight(stage).filter(({ from, to }) => nameOf(from) === nameOf(sent.from) && nameOf(to) === nameOf(sent.to));
    const position = link.indexOf(sent);
    return `${position > 0 ? ordinal(position + 1) : "next"} any from ${party(sent.from)} to ${party(sent.to)}`;
  };
  const time = (us: number) => `${String(us / 1000)}ms`;
  if (action === "heal") return "heal";
  if ("crash" in action) return `crash ${node(action.crash.node)}`;
  if ("restart" in action) return `restart ${node(action.restart.node)}`;
  if ("pause" in action) return `pause ${node(action.pause.node)}`;
  if ("resume" in action) return `resume ${node(action.resume.node)}`;
  if ("lose_disk" in action) return `wipe ${node(action.lose_disk.node)}`;
  if ("partition" in action) return `partition ${action.partition.groups.map((group) => group.map(node).join(" ")).join(" | ")}`;
  if ("cut" in action) return `cut ${party(action.cut.from)} ${action.cut.both_ways ? "and" : "to"} ${party(action.cut.to)}`;
  if ("command" in action) return `${party({ client: action.command.client })} ${action.command.command}`;
  if ("operation" in action) return `${node(action.operation.node)} ${action.operation.operation}`;
  if ("drop" in action) return `drop ${message(action.drop.event)}`;
  if ("hold" in action) return `hold ${message(action.hold.event)}`;
  if ("release" in action) return `release ${message(action.release.event)}`;
  if ("delay" in action) return `delay ${message(action.delay.event)} by ${time(action.delay.by_us)}`;
  if ("duplicate" in action) return `duplicate ${message(action.duplicate.event)} after ${time(action.duplicate.after_us)}`;
  return undefined;
}
