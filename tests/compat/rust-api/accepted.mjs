// @ts-check

/**
 * Compatible changes that the checker cannot prove. The key is the exact line of the report, and the value says why code that
 * was written against the release still compiles:
 *
 *     "lamplight_sim::Old: changed from struct to type_alias": "Renamed. It has named fields, so the alias can construct it.",
 *
 * @type {Record<string, string>}
 */
export const ACCEPTED = {};
