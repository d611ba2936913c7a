// @ts-check
// The script editor's page (`src/web/editor/`) in both languages, and `llms.txt`, which is its reference.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deflateRawSync } from "node:zlib";
import { LAMP, escape, frame, languageLink, otherOf, speaker, suffix, tag } from "./html.mjs";
import { bundle, tools } from "./labs/bundle.mjs";
import { pagePath } from "./manual/sources.mjs";
import { hashedName } from "./modules.mjs";

/** @import { Lang } from "./course/map.mjs" */

const EXAMPLES = "docs/scripts";
const REFERENCES = { en: "docs/reference/SCRIPT_SUMMARY.md", zh: "docs/reference/SCRIPT_SUMMARY.zh.md" };
const LANGUAGE_LINE = /^.*\[(English|中文)\]\(.*\n\n/m;

const say = speaker({
  title: ["Script editor", "脚本编辑器"],
  summary: ["Write a figure of Raft, Paxos, two-phase commit or consistent hashing for your docs and slides.", "为你的文档和幻灯片编写 Raft、Paxos、两阶段提交或一致性哈希的图示。"],
  edit: ["Edit this figure", "编辑这张图"],
  open: ["Open…", "打开…"],
  openLabel: ["Open a template or a draft", "打开模板或草稿"],
  delete: ["Delete draft", "删除草稿"],
  addStop: ["Add a stop", "添加讲解点"],
  reference: ["Reference", "语法速查"],
  export: ["Export", "导出"],
  gallery: ["Ready-made figures", "现成的图示"],
  figure: ["Figure", "图示"],
  hint: ["Click a machine to write an action.", "点击机器即可写入动作。"],
  phone: ["Phone", "手机宽度"],
  dark: ["Dark", "深色"],
  reader: ["Reader's view", "读者视角"],
  stale: ["The script has an error. This is its last good picture.", "脚本有错误。这是最近一次正确的图。"],
  claims: ["Claims to add", "可添加的断言"],
  live: ["Live figure", "可交互的图"],
  markdown: ["Copy Markdown", "复制 Markdown"],
  html: ["Copy HTML", "复制 HTML"],
  setup: ["Set up your docs site for the Markdown", "为文档站点配置 Markdown 图示"],
  script: ["Script", "脚本"],
  link: ["Copy link", "复制链接"],
  lamp: ["Download", "下载"],
  kept: ["Drafts", "草稿"],
  drafts: ["Download all", "全部下载"],
  storage: ["Drafts stay in this browser. Safari can clear them after a week.", "草稿只保存在此浏览器中，Safari 可能在一周后将其清除。"],
  stop: ["This stop", "当前讲解点"],
  stops: ["All stops", "全部讲解点"],
  animation: ["Animation", "动图"],
  captions: ["Captions on stills", "静态图附带文字"],
  width: ["Width in pixels", "宽度（像素）"],
  noscript: ["The editor runs real protocols, so it needs JavaScript and WebAssembly.", "编辑器运行真实的协议，因此需要 JavaScript 和 WebAssembly。"],
});

/**
 * A link that opens a script in the editor, as `src/web/editor/link.ts` reads it. `root` leads to the site's folder.
 * @type {(script: string, lang: Lang, root: string) => string}
 */
export const editLink = (script, lang, root) => `<a class="edit" href="${root}editor${suffix(lang)}#script2=${deflateRawSync(script).toString("base64url")}">${say(lang, "edit")}</a>`;

/** @type {(lang: Lang, root: string) => string} */
const referenceText = (lang, root) =>
  readFileSync(REFERENCES[lang], "utf8")
    .replace(LANGUAGE_LINE, "")
    .replace(/\]\(([\w/]+\.md)/g, (_, path) => `](${root}manual/${pagePath(`docs/reference/${path}`, lang)}`);

/** Each example is folded, and is one of the editor's templates. */
const referenceHtml = (/** @type {Lang} */ lang) =>
  String(tools("markdown-it")().render(referenceText(lang, "./").replace(/^#+ /gm, "#$&")))
    .replace(/<h4>(.*)<\/h4>\n<pre><code class="language-lamp">([^]*?)<\/code><\/pre>/g, '<details><summary>$1</summary><pre tabindex="0">$2</pre></details>')
    .replaceAll("<a ", '<a target="_blank" ');

/** @type {(lang: Lang) => string} */
function exportMenu(lang) {
  /** @type {(title: string, what: string, formats: string[]) => string} */
  const row = (title, what, formats) => {
    const buttons = formats.map((format) => `<button type="button" data-export="${what}" value="${format}">${what === "text" ? say(lang, format) : format.toUpperCase()}</button>`);
    return `<div role="group" aria-label="${say(lang, title)}"><span>${say(lang, title)}</span>${buttons.join("")}</div>`;
  };
  return `<div id="export" popover role="dialog" aria-label="${say(lang, "export")}">
${row("live", "text", ["markdown", "html"])}
<a href="./manual/guides/figures${suffix(lang)}#in-markdown" target="_blank">${say(lang, "setup")}</a>
${row("script", "text", ["link", "lamp"])}
${row("kept", "text", ["drafts"])}
<p class="aside">${say(lang, "storage")}</p>
${row("stop", "stop", ["png", "svg"])}
${row("stops", "stops", ["png", "svg", "pdf"])}
${row("animation", "animation", ["gif", "svg"])}
<div class="options"><label><input type="checkbox" id="export-captions" checked>${say(lang, "captions")}</label>
<label>${say(lang, "width")}<input type="text" id="export-width" inputmode="numeric" value="720" size="4"></label></div>
<div id="export-status" role="status"></div>
</div>`;
}

/** @type {(lang: Lang) => string} */
function body(lang) {
  /** @param {string} key */
  const t = (key) => escape(say(lang, key));
  const switches = ["phone", "dark", "reader"].map((key) => `<label><input type="checkbox" id="${key}" autocomplete="off">${t(key)}</label>`);
  return `<header>
<a class="sign" href="./welcome${suffix(lang)}">${LAMP}Lamplight</a>
<h1>${t("title")}</h1>
<a class="is-wide" href="./gallery.html?lang=${lang}">${t("gallery")}</a>
${languageLink(lang, `./editor${suffix(otherOf(lang))}`)}
<button type="button" class="strong" popovertarget="export">${t("export")}</button>
${exportMenu(lang)}
</header>
<main>
<section class="source" aria-label="${t("script")}">
<div class="tools"><select id="open" aria-label="${t("openLabel")}"><option value="">${t("open")}</option></select>
<button type="button" id="delete" disabled>${t("delete")}</button>
<button type="button" id="add-stop" title="Ctrl+Enter" aria-keyshortcuts="Control+Enter">${t("addStop")}</button>
<button type="button" id="to-reference" aria-expanded="false" aria-controls="reference">${t("reference")}</button></div>
<noscript><p>${t("noscript")}</p></noscript>
<p id="notice" role="alert"></p>
<div id="script"></div>
<div id="claims" role="group" aria-label="${t("claims")}"></div>
<div id="summary" role="status"></div>
</section>
<section class="preview" aria-label="${t("figure")}">
<div class="tools"><span class="hint">${t("hint")}</span>${switches.join("")}</div>
<div id="frame"><p id="stale">${t("stale")}</p><lamplight-cluster id="figure" loading="manual" lang="${tag(lang)}" site="./"></lamplight-cluster></div>
</section>
<section id="reference" aria-label="${t("reference")}" tabindex="0" hidden>
${referenceHtml(lang)}</section>
</main>
<div id="sheet"></div>`;
}

/**
 * @param {string} site
 * @param {string} engineLinks The `<link>` of each engine.
 * @param {Record<string, string>} define The files of the analysis tools, whose worker and GIF encoder the editor shares.
 */
export function addEditor(site, engineLinks, define) {
  /** @type {(text: string, extension: string) => string} */
  const place = (text, extension) => {
    const file = `${hashedName("editor", text)}.${extension}`;
    writeFileSync(join(site, file), text);
    return file;
  };
  const names = readdirSync(EXAMPLES).filter((name) => name.endsWith(".lamp"));
  const examples = names.sort().map((name) => ({ name, text: readFileSync(join(EXAMPLES, name), "utf8") }));
  const script = place(bundle("src/web/editor/main.ts", { define: { ...define, EXAMPLE_SCRIPTS: JSON.stringify(examples) } }), "js");
  const style = place(bundle("styles/editor.css"), "css");
  for (const lang of /** @type {const} */ (["en", "zh"])) {
    const page = frame({ lang, title: `${say(lang, "title")} · Lamplight`, summary: say(lang, "summary"), root: "./", style, scripts: ["embed/lamplight.js", script], body: body(lang) });
    writeFileSync(join(site, `editor${suffix(lang)}`), page.replace('<script src="./early.js"', (early) => `${engineLinks}\n  ${early}`));
  }
  writeFileSync(join(site, "llms.txt"), referenceText("en", ""));
}
