// Offers conditions that hold at a stop, and conditions that come true after it.

import type { Module } from "../analysis/module.ts";
import { lang } from "../analysis/page.ts";
import type { Fact, Facts } from "../embed/lamplight.d.ts";
import type { Moment } from "./outline.ts";
import { type Names, wordFor } from "./statements.ts";

/** Less than the time for which an `expect` waits. */
const LOOKAHEAD = "3s";
const OFFERS_MAX = 3;

export interface Claims {
  now: string[];
  later: string[];
}

const literal = (value: Fact) => (typeof value === "string" && !/^[\w-]+$/.test(value) ? `"${value}"` : String(value));
const equals = (fact: string) => (value: Fact) => (value === null || value === 0 ? undefined : `.${fact} = ${literal(value)}`);

/** What follows a subject, for the facts that captions tend to talk about, the most telling first. */
const PREDICATES: [fact: string, (value: Fact) => string | undefined][] = [
  ["up", (isUp) => (isUp ? undefined : " is down")],
  ["answered", (count) => (count === 1 ? " was answered" : equals("answered")(count))],
  ["waiting", (waits) => (waits ? " waits" : undefined)],
  ["role", (role) => (role === "leader" ? " leads" : role === "candidate" || role === "learner" ? ` is a ${role}` : undefined)],
  ["in_doubt", (names) => (Array.isArray(names) && names.length ? " is in doubt" : undefined)],
  ["outcome", (outcome) => (outcome === "committed" || outcome === "aborted" ? ` ${outcome}` : undefined)],
  ["voters", (nodes) => (Array.isArray(nodes) ? equals("voters")(nodes.length) : undefined)],
  ...["chosen", "accepted_value", "status", "moved", "commit_index", "applied", "keys", "hints", "balance", "result", "term"].map(
    (fact): (typeof PREDICATES)[number] => [fact, equals(fact)],
  ),
];

function claimsOf(facts: Facts, names: Names): string[] {
  const nodes = Object.keys(facts).filter((address) => /^n\d/.test(address));
  return PREDICATES.flatMap(([fact, predicate]) => {
    // While a client waits, its last response belongs to an earlier command.
    const isStale = (address: string) => (fact === "answered" || fact === "result") && Boolean(facts[address].waiting);
    const of = (address: string) => (fact in facts[address] && !isStale(address) ? predicate(facts[address][fact]) : undefined);
    const shared = nodes.every((node) => of(node) === of(nodes[0])) ? of(nodes[0]) : undefined;
    const subjects = Object.keys(facts).filter((address) => !(shared && nodes.includes(address)));
    const own = subjects.flatMap((address) => (of(address) ? [wordFor(address, names) + String(of(address))] : []));
    return shared ? [`every node${shared}`, ...own] : own;
  });
}

/** The engine checks every claim before it is offered. */
export async function offerClaims(engine: Module, { opening, stop }: Moment, names: Names): Promise<Claims> {
  await engine.call("open", `${opening}\nwait ${LOOKAHEAD}\nsay "…"`, undefined, lang);
  const setting = { reach: "paused", glides: false, loops: false, holds_moves: false };
  const act = (action: object) => engine.json("advance", { action, setting, is_fresh: true, elapsed_us: 0 }, lang);
  const holding = async (at: number, claims: string[]) => {
    await act({ press: { stop: at } });
    const verdicts = await Promise.all(claims.map((claim) => engine.call<boolean>("holds", claim, lang).catch(() => false)));
    return claims.filter((_, index) => verdicts[index]);
  };
  const trueAt = async (at: number) => {
    await act({ press: { stop: at } });
    return holding(at, claimsOf(await engine.json<Facts>("facts"), names));
  };
  await act({ open: {} });
  const [now, later] = [await trueAt(stop), await trueAt(stop + 1)];
  const [old, already] = [stop ? await holding(stop - 1, now) : [], await holding(stop, later)];
  const sinceLastStop = opening.split(/^[ \t]*say\b/m).at(-2);
  const isUnwritten = (claim: string) => !sinceLastStop?.includes(claim);
  return {
    // Of what has not changed, only the roles and the faults are worth saying.
    now: [...now.filter((claim) => !old.includes(claim)), ...old.filter((claim) => !claim.includes("="))].filter(isUnwritten).slice(0, OFFERS_MAX),
    later: later.filter((claim) => !already.includes(claim)).slice(0, OFFERS_MAX),
  };
}
