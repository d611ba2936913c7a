// @ts-check
// `learn/outages/`: a page for each outage, and the animated posters of its figures.

import { findEngines } from "../../../../scripts/families.mjs";
import { editLink } from "../editor-page.mjs";
import { escape, otherOf, speaker, suffix, tag } from "../html.mjs";
import { page } from "../lessons/lesson-pages.mjs";
import { placeholderPage } from "../lessons/lesson-placeholder.mjs";
import { LessonError } from "../lessons/lesson-text.mjs";
import { placeOf } from "./lesson-place.mjs";
import { idOf, lessonHref, lessonsById } from "./map.mjs";
import { playOutage } from "./outages.mjs";

/** @import { Course, CourseMap, Lang } from "./map.mjs" */
/** @import { Poster, readOutages } from "./outages.mjs" */
/**
 * @typedef {object} Site
 * @property {CourseMap} map
 * @property {Course[]} courses
 * @property {ReturnType<typeof readOutages>} outages
 * @property {string[] | undefined} families Those of a partial site.
 * @property {Lang[]} langs
 * @property {Parameters<typeof playOutage>[2]} Cluster
 * @property {import("../cache.mjs").RunCache} cached
 * @property {import("../lessons/lesson-predictions.mjs").Markdown} render
 * @property {(name: string, text: string) => void} write
 */

const say = speaker({
  script: ["This figure's script", "这张图的脚本"],
  copy: ["Copy the script", "复制脚本"],
  copied: ["Copied.", "已复制。"],
  select: ["The browser blocked copying. The script is selected, so you can copy it with the keyboard.", "浏览器不允许页面复制。脚本已选中，请用键盘复制。"],
  source: ["Read the original report: ", "阅读原始报告（英文）："],
  lesson: ["Learn the mechanism: ", "学习背后的原理："],
  fix: ["Below: the fix, and where the model differs", "下文：如何修复，以及模型与实际的差别"],
  outages: ["More outages", "更多故障"],
});

/**
 * `data-scenario` tells `src/web/offline/page.ts` which engine to store.
 * @type {(script: string, protocol: string, posters: (Poster & { name: string })[], lang: Lang) => string}
 */
function figureHtml(script, protocol, [wide, narrow], lang) {
  /** @type {(key: string) => string} */
  const t = (key) => escape(say(lang, key));
  const lines = script.trimEnd().split("\n").map((line) => (line.startsWith("say ") ? `<b>${escape(line)}</b>` : escape(line)));
  return `<lamplight-cluster data-scenario="${protocol}" drawing="picture" lang="${tag(lang)}" site="../../"><script type="text/lamplight">${script}</script>
<picture><source media="(max-width: 40rem)" srcset="${narrow.name}"><img src="${wide.name}" alt="${escape(wide.description)}"></picture></lamplight-cluster>
<details class="script"><summary>${t("script")}</summary>
<pre>${lines.join("\n")}</pre>
<p hidden><button type="button">${t("copy")}</button> <span role="status" data-copied="${t("copied")}" data-select="${t("select")}"></span></p>
<div>${editLink(script, lang, "../../")}</div>
</details>
`;
}

/** @type {(outage: Site["outages"]["lessons"][number], figures: string[], lang: Lang, site: Site) => string} */
function outagePage(outage, figures, lang, { map, courses, outages, render }) {
  const text = outage.texts[lang];
  const { title, summary } = text.head;
  const lesson = lessonsById(courses).get(text.lesson);
  if (!lesson) throw new LessonError(text.file, 1, `Unknown lesson ${text.lesson}`);
  if (!URL.canParse(text.source)) throw new LessonError(text.file, 1, "source takes the URL of the report");
  const { position, links } = placeOf(map, outages, outage, lang);
  const prose = text.parts.filter(({ is }) => is === "prose").map((part) => render.render(part.text));
  const heading = `<p class="course">${position}</p>\n<h1>${escape(title)}</h1>\n<p class="summary">${escape(summary)}</p>\n`;
  // The first section fills a laptop's window, and would look like the whole page.
  prose[0] = `${heading}${prose[0]}<p class="to-fix"><a href="#fix">${say(lang, "fix")}</a></p>`;
  prose[1] = `<div id="fix">${prose[1]}</div>`;
  const sections = figures.map((figure, at) => `<section>\n<div>${prose[at]}</div>\n<div>${figure}</div>\n</section>\n`);
  const body = `<main class="list outage" data-lesson="${idOf(outage)}">
<article>
${sections.join("")}<div>${prose.at(-1)}
<p>${say(lang, "source")}<a href="${escape(text.source)}">${escape(new URL(text.source).host)}</a></p>
<p>${say(lang, "lesson")}<a href="../${lessonHref(text.lesson, lang)}">${escape(lesson.texts[lang].head.title)}</a></p>
<nav class="near" aria-label="${say(lang, "outages")}">${links}</nav>
</div>
</article>
</main>`;
  return page({ lang, title, summary, up: "../", other: `${outage.slug}${suffix(otherOf(lang))}`, body, hasFigure: true });
}

/** @param {Site} site */
export async function writeOutages(site) {
  const { outages, families, langs, Cluster, cached, write } = site;
  for (const outage of outages.lessons) {
    const { slug, texts } = outage;
    const id = idOf(outage);
    const [first] = texts.en.figures;
    const engine = findEngines().find(({ protocol }) => first.text.startsWith(`protocol ${protocol}\n`));
    if (!engine) throw new LessonError(texts.en.file, first.line + 1, 'The script must start with a known protocol, such as "protocol raft"');
    const { family, protocol } = engine;
    if (families && !families.includes(family)) {
      for (const lang of langs) write(lessonHref(id, lang), placeholderPage({ head: texts[lang].head, slug, family, lang }));
      continue;
    }
    const posters = await cached({ name: id, family, inputs: texts }, () => playOutage(texts, protocol, Cluster));
    for (const lang of langs) {
      const figures = texts[lang].figures.map(({ text }, at) => {
        const named = posters[lang][at].map((poster) => ({ ...poster, name: `${slug}.${at + 1}.${lang}.${poster.width}.svg` }));
        for (const { name, svg } of named) write(`${outages.id}/${name}`, svg);
        return figureHtml(text, protocol, named, lang);
      });
      write(lessonHref(id, lang), outagePage(outage, figures, lang, site));
    }
  }
}
