// Other names for a protocol, such as "kafka" for "queue". A test compares the list with src/view/scenario/aliases.rs.

import ALIASES from "./protocol-aliases.json";

/** A name without its case and word separators. */
export const letters = (name: unknown) => String(name).toLowerCase().replace(/[-_ ]/g, "");

/** The protocol that an alias stands for. Any other name is returned as it is. */
export const resolveAlias = (name: string) => Object.entries(ALIASES).find(([alias]) => alias === letters(name))?.[1] ?? name;

/** A scenario's name with the protocol's own name: "queue/kip-279" for "kafka/kip-279". */
export const resolveScenario = (id: string) => id.replace(/^[\w-]+(?=\/)/, resolveAlias);
