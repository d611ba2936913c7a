// @ts-check
// The four protocols that the first page, the tours and the questions lead with.

import { suffix } from "./html.mjs";

/** @import { Words } from "./course/map.mjs" */

/**
 * A path leads from the tour to `lesson`, and from `lastLesson` to the game, if the protocol has one.
 * @type {{ protocol: string, family: string, title: Words, purpose: Words, icon: string, lesson: string, lastLesson?: string }[]}
 */
export const MAIN_PROTOCOLS = [
  {
    protocol: "raft",
    family: "raft",
    title: { en: "Raft", zh: "Raft" },
    purpose: { en: "Keep copies in step", zh: "让副本保持一致" },
    icon: "consensus",
    lesson: "raft/1-an-election",
    lastLesson: "raft/4-not-by-counting",
  },
  {
    protocol: "paxos",
    family: "paxos",
    title: { en: "Paxos", zh: "Paxos" },
    purpose: { en: "Agree on one value", zh: "就一个值达成共识" },
    icon: "coordination",
    lesson: "paxos/1-one-value",
    lastLesson: "paxos/3-a-log-of-decisions",
  },
  {
    protocol: "two-phase-commit",
    family: "commit",
    title: { en: "Two-phase commit", zh: "两阶段提交" },
    purpose: { en: "All or nothing", zh: "要么全做，要么全不做" },
    icon: "atomicity",
    lesson: "commit/1-the-promise",
    lastLesson: "commit/5-write-first",
  },
  {
    protocol: "consistent-hashing",
    family: "hashing",
    title: { en: "Consistent hashing", zh: "一致性哈希" },
    purpose: { en: "Give every key a home", zh: "为每个键找到服务器" },
    icon: "ring",
    lesson: "hashing/1-modulo-and-the-ring",
  },
];

/**
 * The tour that leads to a lesson, if that lesson is the first of its protocol. `href` is relative to `learn/`.
 * @type {(lesson: string | undefined) => { href: string, title: Words } | undefined}
 */
export function tourBefore(lesson) {
  const main = MAIN_PROTOCOLS.find((one) => one.lesson === lesson);
  return main && { href: `../?tour=${main.protocol}`, title: main.title };
}

/**
 * Relative to `learn/`. Decisions count from 1.
 * @type {(protocol: string, number: number, lang: string) => string}
 */
export const decisionHref = (protocol, number, lang) => `games/${protocol}-${number}${suffix(lang)}`;

/**
 * The game that follows a lesson.
 * @type {(lesson: string, lang: string) => { href: string, title: Words } | undefined}
 */
export function gameAfter(lesson, lang) {
  const main = MAIN_PROTOCOLS.find((one) => one.lastLesson === lesson);
  return main && { href: decisionHref(main.protocol, 1, lang), title: main.title };
}
