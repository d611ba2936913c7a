// @ts-check
// The lower part of the first page: every system by topic, each with a picture, and the labs.

import { readFileSync } from "node:fs";
import { NOT_BUILT, escape, speaker } from "./html.mjs";
import { labScenarios } from "./labs/content.mjs";
import { inPhrases } from "./phrases.mjs";
import { REPLACED, namedStory } from "./tours.mjs";

/**
 * @typedef {"en" | "zh"} Lang
 * @typedef {Record<Lang, string>} Words
 * @typedef {{ id: string, point: number }} Scenario
 * @typedef {{ name: string, title: Words, topic: { order: number, title: Words }, summary: Words, scenarios: Scenario[] }} Protocol
 */

/** The size at which a card's picture is drawn. The card scales it down. */
export const THUMBNAIL = { suffix: ".narrow", width: 540, height: 480 };

/** A card shows its protocol's first scenario, except where that has little to see. */
const SHOWN = new Set([
  "raft/leader-crash", "paxos/second-proposer", "multi-paxos/gap", "two-phase-commit/everyone-in-doubt", "locks/gc-pause-fenced",
  "queue/acks-all", "hdfs/rack-lost", "gluster/split-brain", "balancing/retry-storm", "monitoring/late-alert", "transactions/crash-after-commit",
]);

const say = speaker({
  systems: ["All systems", "全部系统"],
  labs: ["Write your own node", "编写你自己的节点"],
  labsText: ["Implement a protocol in JavaScript, in the browser. When a check fails, you get the story of that run.", "在浏览器中用 JavaScript 实现一个协议。检查失败时，你会看到那次运行的复盘。"],
});

/** The protocols that ship, by topic. */
export function topics() {
  /** @type {{ protocols: Protocol[] }} */
  const { protocols } = JSON.parse(readFileSync("static/catalogue.json", "utf8"));
  const headings = new Map(protocols.map(({ topic }) => [topic.order, topic.title]));
  /** @param {Protocol} protocol */
  const describe = ({ name, title, summary, scenarios }) => {
    const first = scenarios.find(({ id }, at) => !REPLACED.includes(id) && (at === 0 || namedStory(id)));
    return first ? [{ name, title, summary, first: first.id, shown: scenarios.find(({ id }) => SHOWN.has(id)) ?? first }] : [];
  };
  return [...headings]
    .sort(([one], [other]) => one - other)
    .map(([order, title]) => ({ title, systems: protocols.filter(({ topic }) => topic.order === order).flatMap(describe) }));
}

/**
 * @param {Lang} lang
 * @param {string[]} built The protocols that the site has.
 */
export function catalogueSection(lang, built) {
  const { width, height } = THUMBNAIL;
  const groups = topics().map(({ title, systems }) => {
    const cards = systems.map(({ name, title, summary, first }) => {
      const picture = built.includes(name)
        ? `<img src="./learn/posters/${name}.${lang}${THUMBNAIL.suffix}.svg" width="${width}" height="${height}" loading="lazy" alt="">`
        : `<small class="not-built">${NOT_BUILT[lang]}</small>`;
      return `<li><a href="./${namedStory(first) ? "?tour=" : "#"}${first}">${picture}<strong>${inPhrases(escape(title[lang]))}</strong><span>${escape(summary[lang])}</span></a></li>`;
    });
    return `<h3>${escape(title[lang])}</h3>\n<ul>\n${cards.join("\n")}\n</ul>`;
  });
  return `<section class="systems" aria-labelledby="systems">
<h2 id="systems">${escape(say(lang, "systems"))}</h2>
${groups.join("\n")}
</section>
<section class="order" aria-labelledby="labs">
<h2 id="labs">${escape(say(lang, "labs"))}</h2>
<p>${escape(say(lang, "labsText"))}</p>
<ul>
${labScenarios().map(({ id, title }) => `<li><a href="./#${id}">${inPhrases(escape(title[lang]))}</a></li>`).join("\n")}
</ul>
</section>`;
}
