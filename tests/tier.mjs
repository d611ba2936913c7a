// Divides the tests of a built site among the tiers of `scripts/test`, by the families that each test needs.
// TEST_FAMILIES lists those of a partial site. TESTED_FAMILIES lists those of a site on which an earlier tier has run.
// SKIPPED_FAMILIES lists those whose tests CI leaves to `make test-all`; `lab` and `sdk` count as families.
// E2E_TIER divides the end-to-end tests: `journeys` selects those tagged `@journey`, and `others` selects the rest.

import { existsSync, readdirSync } from "node:fs";

const root = new URL("../src/families/", import.meta.url);
const listed = (name) => (process.env[name] ? process.env[name].split(" ") : undefined);
const present = listed("TEST_FAMILIES");
const tested = listed("TESTED_FAMILIES");
const skipped = listed("SKIPPED_FAMILIES") ?? [];

export const familyOf = (protocol) => readdirSync(root).find((family) => existsSync(new URL(`${family}/bin/engine-${protocol}.rs`, root))) ?? protocol;

export const siteHas = (family) => present?.includes(family) ?? true;

/** Whether a test that needs these families belongs to this tier. */
export const isInTier = (...families) =>
  families.every((family) => siteHas(family) && !skipped.includes(family)) && !families.every((family) => tested?.includes(family));

export const isProtocolInTier = (protocol) => isInTier(familyOf(protocol));

/** Matches a title with any tag but these. */
const otherTag = (tags) => new RegExp(` @(?!(${tags.join("|")})( |$))`);

const JOURNEY = / @journey( |$)/;

/**
 * Playwright's filters for this site and E2E_TIER. A test must match `include` and none of `exclude`.
 *
 * A test is tagged with each family that it needs, such as `@queue`, or with `@whole` if it needs every engine, the service
 * worker or the package. A test without such a tag may use any core family. One with `@each` runs on every site, and selects its
 * protocols with `isProtocolInTier`. `@journey` marks a main journey, which needs only the core families and Chromium.
 */
export function tierFilters() {
  const tier = process.env.E2E_TIER;
  if (tier && !["journeys", "others"].includes(tier)) throw new Error(`Unknown E2E_TIER "${tier}". Use "journeys" or "others".`);
  const exclude = [];
  if (present) exclude.push(otherTag([...present, "each", "journey"]));
  if (skipped.length) exclude.push(new RegExp(` @(${skipped.join("|")})( |$)`));
  if (tier) exclude.push(tier === "others" ? JOURNEY : new RegExp(`^(?!.*${JOURNEY.source})`));
  return { include: present?.length === 1 ? otherTag(["journey"]) : /./, exclude };
}
