// @ts-check
// Where a lesson is on the map, and where it leads. A core lesson follows the core path, and an elective follows its course.

import { escape, speaker, suffix } from "../html.mjs";
import { gameAfter, tourBefore } from "../main-protocols.mjs";
import { corePath, idOf, lessonHref } from "./map.mjs";

/** @import { Course, CourseMap, Lang, Lesson } from "./map.mjs" */

const say = speaker({
  core: ["Lesson {0} of {1}", "第 {0} 课，共 {1} 课"],
  elective: ["Elective, {0} of {1}", "选修 {0}/{1}"],
  prev: ["Previous lesson", "上一课"],
  first: ["Start with the tour", "先看导览"],
  tour: ["{0} in five minutes", "{0}：五分钟导览"],
  next: ["Next lesson", "下一课"],
  nextGame: ["Next: a three-minute game", "接下来：三分钟的游戏"],
  game: ["Be the node", "你来当节点"],
  toGame: ["Next: the game", "下一站：游戏"],
  toUnit: ["Next unit", "下一单元"],
  nextUnit: ["Next unit: {0}", "下一单元：{0}"],
  coreEnd: ["End of the core path", "主线到此结束"],
  courseEnd: ["End of this course", "本课程到此结束"],
  map: ["Back to the map", "返回课程地图"],
  stay: ["Or go deeper into this topic: ", "也可以继续深入这个主题："],
});

/** @type {(tour: ReturnType<typeof tourBefore>, lang: Lang) => { href: string, title: string } | undefined} */
const toTour = (tour, lang) => tour && { href: tour.href, title: say(lang, "tour", tour.title[lang]) };

/**
 * What follows a core lesson and its game. `href` is relative to `learn/`.
 * @type {(map: CourseMap, lesson: string | undefined, lang: Lang) => { href: string, title: string }}
 */
export function onwardFrom(map, lesson, lang) {
  const path = corePath(map);
  const next = path[path.findIndex(({ id }) => id === lesson) + 1];
  return toTour(tourBefore(next.id), lang) ?? { href: lessonHref(next.id, lang), title: next.label[lang] };
}

/**
 * `position` and `links` are markup. `isLast` says whether the lesson ends a unit or a course. `label` is its shortest title,
 * and `onwardLabel` is that of a button that leads on.
 * @type {(map: CourseMap, course: Course, lesson: Lesson, lang: Lang) => { position: string, links: string, isLast: boolean, label: string, onwardLabel: string, mapHref: string }}
 */
export function placeOf(map, course, lesson, lang) {
  /** @type {(key: string, ...gaps: unknown[]) => string} */
  const t = (key, ...gaps) => escape(say(lang, key, ...gaps));
  const id = idOf(lesson);
  const index = `index${suffix(lang)}`;
  const unit = map.units.find(({ core }) => core.some((entry) => entry.id === id));
  const own = course.lessons.map((one) => ({ id: idOf(one), title: one.texts[lang].head.title }));
  const path = unit ? corePath(map).map((entry) => ({ id: entry.id, title: entry.label[lang] })) : own;
  const at = path.findIndex((entry) => entry.id === id);
  const previous = path[at - 1];
  const next = path[at + 1];
  const ownNext = own[course.lessons.indexOf(lesson) + 1];
  const nextUnit = unit && map.units.find(({ core }) => core[0]?.id === next?.id);

  /** @type {(rel: string, href: string, caption: string, title: string) => string} */
  const card = (rel, href, caption, title) => `<a rel="${rel}" href="../${href}"><small>${caption}</small> ${escape(title)}</a>`;
  /** @type {(entry: { id: string, title: string } | undefined) => ReturnType<typeof toTour>} */
  const toLesson = (entry) => entry && { href: lessonHref(entry.id, lang), title: entry.title };
  // A protocol's path starts with its tour.
  const ownTour = toTour(tourBefore(id), lang);
  const back = ownTour ?? toLesson(previous);
  const game = gameAfter(id, lang);
  const onward = game ? { href: game.href, title: say(lang, "game") } : (toTour(tourBefore(next?.id), lang) ?? toLesson(next));
  const step = nextUnit ? t("nextUnit", nextUnit.label[lang]) : t("next");
  const links = [
    back ? card("prev", back.href, t(ownTour ? "first" : "prev"), back.title) : "",
    onward
      ? card("next", onward.href, game ? t("nextGame") : step, onward.title)
      : card("next", index, t(unit ? "coreEnd" : "courseEnd"), say(lang, "map")),
    ownNext && ownNext.id !== next?.id ? `<p>${t("stay")}<a href="../${lessonHref(ownNext.id, lang)}">${escape(ownNext.title)}</a></p>` : "",
  ];
  const pips = unit?.core.map((entry) => (entry.id === id ? '<i class="is-next"></i>' : "<i></i>")).join("");
  const mapHref = `../${index}#${unit ? `unit-${unit.id}` : course.id}`;
  const position = unit
    ? `<a href="${mapHref}">${escape(unit.label[lang])}</a> <span class="pips">${pips}</span> ${t("core", unit.core.findIndex((entry) => entry.id === id) + 1, unit.core.length)}`
    : `<a href="${mapHref}">${escape(course[lang].title)}</a> · ${t("elective", at + 1, path.length)}`;
  const onwardLabel = say(lang, game ? "toGame" : nextUnit ? "toUnit" : onward ? "next" : "map");
  return { position, links: links.join(""), isLast: !ownNext || unit?.core.at(-1)?.id === id, label: path[at].title, onwardLabel, mapHref };
}
