// The challenges of all lessons: as a list that `lamplight grade` reads, and as a sheet for a class, to print.

import { escape, otherOf, speaker, suffix } from "../html.mjs";
import { goalList, page, say } from "./lesson-pages.mjs";

const sayHere = speaker({
  title: ["Class sheet", "练习单"],
  summary: ["Every course's challenges: the task, where to do it, and how to submit it.", "每门课程的挑战：任务是什么，在哪里完成，如何提交。"],
  print: ["Print", "打印"],
  how: ["How to submit a solution", "如何提交"],
  solve: [
    "Open the challenge, press “{0}”, and inject faults until the page reports that it is solved.",
    "打开挑战，按“{0}”，然后注入故障，直到页面显示完成。",
  ],
  send: ["Press “{0}” and send the link to your teacher.", "按“{0}”，把链接交给老师。"],
  proves: [
    "The link contains only the scenario, its seed and your interventions, and it always replays the same run. It proves that these interventions reach the goal in the unchanged scenario. It does not prove who found them.",
    "链接里只有场景、种子和你的干预，每次重放都得到同一次运行。它能证明这些干预在未改动的场景中达成了目标，但不能证明是谁找到的。",
  ],
  teacher: [
    "For teachers: the command under each challenge replays a submitted run and grades it.",
    "给老师：每题下面的命令会重放提交的运行并评分。",
  ],
  name: ["Name:", "姓名："],
  class: ["Class:", "班级："],
  date: ["Date:", "日期："],
  none: ["This course has no challenges. Its exercises are in the lessons and their labs.", "本课程没有挑战题，习题在各课及其实验中。"],
  where: ["Where", "位置"],
  starts: ["Scenario", "场景"],
  seed: ["{0}, seed {1}", "{0}，种子 {1}"],
  chosen: ["You choose", "由你选择"],
  bounds: ["{0}, from {1} to {2}", "{0}，{1} 到 {2}"],
  check: ["Grade", "评分"],
  LINK: ["LINK", "链接"],
});

/** The challenges of a lesson that was played, as `lamplight grade` addresses them. */
function ofLesson({ course, slug, texts }, lang) {
  return texts[lang].parts
    .filter(({ is }) => is === "challenge")
    .map((part) => {
      const { number, graded: scenario, file, seed, start, steps, never, settings, controls, key } = part;
      const unlessEmpty = (value) => (Object.keys(value).length ? value : undefined);
      return {
        id: `${course}/${slug}`,
        number,
        scenario: scenario.id,
        seed,
        goal: steps.at(-1).condition,
        settings: unlessEmpty(Object.fromEntries(settings.map(({ path, first }) => [path, first]))),
        setup: unlessEmpty(scenario.setup),
        start,
        steps,
        never: unlessEmpty(never),
        controls,
        bounds: unlessEmpty(Object.fromEntries(settings.map(({ path, least, most }) => [path, [least, most]]))),
        file,
        key,
        part,
      };
    });
}

/** All challenges, retired ones included, as the text of a file. `lamplight grade` lists them in this order, which is permanent. */
export function challengesText(courses) {
  const all = courses.flatMap(({ lessons, retired = [] }) =>
    [...lessons.flatMap((lesson) => ofLesson(lesson, "en")), ...retired.map((challenge) => ({ ...challenge, retired: true }))].sort(
      (a, b) => a.id.localeCompare(b.id, "en", { numeric: true }) || a.number - b.number,
    ),
  );
  // Those with a script were added later.
  all.sort((a, b) => Boolean(a.file) - Boolean(b.file));
  const lines = all.map(({ part, ...challenge }) => `  ${JSON.stringify(challenge)}`);
  return `[\n${lines.join(",\n")}\n]\n`;
}

/** The current challenges in one language, for the workbench's goal bar (`src/web/lesson/goal-bar.ts`) and for variants. */
export function goalsText(courses, lang) {
  const ofOne = (lesson) => ofLesson(lesson, lang).map(({ part: { chosen, solution }, key, ...challenge }) => ({ ...challenge, chosen, solution, title: lesson.texts[lang].head.title }));
  return JSON.stringify(courses.flatMap(({ lessons }) => lessons.flatMap(ofOne)));
}

/** The sheet. Each course begins on a page of its own. */
export function sheetPage({ courses, lang, render }) {
  const t = (key, ...gaps) => escape(sayHere(lang, key, ...gaps));
  const task = ({ id, number, scenario, file, seed, part }, title) => {
    const address = `${id}${suffix(lang)}#challenge-${number}`;
    const named = number > 1 ? `${id}#${number}` : id;
    return `<li>
<h3>${escape(title)}</h3>
${render.render(part.task.join("\n"))}${goalList(part, lang, render)}<dl>
${file ? "" : `<dt>${t("starts")}</dt><dd>${t("seed", scenario, seed)}</dd>\n`}${part.settings.length ? `<dt>${t("chosen")}</dt><dd>${part.settings.map(({ label, least, most }) => t("bounds", label, least, most)).join("<br>")}</dd>\n` : ""}<dt>${t("where")}</dt><dd><a class="address" href="${address}">${address}</a></dd>
<dt>${t("check")}</dt><dd><code lang="en">${file ? "npx " : ""}lamplight grade ${named} ${t("LINK")}</code></dd>
</dl>
</li>`;
  };
  const sections = courses.map(({ id, lessons, [lang]: { title } }) => {
    const items = lessons.flatMap((lesson) => ofLesson(lesson, lang).map((one) => task(one, lesson.texts[lang].head.title)));
    return `<section>
<h2 id="${id}">${escape(title)}</h2>
<p class="blanks"><span>${t("name")}</span> <span>${t("class")}</span> <span>${t("date")}</span></p>
${items.length ? `<ol>\n${items.join("\n")}\n</ol>` : `<p>${t("none")}</p>`}
</section>`;
  });
  const body = `<main class="list sheet">
<h1>${t("title")}</h1>
<p class="summary">${t("summary")}</p>
<button type="button" class="print" hidden>${t("print")}</button>
<h2>${t("how")}</h2>
<ol class="how">
<li>${t("solve", say(lang, "begin"))}</li>
<li>${t("send", say(lang, "copy"))}</li>
</ol>
<p>${t("proves")}</p>
<p>${t("teacher")}</p>
${sections.join("\n")}
</main>`;
  const other = `sheet${suffix(otherOf(lang))}`;
  return page({ lang, title: sayHere(lang, "title"), summary: sayHere(lang, "summary"), up: "", other, body });
}
