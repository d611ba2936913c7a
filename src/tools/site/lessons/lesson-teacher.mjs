// @ts-check
// The teacher's page: a syllabus, assignments with variants, and each lesson's answers and notes.

import { corePath, idOf, labsAfter } from "../course/map.mjs";
import { escape, otherOf, speaker, suffix } from "../html.mjs";
import { labScenarios } from "../labs/content.mjs";
import { historySvg } from "./lesson-history.mjs";
import { page } from "./lesson-pages.mjs";

/** @import { CourseMap } from "../course/map.mjs" */
/**
 * @typedef {"en" | "zh"} Lang
 * @typedef {{ is: "challenge", file?: object, variety?: import("./lesson-variants.mjs").Variety, number: number, task: string[], key: string, chosen: Record<string, number>, settings: { path: string, label: string }[],
 *   hints: string[], solution: import("../../../web/lesson/solution.js").Move[] }} Challenge
 * @typedef {{ is: "predict", question: string, options: { isRight: boolean, answer: string, reply: string }[],
 *   history?: import("./lesson-history.mjs").Operation[] }} Prediction
 * @typedef {Challenge | Prediction | { is: "note", text: string } | { is: "prose" }} Part
 * @typedef {{ course: string, slug: string, texts: Record<Lang, { head: { title: string, minutes: number }, parts: Part[] }> }} Lesson
 * @typedef {{ id: string, lessons: Lesson[] } & Record<Lang, { title: string }>} Course
 * @typedef {{ lang: Lang, render: { renderInline(text: string): string } }} Writer
 */

/** A week has about this much reading. */
const WEEK_MINUTES = 65;

const say = speaker({
  title: ["For teachers", "教师指南"],
  summary: ["A suggested syllabus, assignments with a variant for each student, and the answer keys.", "建议的教学大纲、每位学生各不相同的作业，以及参考答案。"],
  syllabus: ["Syllabus", "教学大纲"],
  electives: ["Electives", "选修"],
  plan: [
    "Each unit has up to about an hour of reading, plus its challenges and labs, and suits one week. The numbered units are the core path; choose among the electives to fill your term. In class, a lesson's Projector button shows one step at a time, and lets the room vote on each prediction.",
    "每个单元的阅读量最多约一小时，另有挑战和实验，适合安排为一周。带编号的单元是主线，选修内容可按学期长度选用。课堂上，每一课的“投影模式”会逐步显示内容，并可让全班对每个预测举手表决。",
  ],
  minutes: ["{0} minutes", "约 {0} 分钟"],
  assignments: ["Assignments", "布置作业"],
  variants: [
    "A variant is a challenge under a seed that follows from a student's name or number. A copied link does not pass. Whether the timing differs too depends on the challenge. This page checks that each variant can be solved. The list stays in your browser.",
    "专属题目就是换了种子的同一项挑战，种子由学生的姓名或学号决定。抄来的链接无法通过；时序是否也不同，则因挑战而异。本页会验证每道题都有解。名单只保留在你的浏览器中。",
  ],
  moves: ["In sample variants of this challenge, the timing differs, and the solution acts at different steps.", "在这项挑战的抽样题目中，时序各不相同，参考解法出手的步数也不同。"],
  timing: ["In sample variants of this challenge, the timing differs, but the same moves at the same steps solve them all.", "在这项挑战的抽样题目中，时序各不相同，但在相同的步数做相同的操作都能过关。"],
  nothing: ["Sample variants of this challenge all have the same timing, so students can copy each other's moves.", "这项挑战的抽样题目时序完全相同，学生可以互相照搬操作。"],
  unknown: ["This challenge's solution fails under most seeds, so a student may get no variant.", "这项挑战的参考解法在多数种子下不成立，可能有学生分不到专属题目。"],
  find: ["Find a challenge", "查找挑战"],
  noMatch: ["No challenge has these words.", "没有包含这些词的挑战。"],
  challenge: ["Challenge", "挑战"],
  students: ["Names or numbers, one on each line", "姓名或学号，每行一个"],
  site: ["Address of the students' site", "学生站点的网址"],
  create: ["Create the links", "生成链接"],
  student: ["Student", "学生"],
  link: ["Link to send", "发给学生的链接"],
  key: ["Solution", "参考解法"],
  solutions: ["Solutions, for you only", "参考解法（仅供教师）"],
  working: ["Checking variant {0}…", "正在验证题目 {0}…"],
  done: ["Done. You can copy the table into a spreadsheet.", "已完成。可以把表格复制到电子表格中。"],
  many: ["Enter at most 1,000 students.", "最多可输入 1,000 名学生。"],
  twin: ["“{0}” has the same variant as an earlier line. Use student numbers.", "“{0}”与前面某一行的题目相同。请改用学号。"],
  none: ["No variant was found for “{0}”: this challenge depends on its timing. Assign it without variants, or choose another.", "无法为“{0}”生成专属题目：这项挑战依赖特定的时序。请直接布置原题，或另选一项。"],
  grade: [
    "On a site that has this page, students can also type their name or number under the challenge. Collect the links to their solved runs in a sheet, with the names or numbers in column 1, and save it as CSV or TSV. This command adds a verdict to each row:",
    "在包含本页的站点上，学生也可以在挑战下方自行输入姓名或学号。把他们的解答链接收集到表格中，第 1 列为姓名或学号，另存为 CSV 或 TSV。下面的命令会为每一行添加评分结果：",
  ],
  sheet: ["All challenges, for printing", "全部挑战（可打印）"],
  keys: ["Answer keys and notes", "参考答案与教学备注"],
  public: [
    "Students can open this page too, unless you publish the site with “npx lamplight site DIR --students”. A link proves that a run reaches the goal, but not who found it, so also ask for a few sentences on why it works.",
    "除非用“npx lamplight site DIR --students”发布站点，否则学生同样可以打开本页。链接只能证明某次运行达成了目标，不能证明是谁找到的，因此建议同时要求学生简述原理。",
  ],
  note: ["Note", "备注"],
  open: ["Open the solved run", "打开参考解法"],
  when: ["When {0}: ", "当 {0} 时："],
  at: ["At step {0}: ", "第 {0} 步："],
});

/** @type {(lesson: Lesson, lang: Lang) => string} */
const addressOf = ({ course, slug }, lang) => `${course}/${slug}${suffix(lang)}`;
/** @type {(lessons: Lesson[], lang: Lang) => number} */
const minutesOf = (lessons, lang) => lessons.reduce((sum, { texts }) => sum + texts[lang].head.minutes, 0);

/**
 * The units of the core path, and then each course's electives in weeks.
 * @type {(map: CourseMap, courses: Course[], lang: Lang) => string}
 */
function syllabus(map, courses, lang) {
  /** @type {(title: string, lessons: Lesson[]) => string} */
  const week = (title, lessons) => {
    if (!lessons.length) return "";
    const reading = lessons.map((lesson) => `<a href="${addressOf(lesson, lang)}">${escape(lesson.texts[lang].head.title)}</a>`);
    const labs = labScenarios().filter(({ id }) => lessons.some((lesson) => labsAfter(map, idOf(lesson)).some((lab) => lab.id === id)));
    const lines = [reading, labs.map(({ id, title }) => `<a href="../#${id}">${escape(title[lang])}</a>`)].filter((links) => links.length);
    return `<li><details><summary>${escape(title)} <small>${say(lang, "minutes", minutesOf(lessons, lang))}</small></summary>${lines.map((links) => `<ul><li>${links.join("</li><li>")}</li></ul>`).join("")}</details></li>\n`;
  };
  const all = courses.flatMap(({ lessons }) => lessons);
  // A class has time for the foundations, so it takes them first.
  const rank = (/** @type {CourseMap["units"][number]} */ unit) => Number(!unit.core[0].id.startsWith("foundations/"));
  const core = map.units.toSorted((a, b) => rank(a) - rank(b)).map((unit) => week(unit.label[lang], unit.core.flatMap(({ id }) => all.filter((lesson) => idOf(lesson) === id))));
  const electives = courses.flatMap((course) => {
    const lessons = course.lessons.filter((lesson) => !corePath(map).some(({ id }) => id === idOf(lesson)));
    const weeks = Math.max(1, Math.round(minutesOf(lessons, "en") / WEEK_MINUTES));
    const size = Math.ceil(lessons.length / weeks);
    return Array.from({ length: weeks }, (_, at) => week(`${course[lang].title}${weeks > 1 ? ` (${at + 1})` : ""}`, lessons.slice(at * size, (at + 1) * size)));
  });
  return `<ol>${core.join("")}</ol>\n<h3>${say(lang, "electives")}</h3>\n<ul>${electives.join("")}</ul>`;
}

/** @type {(part: Part, writer: Writer) => string} */
function answer(part, { lang, render }) {
  const inline = (/** @type {string} */ text) => render.renderInline(text);
  if (part.is === "note") return `<p><em>${say(lang, "note")}</em> · ${inline(part.text)}</p>`;
  if (part.is === "predict") {
    const right = part.options.filter(({ isRight }) => isRight).map(({ answer, reply }) => `<p class="key"><strong>${inline(answer)}</strong><br>${inline(reply)}</p>`);
    return `<p>${inline(part.question)}</p>${part.history ? historySvg(part.history, lang) : ""}${right.join("")}`;
  }
  if (part.is !== "challenge") return "";
  const settings = part.settings.filter(({ path }) => path in part.chosen).map(({ path, label }) => `${escape(label)} = ${part.chosen[path]}`);
  const moves = part.solution.map(({ place: { step, condition }, action }) => {
    const when = condition ? say(lang, "when", `<code>${escape(condition)}</code>`) : step === undefined ? "" : say(lang, "at", step);
    return `${when}<code>${escape(action)}</code>`;
  });
  const lines = [...part.hints.slice(-1).map(inline), ...settings, ...moves, `<a href="../#${part.key}">${say(lang, "open")}</a>`];
  return `<p><em>${say(lang, "challenge")} ${part.number}</em> · ${inline(part.task.join(" "))}</p><p class="key">${lines.join("<br>")}</p>`;
}

/** @type {(courses: Course[], lang: Lang) => string} */
function assignmentForm(courses, lang) {
  const t = (/** @type {string} */ key) => escape(say(lang, key, "{0}"));
  const groups = courses.map((course) => {
    const options = course.lessons.flatMap((lesson) => {
      const { head, parts } = lesson.texts[lang];
      const varied = parts.flatMap((part) => (part.is === "challenge" && part.variety ? [{ number: part.number, variety: part.variety }] : []));
      return varied.map(({ number, variety }) => `<option value="${course.id}/${lesson.slug}#${number}" data-variety="${t(variety)}" data-href="${addressOf(lesson, lang)}#challenge-${number}">${escape(head.title)} (${number})</option>`);
    });
    return options.length ? `<optgroup label="${escape(course[lang].title)}">${options.join("")}</optgroup>` : "";
  });
  return `<form class="assign" hidden ${["key", "working", "done", "many", "twin", "none"].map((key) => `data-${key}="${t(key)}"`).join(" ")}>
<p><label>${t("find")} <input type="search" data-none="${t("noMatch")}"></label></p>
<p><label>${t("challenge")} <select required>${groups.join("")}</select></label></p>
<p class="variety" aria-live="polite"></p>
<p><label>${t("students")} <textarea rows="5" required spellcheck="false"></textarea></label></p>
<p><label>${t("site")} <input type="url" required pattern="https?://.+" spellcheck="false"></label></p>
<p><button>${t("create")}</button> <output></output></p>
<div class="result">
<table><thead><tr><th>${t("student")}</th><th>${t("link")}</th></tr></thead><tbody></tbody></table>
<details><summary>${t("solutions")}</summary>
<table><thead><tr><th>${t("student")}</th><th>${t("key")}</th></tr></thead><tbody></tbody></table>
</details>
<p>${t("grade")}</p>
<p><code lang="en"></code></p>
</div>
</form>`;
}

/** @param {Writer & { map: CourseMap, courses: Course[] }} site */
export function teacherPage({ map, courses, lang, render }) {
  const t = (/** @type {string} */ key) => escape(say(lang, key));
  const keys = courses.map((course) => {
    const lessons = course.lessons.map(({ texts }) => `<details><summary>${escape(texts[lang].head.title)}</summary>${texts[lang].parts.map((part) => answer(part, { lang, render })).join("")}</details>`);
    return `<h3 id="${course.id}">${escape(course[lang].title)}</h3>\n${lessons.join("\n")}`;
  });
  const body = `<main class="list teacher">
<h1>${t("title")}</h1>
<p class="summary">${t("summary")}</p>
<p>${["syllabus", "assignments", "keys"].map((id) => `<a href="#${id}">${t(id)}</a>`).join(" · ")} · <a href="sheet${suffix(lang)}">${t("sheet")}</a></p>
<h2 id="syllabus">${t("syllabus")}</h2>
<p>${t("plan")}</p>
${syllabus(map, courses, lang)}
<h2 id="assignments">${t("assignments")}</h2>
<p>${t("variants")}</p>
${assignmentForm(courses, lang)}
<h2 id="keys">${t("keys")}</h2>
<p>${t("public")}</p>
${keys.join("\n")}
</main>`;
  return page({ lang, title: say(lang, "title"), summary: say(lang, "summary"), up: "", other: `teach${suffix(otherOf(lang))}`, body });
}
