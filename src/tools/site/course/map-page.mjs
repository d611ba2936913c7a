// @ts-check
// `learn/index.html`: the map as a new reader sees it. `src/web/lesson/map.ts` adds the reader's progress.

import { NOT_BUILT, escape, otherOf, speaker, suffix } from "../html.mjs";
import { page, reviewOffer } from "../lessons/lesson-pages.mjs";
import { gameAfter, tourBefore } from "../main-protocols.mjs";
import { inPhrases } from "../phrases.mjs";
import { offlineSection, progressSection } from "./device-sections.mjs";
import { PLAYGROUND, corePath, electivesOf, idOf, labsAfter, lessonHref, lessonsById } from "./map.mjs";
import { unitIcon } from "./unit-icons.mjs";

/** @import { Course, CourseMap, Entry, Lang, Lesson, Unit, Words } from "./map.mjs" */
/**
 * @typedef {{ map: CourseMap, courses: Course[], outages: Course, built: Course[], lang: Lang }} Site
 * @typedef {Site & { core: string[], lessons: Map<string, Lesson>, t: (key: string, ...gaps: unknown[]) => string }} Context
 */

const say = speaker({
  title: ["Distributed systems in {0} lessons", "分布式系统 {0} 讲"],
  intro: ["Start with any of the first four units. Labs and electives are optional.", "前四个单元可以任选一个开始。实验和选修课可以跳过。"],
  tally: ["{0} of {1} lessons · {2} of {3} labs", "已学 {0}/{1} 课 · 已通过 {2}/{3} 个实验"],
  start: ["Start", "开始学习"],
  resume: ["Continue", "继续学习"],
  minutes: ["{0} min", "{0} 分钟"],
  tour: ["Five-minute tour", "五分钟导览"],
  game: ["Be the node", "你来当节点"],
  lab: ["Lab", "实验"],
  labSummary: ["Write it yourself in JavaScript, and test it against faults.", "用 JavaScript 自己实现，再用故障来检验。"],
  glossary: ["Glossary", "术语表"],
  electives: ["Electives", "选修"],
  core: ["Core lesson {0}", "主线第 {0} 课"],
  read: ["read", "已读"],
  passed: ["passed", "已通过"],
  solved: ["challenge solved", "已完成挑战"],
  back: ["Back to the map", "返回课程地图"],
  sheet: ["Class sheet: this course's challenges, for printing", "练习单：本课程的全部挑战，可以打印"],
  teachers: ["For teachers: syllabus, assignments and answer keys", "教师指南：教学大纲、作业与参考答案"],
  playground: ["Code playground", "自由练习"],
});

const CHECK = '<svg viewBox="0 0 20 20" aria-hidden="true"><path d="m5.5 10.5 3 3 6-7"/></svg>';
const PLAY = '<svg viewBox="0 0 20 20" aria-hidden="true"><path d="m8 6.5 5.5 3.5L8 13.5z"/></svg>';
const CODE = '<svg viewBox="0 0 20 20" aria-hidden="true"><path d="m7.5 6-4 4 4 4m5-8 4 4-4 4"/></svg>';

/** @type {(sign: string | number, done: string) => string} */
const station = (sign, done) => `<span class="station">${sign}<span class="done" role="img" aria-label="${done}" hidden>${CHECK}</span></span>`;

/** @type {(context: Context) => string} */
const star = ({ t }) => `<span class="solved" role="img" aria-label="${t("solved")}" title="${t("solved")}" hidden>★</span>`;

/** @type {(lesson: string, context: Context) => string} */
function labItems(lesson, { map, lang, t }) {
  /** @type {(lab: Entry) => string} */
  const item = ({ id, label }) =>
    `<li data-lab="${id}"><a href="../#${id}" title="${t("labSummary")}">${station(CODE, t("passed"))} <span class="name"><b>${t("lab")}</b> ${inPhrases(escape(label[lang]))}</span></a></li>\n`;
  return labsAfter(map, lesson).map(item).join("");
}

/** @type {(entry: Entry, context: Context) => string} */
function pathItem({ id, label }, context) {
  const { core, lessons, lang, t } = context;
  const summary = lessons.get(id)?.texts[lang].head.summary ?? "";
  const content = `${station(core.indexOf(id) + 1, t("read"))} <span class="name">${inPhrases(escape(label[lang]))}</span>${star(context)}`;
  /** @type {(to: ReturnType<typeof tourBefore>, key: string) => string} */
  const aside = (to, key) => (to ? `<li><a href="${to.href}" aria-label="${escape(to.title[lang])}: ${t(key)}"><span class="station">${PLAY}</span> <span class="name">${t(key)}</span></a></li>\n` : "");
  const lesson = `<li data-lesson="${id}"><a href="${lessonHref(id, lang)}" title="${escape(summary)}">${content}</a></li>\n`;
  return aside(tourBefore(id), "tour") + lesson + aside(gameAfter(id, lang), "game") + labItems(id, context);
}

/** @type {(elective: { course: Course, label: Words }, context: Context) => string} */
function electiveItem({ course, label }, { core, lang }) {
  const count = course.lessons.filter((lesson) => !core.includes(idOf(lesson))).length;
  const content = `<span class="ring"></span><span class="name">${inPhrases(escape(label[lang]))}</span> <small><span class="count">0</span>/${count}</small>`;
  return count ? `<li><a href="#${course.id}" title="${escape(course[lang].summary)}">${content}</a></li>\n` : "";
}

/** @type {(unit: Unit, context: Context) => string} */
function unitCard(unit, context) {
  const { map, courses, outages, lessons, lang, t } = context;
  const minutes = unit.core.reduce((sum, { id }) => sum + (lessons.get(id)?.texts[lang].head.minutes ?? 0), 0);
  const electives = electivesOf(map, unit, [...courses, outages]).map((elective) => electiveItem(elective, context)).join("");
  return `<details class="unit" id="unit-${unit.id}" open>
<summary>${unitIcon(unit.id)}<h2>${escape(unit.label[lang])}</h2> <small><span class="count">0</span>/${unit.core.length} · ${t("minutes", minutes)}</small></summary>
<ol class="path">
${unit.core.map((entry) => pathItem(entry, context)).join("")}</ol>
${electives && `<div class="electives"><h3>${t("electives")}</h3><ul>\n${electives}</ul></div>`}
</details>`;
}

/**
 * A whole course in its own order. It is shown while the address names it, which needs no script.
 * @type {(course: Course, context: Context) => string}
 */
function courseSection(course, context) {
  const { built, outages, core, lang, t } = context;
  const items = course.lessons.map((lesson, at) => {
    const id = idOf(lesson);
    const { title, summary, minutes } = lesson.texts[lang].head;
    const number = core.indexOf(id) + 1;
    const facts = `<small>${number ? `<b>${t("core", number)}</b> · ` : ""}${t("minutes", minutes)}</small>`;
    const text = `<span><strong class="name">${inPhrases(escape(title))}</strong> ${facts} <span class="about">${escape(summary)}</span></span>`;
    return `<li data-${number ? "core" : "lesson"}="${id}"><a href="${lessonHref(id, lang)}">${station(at + 1, t("read"))} ${text}${star(context)}</a></li>\n${labItems(id, context)}`;
  });
  const sheet = built.includes(course) ? `<a href="sheet${suffix(lang)}#${course.id}">${t("sheet")}</a>` : NOT_BUILT[lang];
  return `<section class="outline" id="${course.id}">
<a href="#map">${t("back")}</a>
<h2>${escape(course[lang].title)}</h2>
<p>${escape(course[lang].summary)}</p>
<ol>
${items.join("")}</ol>
${course === outages ? "" : `<p class="to-sheet">${sheet}</p>`}
</section>`;
}

/** @param {Site} site */
export function mapPage(site) {
  const { map, courses, outages, built, lang } = site;
  /** @type {Context} */
  const context = { ...site, core: corePath(map).map(({ id }) => id), lessons: lessonsById(courses), t: (key, ...gaps) => escape(say(lang, key, ...gaps)) };
  const { core, lessons, t } = context;
  const [first] = corePath(map);
  const labs = core.flatMap((id) => labsAfter(map, id));
  const tally = say(lang, "tally", '<b class="count">0</b>', core.length, '<b class="lab-count">0</b>', labs.length);
  const body = `<main class="courses" id="map">
<div class="overview">
<div>
<h1>${t("title", core.length)}</h1>
<p class="intro">${t("intro")}</p>
<p class="tally" hidden><span class="meter">${map.units.map((unit) => `<span class="pips">${"<i></i>".repeat(unit.core.length)}</span>`).join("")}</span> <span>${tally}</span></p>
</div>
<a class="resume" href="${lessonHref(first.id, lang)}"><span class="go" data-start="${t("start")}" data-resume="${t("resume")}">${t("start")}</span>
${unitIcon(map.units[0].id)}<strong>${inPhrases(escape(first.label[lang]))}</strong> <small>${escape(lessons.get(first.id)?.texts[lang].head.summary ?? "")}</small></a>
</div>
<div class="units">
${map.units.map((unit) => unitCard(unit, context)).join("\n")}
</div>
<div class="extras">${reviewOffer("", lang)}<a href="glossary${suffix(lang)}">${t("glossary")}</a> <a href="teach${suffix(lang)}">${t("teachers")}</a> <a href="../#${PLAYGROUND}">${t("playground")}</a>
<small class="legend" aria-hidden="true"><span>★</span> ${t("solved")}</small></div>
${[...courses, outages].map((course) => courseSection(course, context)).join("\n")}
<div class="device">
${progressSection(lang)}
${built.length === courses.length ? offlineSection(lang) : ""}
</div>
</main>`;
  return page({ lang, title: say(lang, "title", core.length), summary: say(lang, "intro"), up: "", other: `index${suffix(otherOf(lang))}`, body });
}
