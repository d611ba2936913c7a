// Divides the tests of a built site among the tiers of `scripts/test`, by the families that each test needs.
// TEST_FAMILIES lists those of a partial site. TESTED_FAMILIES lists those of a site on which an earlier tier has run.

import { existsSync, readdirSync } from "node:fs";

const root = new URL("../src/families/", import.meta.url);
const listed = (name) => (process.env[name] ? process.env[name].split(" ") : undefined);
const present = listed("TEST_FAMILIES");
const tested = listed("TESTED_FAMILIES");

export const familyOf = (protocol) => readdirSync(root).find((family) => existsSync(new URL(`${family}/bin/engine-${protocol}.rs`, root))) ?? protocol;

export const siteHas = (family) => present?.includes(family) ?? true;

/** Whether a test that needs these families belongs to this tier. */
export const isInTier = (...families) => families.every(siteHas) && !families.every((family) => tested?.includes(family));

export const isProtocolInTier = (protocol) => isInTier(familyOf(protocol));

/** Matches a title with any tag but these. */
const otherTag = (tags) => new RegExp(` @(?!(${tags.join("|")})( |$))`);

/**
 * Playwright's filters for this tier. A test is tagged with each family that it needs, such as `@queue`, or with `@whole` if it
 * needs every engine, the service worker or the package. A test without a tag may use any core family.
 * One with `@each` runs in every tier, and selects its protocols with `isProtocolInTier`.
 */
export function tierFilters() {
  if (tested) return { include: otherTag(tested) };
  return { include: present?.length === 1 ? / @/ : undefined, exclude: present && otherTag([...present, "each"]) };
}
