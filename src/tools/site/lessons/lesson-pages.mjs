// The pages of the lessons, as text. They can be read without a script; what moves is the element for other pages.

import { placeOf } from "../course/lesson-place.mjs";
import { idOf, labsAfter } from "../course/map.mjs";
import { siteHeader } from "../header.mjs";
import { escape, frame, otherOf, speaker, suffix, tag } from "../html.mjs";
import { labScenarios } from "../labs/content.mjs";
import { predictionHtml } from "./lesson-predictions.mjs";
import { LessonError } from "./lesson-text.mjs";

export const say = speaker({
  lessons: ["Course", "课程"],
  asked: ["Questions that people ask", "常见问题"],
  minutes: ["{0} minutes", "约 {0} 分钟"],
  source: ["Sources: {0}", "来源：{0}"],
  next: ["Next", "下一步"],
  back: ["Back", "上一步"],
  show: ["Show this moment", "显示这一刻"],
  places: ["Lesson steps", "课程步骤"],
  panels: ["Panels", "面板"],
  stage: ["Cluster", "集群"],
  diagram: ["Timeline", "时空图"],
  newRun: ["New run", "另一次运行"],
  restart: ["Replay", "重放"],
  allowed: ["You may: {0}.", "你可以：{0}。"],
  lab: ["Now build it yourself: ", "现在自己动手实现："],
  toFigure: ["Skip to the figure's controls", "跳到图示的控件"],
  toText: ["Back to the text", "返回正文"],
  variant: ["For coursework: your personal variant", "课堂作业：你的专属题目"],
  student: ["Your name or number, as on the class list", "你在班级名单上的姓名或学号"],
  preparing: ["Preparing your variant…", "正在生成你的专属题目…"],
  assigned: ["The figure shows your variant.", "图中是你的专属题目。"],
  noVariant: ["No variant could be prepared. Ask your teacher for your personal link, or clear the field to start the standard challenge.", "无法生成专属题目。请向老师索取你的专属链接，或清空输入框以开始标准挑战。"],
  controls: ["Explore", "自由操作"],
  replay: ["Replay this step", "重放这一步"],
  start: ["Start", "开始"],
  pass: ["Skip", "跳过"],
  introduction: ["Intro", "引言"],
  ending: ["Summary", "小结"],
  review: ["Try your missed predictions again", "重做答错的预测题"],
  challenge: ["Challenge", "挑战"],
  goal: ["Goal", "目标"],
  goals: ["Goals, in this order", "目标（按顺序）"],
  rule: ["Rule", "规则"],
  rules: ["Rules", "规则"],
  reached: ["reached", "已达成"],
  broken: ["broken", "已违反"],
  hint: ["Hint", "提示"],
  check: ["Check my run", "检查结果"],
  checkShort: ["Check", "检查"],
  task: ["Hints", "提示"],
  begin: ["Start the challenge", "开始挑战"],
  again: ["Start the challenge again", "重新开始挑战"],
  touched: ["You have changed the run.", "你改动了这次运行。"],
  return: ["Return to the lesson", "回到课程"],
  solvedBefore: ["You have solved this challenge before.", "你以前完成过这项挑战。"],
  elsewhere: ["The figure shows a different run. Start the challenge first.", "图中显示的是另一次运行。请先按“开始挑战”。"],
  copy: ["Copy the link to my run", "复制解答链接"],
  hand: ["This link replays your solution exactly, so you can keep it or share it.", "这个链接会原样重放你的解答，可以保存，也可以分享。"],
  link: ["Link to your run", "解答链接"],
  copied: ["Copied.", "已复制。"],
  select: ["The browser blocked copying. The link is selected, so you can copy it with the keyboard.", "浏览器不允许页面复制。链接已选中，请用键盘复制。"],
  noscript: [
    "You can read the text as it is. The figure needs JavaScript and WebAssembly.",
    "正文可以直接阅读。图示需要 JavaScript 和 WebAssembly。",
  ],
  teach: ["Projector", "投影模式"],
  notes: ["Notes", "备注"],
  keys: ["← and → move, R reveals the answer, Esc exits.", "← 和 → 翻页，R 公布答案，Esc 退出。"],
  keysNotes: ["← and → move, R reveals the answer, N shows the notes, Esc exits.", "← 和 → 翻页，R 公布答案，N 显示备注，Esc 退出。"],
  tapAgain: ["Tap the term again to open the glossary.", "再点一次该术语，打开术语表。"],
});

/** A page of the course or the manual. `up` leads from it to `learn/`, and `root` to the site's folder. */
export function page({ lang, title, summary, up, root = `${up}../`, other, body, isManual = false, hasFigure = false, skipLink = "", image = "" }) {
  return frame({
    lang,
    title: `${title} – Lamplight`,
    summary,
    root,
    image,
    style: isManual ? "manual/manual.css" : "learn/lesson.css",
    scripts: [...(hasFigure ? ["embed/lamplight.js"] : []), "learn/lesson.js", "learn/search.js"],
    body: `${skipLink}${siteHeader({ lang, root, other, isManual })}\n${body}`,
  });
}

/** Markup whose text is left alone: headings, links, code, what a term means, and tags themselves. */
const NOT_RUNNING_TEXT = /(<svg.*?<\/svg>|<h\d>.*?<\/h\d>|<a [^>]*>.*?<\/a>|<code>.*?<\/code>|<span class="meaning".*?<\/span>|<[^>]+>)/s;

const inRunningText = (html, change) => html.split(NOT_RUNNING_TEXT).map((piece) => (piece.startsWith("<") ? piece : change(piece))).join("");

/** Where a term is used in a text: at the beginning of a word, and not as a part of a longer term. */
function useOf(name, text, names) {
  const longer = names.filter((other) => other !== name && other.includes(name));
  const isPart = (at) => longer.some((other) => text.slice(at - other.indexOf(name)).toLowerCase().startsWith(other.toLowerCase()));
  const word = name.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
  // An English word is linked with its ending, and an abbreviation only in capitals.
  const isAbbreviation = /^[A-Z\d]+$/.test(name);
  const pattern = new RegExp(/^\w/.test(name) ? `\\b${word}[a-z]*` : word, isAbbreviation ? "g" : "gi");
  return [...text.matchAll(pattern)].find(({ index }) => !isPart(index));
}

/**
 * Node and client names in the colours that the stage gives them. The first mention of each in a step takes the keyboard focus;
 * `mentioned` holds the names that have had theirs.
 */
function withNodes(html, mentions = {}, mentioned = undefined) {
  const mark = (name) => {
    const isFirst = mentioned && !mentioned.has(name);
    mentioned?.add(name);
    const { address = name, tone = "tone-plain" } = mentions[name] ?? {};
    return `<span class="node ${tone}" data-node="${address}"${isFirst ? ' tabindex="0"' : ""}>${name}</span>`;
  };
  const names = ["[nc][1-9]\\d?", ...Object.keys(mentions).filter((name) => /^[\w ]+$/.test(name))];
  // A ballot such as 2.n1 is not a node.
  return inRunningText(html, (text) => text.replace(new RegExp(`(?<!\\d\\.)\\b(?:${names.join("|")})\\b`, "g"), mark));
}

/**
 * Prose with the terms of the glossary as links, each where the lesson uses it first, and beside each what it means.
 * `open` holds the terms that are yet to be used.
 */
function prose(render, text, { glossary, up, lang, open }) {
  let html = render.render(text.trim());
  const names = [...glossary.values()].map(({ name }) => name);
  for (const id of open) {
    const { name, aliases, text: meaning } = glossary.get(id);
    const tip = `<span class="meaning" id="meaning-${id}" popover="manual" role="tooltip" data-tap="${escape(say(lang, "tapAgain"))}"><strong>${escape(name)}</strong> ${render.renderInline(meaning)}</span>`;
    const link = (word) => `<a class="term" href="${up}glossary${suffix(lang)}#${id}" aria-describedby="meaning-${id}">${word}</a>${tip}`;
    for (const spelling of [name, ...aliases]) {
      html = inRunningText(html, (piece) => {
        const found = open.has(id) && useOf(spelling, piece, names);
        if (!found) return piece;
        open.delete(id);
        return piece.slice(0, found.index) + link(found[0]) + piece.slice(found.index + found[0].length);
      });
    }
  }
  return html;
}

/** Names a run. The page has each script once, in a template. */
const runOf = ({ id, seed, setup }) => ({ scenario: id, seed, settings: Object.keys(setup).length ? JSON.stringify(setup) : undefined });

/** The attributes that say which run a step or a challenge is in, and what the figure shows of it. */
function runData({ scenario, views, choice, offers }, lang) {
  const titled = views.map(({ view, titles }) => ({ view, title: titles[lang] ?? say(lang, view) }));
  const data = { ...runOf(scenario), views: JSON.stringify(titled), parts: JSON.stringify(choice), offers: JSON.stringify(offers) };
  return Object.entries(data).flatMap(([name, value]) => (value ? `data-${name}="${escape(value)}"` : [])).join(" ");
}

/** The goals and rules of a challenge, in words. */
export function goalList({ steps, never, allowed }, lang, render) {
  const list = (tag, name, title, clauses, state) => {
    const items = clauses.map(({ text }) => `<li>${render.renderInline(text)} <span class="state">${escape(say(lang, state))}</span></li>`);
    return clauses.length ? `<p class="label">${escape(say(lang, title))}</p>\n<${tag} class="${name}">${items.join("")}</${tag}>\n` : "";
  };
  const controls = `<p class="allowed">${escape(say(lang, "allowed", allowed[lang]))}</p>\n`;
  return list(steps.length > 1 ? "ol" : "ul", "goals", steps.length > 1 ? "goals" : "goal", steps, "reached") + list("ul", "rules", "rules", never, "broken") + controls;
}

/** `replaced` are the numbers of retired challenges, whose addresses lead here. */
function challenge(part, replaced, lang, render) {
  const { number, start, steps, never, controls } = part;
  const field = ({ path, first, least, most, label }) =>
    `<label><span>${escape(label)}</span> <input type="number" name="${escape(path)}" value="${first}" min="${least}" max="${most}" step="1" required></label>`;
  const settings = part.settings.length ? `\n  <p class="settings" hidden>${part.settings.map(field).join(" ")}</p>` : "";
  const hints = part.hints.map((hint) => `<details><summary>${escape(say(lang, "hint"))}</summary><p>${render.renderInline(hint)}</p></details>`);
  const anchors = replaced.map((old) => `<span id="challenge-${old}"></span>`).join("");
  return `<div class="challenge" id="challenge-${number}" data-number="${number}" data-goals="${escape(JSON.stringify({ start, steps, never, controls }))}" ${runData(part, lang)}>
  <h3>${anchors}${escape(say(lang, "challenge"))}</h3>
  ${render.render(part.task.join("\n"))}${goalList(part, lang, render)}${settings}
  ${hints.join("\n  ")}
  <details class="variant" hidden ${part.file ? "" : "data-offered "}data-preparing="${escape(say(lang, "preparing"))}" data-assigned="${escape(say(lang, "assigned"))}" data-none="${escape(say(lang, "noVariant"))}"><summary>${escape(say(lang, "variant"))}</summary><p><label>${escape(say(lang, "student"))} <input type="text" spellcheck="false"></label></p></details>
  <p class="acts" hidden><button type="button" data-act="begin" data-again="${escape(say(lang, "again"))}">${escape(say(lang, "begin"))}</button> <button type="button" data-act="check">${escape(say(lang, "check"))}</button></p>
  <p class="verdict" role="status" data-elsewhere="${escape(say(lang, "elsewhere"))}" data-before="${escape(say(lang, "solvedBefore"))}"></p>
  <div class="hand" hidden>
    <p>${escape(say(lang, "hand"))}</p>
    <p><input type="text" readonly aria-label="${escape(say(lang, "link"))}"> <button type="button" data-act="copy">${escape(say(lang, "copy"))}</button> <span role="status" data-copied="${escape(say(lang, "copied"))}" data-select="${escape(say(lang, "select"))}"></span></p>
  </div>
</div>
`;
}

/** `src/web/lesson/review.ts` shows it to a reader who has missed any. */
export const reviewOffer = (up, lang) => `<p class="to-review" hidden><a href="${up}review${suffix(lang)}">${escape(say(lang, "review"))} (<output></output>)</a></p>\n`;

/** A lesson. */
export function lessonPage({ map, course, lesson, lang, glossary, render, questions }) {
  const { head, parts } = lesson.texts[lang];
  const up = "../";
  const open = new Set(parts.filter(({ is }) => is === "term").map(({ id }) => id));
  const context = { glossary, up, lang, open };
  let text = "";
  let terms = [];
  let isOpen = false;
  let [places, predictions] = [0, 0];
  let replaced = (course.retired ?? []).filter(({ id }) => id === `${lesson.course}/${lesson.slug}`).map(({ number }) => number);
  let mentions;
  let mentioned;
  let [announcement, labels, previousRun] = [];
  const close = () => {
    if (isOpen) text += "</section>\n";
    isOpen = false;
  };
  for (const part of parts) {
    if (part.is === "term") terms.push(part);
    if (part.is === "scenario") ({ announcement } = part);
    if (part.is === "beside") ({ labels } = part);
    if (part.is === "place") {
      close();
      places += 1;
      const { step, point, beside } = part;
      const run = JSON.stringify(runOf(part.scenario));
      const change = part.isChange && escape(say(lang, run === previousRun ? "restart" : "newRun"));
      if (!part.tried) previousRun = run;
      [mentions, mentioned] = [part.mentions, new Set()];
      const data = [runData(part, lang), `data-step="${step}"`];
      if (part.tried) data.push("data-try");
      if (part.height) data.push(`data-height="${part.height}"`);
      if (point.length) data.push(`data-point="${escape(point.join(" "))}"`);
      if (change) data.push(`data-change="${change}" data-start="${part.start}"`);
      if (part.fromStep !== undefined) data.push(`data-from="${part.fromStep}"`);
      if (part.featured !== undefined) data.push(`data-message="${part.featured}"`);
      if (beside) data.push(`data-beside="${escape(JSON.stringify({ ...beside, ...runOf(beside.scenario), labels }))}"`);
      text += `<section class="place" id="p${places}" ${data.filter(Boolean).join(" ")}>\n`;
      text += `<a class="show" href="#p${places}" title="${escape(say(lang, "show"))}"><span aria-hidden="true">◆</span><span class="said">${escape(say(lang, "show"))}</span></a>\n`;
      if (change) text += `<p class="change"><strong>${change}</strong> ${render.renderInline(announcement)}</p>\n`;
      isOpen = true;
    }
    if (part.is === "prose") {
      // A heading begins something new, which belongs to no place yet.
      const [, body, heading] = /^([\s\S]*?)((?:^|\n)#{2,3} [\s\S]*)?$/.exec(part.text) ?? [];
      if (body?.trim()) text += withNodes(prose(render, body, context), mentions, mentioned);
      if (heading) {
        close();
        mentioned = undefined;
        mentions = Object.fromEntries(Object.entries(mentions ?? {}).map(([name, { address }]) => [name, { address }]));
        text += withNodes(prose(render, heading, context), mentions);
      }
      for (const { id, line } of terms) {
        if (open.has(id)) throw new LessonError(lesson.texts[lang].file, line, `the text up to here never uses "${glossary.get(id).name}" or an alias of it`);
      }
      terms = [];
    }
    if (part.is === "note") {
      text += `<div class="note"><strong>${escape(say(lang, "notes"))}</strong> ${render.renderInline(part.text)}</div>\n`;
    }
    if (part.is === "predict") {
      close();
      predictions += 1;
      text += withNodes(predictionHtml(part, `predict-${predictions}`, lang, render), mentions);
    }
    if (part.is === "challenge") {
      close();
      text += withNodes(challenge(part, replaced, lang, render), part.mentions);
      replaced = [];
    }
  }
  close();
  const hasNotes = parts.some(({ is }) => is === "note");
  const { position, links, isLast, label, onwardLabel, mapHref } = placeOf(map, course, lesson, lang);
  const { id, script, seed, setup } = head.scenario;
  const inline = script ? `<script type="text/lamplight">${script}</script>` : "";
  const run = Object.entries({ scenario: script ? undefined : id, seed, settings: Object.keys(setup).length ? JSON.stringify(setup) : undefined });
  const attributes = run.flatMap(([name, value]) => (value ? `${name}="${escape(value)}"` : [])).join(" ");
  const scripts = new Map([head.scenario, ...parts, ...parts.flatMap((part) => part.scenario ?? [])].filter((part) => part.script).map((part) => [part.id, part.script]));
  const templates = [...scripts].map(([name, lines]) => `<template data-script="${escape(name)}">${escape(lines)}</template>\n`).join("");
  const labs = labsAfter(map, idOf(lesson)).map((lab) => lab.id);
  const labLinks = labScenarios().filter((lab) => labs.includes(lab.id)).map((lab) => `<a href="${up}../#${lab.id}">${escape(lab.title[lang])}</a>`);
  if (labLinks.length) text += `<p class="to-lab">${escape(say(lang, "lab"))}${labLinks.join(" · ")}</p>\n`;
  const asked = questions.map(({ href, title }) => `<li><a href="${up}${href}">${escape(title)}</a></li>`).join("\n");
  if (asked) text += `<nav class="asked" aria-labelledby="asked"><p id="asked">${escape(say(lang, "asked"))}</p><ul>${asked}</ul></nav>\n`;
  if (isLast) text += reviewOffer(up, lang);
  const words = (...keys) => keys.map((key) => `data-${key}="${escape(say(lang, key))}"`).join(" ");
  const body = `<main class="lesson" data-lesson="${lesson.course}/${lesson.slug}" data-captions="${head.captions ?? "on"}">
<p class="page-top" hidden><a href="${mapHref}" aria-label="${escape(say(lang, "lessons"))}">‹</a> <strong>${escape(label)}</strong></p>
<article>
<p class="course">${position} · ${escape(say(lang, "minutes", head.minutes))}</p>
<h1>${escape(head.title)}</h1>
<p class="summary">${escape(head.summary)}</p>
<noscript><p>${escape(say(lang, "noscript"))}</p></noscript>
${text}<p class="source">${escape(say(lang, "source", head.source))}</p>
<nav class="near" aria-label="${escape(say(lang, "lessons"))}">${links}</nav>
</article>
<aside id="figure">
<p class="goal-line" ${words("goal", "rule")}></p>
<lamplight-cluster class="main" ${attributes} drawing="picture" controls="faults" lang="${tag(lang)}" site="${up}../">${inline}</lamplight-cluster>
<div class="tabs" role="group" aria-label="${escape(say(lang, "panels"))}" hidden></div>
<p class="touched" hidden><span>${escape(say(lang, "touched"))}</span> <strong class="success"></strong>
<button type="button" data-solve="task" aria-pressed="false">${escape(say(lang, "task"))}</button>
<button type="button" data-solve="check">${escape(say(lang, "checkShort"))}</button>
<button type="button" data-solve="return">${escape(say(lang, "return"))}</button></p>
<div class="walk" role="group" aria-label="${escape(say(lang, "places"))}" hidden>
<button type="button" data-walk="back">${escape(say(lang, "back"))}</button>
<button type="button" data-walk="replay" title="${escape(say(lang, "replay"))}" aria-label="${escape(say(lang, "replay"))}">↺</button>
<button type="button" data-walk="next" ${words("next", "pass", "start")} data-onward="${escape(onwardLabel)}">${escape(say(lang, "next"))}</button>
<button type="button" data-walk="pass" hidden></button>
<span class="progress" aria-live="polite" ${words("introduction", "ending", "challenge")}></span>
<button type="button" data-walk="controls">${escape(say(lang, "controls"))}</button>
<button type="button" data-walk="notes" aria-pressed="false"${hasNotes ? "" : " hidden"}>${escape(say(lang, "notes"))}</button>
<button type="button" data-walk="teach" aria-pressed="false">${escape(say(lang, "teach"))}</button>
<a class="skip-link" id="to-text" href="#p1">${escape(say(lang, "toText"))}</a>
<span class="changed" role="status"></span>
<p class="keys" role="status" data-keys="${escape(say(lang, hasNotes ? "keysNotes" : "keys"))}"></p>
</div>
</aside>
${templates}</main>`;
  const skipLink = `<a class="skip-link" id="to-figure" href="#figure">${escape(say(lang, "toFigure"))}</a>\n`;
  return page({ lang, title: head.title, summary: head.summary, up, other: `${lesson.slug}${suffix(otherOf(lang))}`, body, hasFigure: true, skipLink });
}

/** For the workbench's document: a link from each scenario to the lesson that `covers` it, or else to the one that has most steps in it. */
export function lessonLinks(courses) {
  const best = new Map();
  for (const { course, slug, texts } of courses.flatMap(({ lessons }) => lessons)) {
    const scenarios = texts.en.parts.filter(({ is }) => is === "place").map(({ scenario }) => (scenario.script ? undefined : scenario.id));
    for (const id of texts.en.head.covers?.split(/\s+/) ?? []) best.set(id, { count: Infinity, href: `./learn/${course}/${slug}.html` });
    for (const id of new Set(scenarios.filter(Boolean))) {
      const [count, first] = [scenarios.filter((other) => other === id).length, scenarios.indexOf(id)];
      if (count > (best.get(id)?.count ?? 0)) best.set(id, { count, href: `./learn/${course}/${slug}.html${first ? `#p${first + 1}` : ""}` });
    }
  }
  return [...best].map(([id, { href }]) => `<link rel="help" data-scenario="${escape(id)}" href="${escape(href)}">\n`).join("");
}
