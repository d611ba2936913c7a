// @ts-check
// Below the map: what this device stores, which is the reader's progress and the site for offline use.

import { escape, speaker } from "../html.mjs";

/** @import { Lang } from "./map.mjs" */

const say = speaker({
  clear: ["Clear my progress", "清除我的进度"],
  undo: ["Undo clearing", "撤销清除"],
  progress: ["Your progress", "你的进度"],
  kept: [
    "Your progress is stored only on this device. Export it to move it to another one.",
    "你的进度只保存在这台设备上。导出为文件后可以带到另一台设备。",
  ],
  save: ["Export to a file", "导出为文件"],
  take: ["Import from a file", "从文件导入"],
  file: ["Progress file", "进度文件"],
  taken: ["Imported and merged with your existing progress.", "已导入，并与原有进度合并。"],
  passing: ["Imported. This browser does not allow storage, so it will be lost when you leave the page.", "已导入。但这个浏览器不允许保存数据，离开页面后就会丢失。"],
  large: ["This file is larger than 128 KB, so it is not a progress file. Nothing was changed.", "这个文件大于 128 KB，不是进度文件。没有作任何改动。"],
  foreign: [
    "This is not a Lamplight progress file. Choose a file made by “Export to a file”. Nothing was changed.",
    "这不是 Lamplight 的进度文件。请选择用“导出为文件”得到的文件。没有作任何改动。",
  ],
  later: ["This file was made by a later version of Lamplight. Nothing was changed.", "这个文件来自更新版本的 Lamplight。没有作任何改动。"],
  cleared: ["Progress cleared. You can undo that until you close this tab.", "进度已清除。关闭此标签页之前都可以撤销。"],
  restored: ["Progress restored.", "进度已恢复。"],
  offline: ["Offline use", "离线使用"],
  offlineIntro: [
    "Pages that you have visited work without a network. You can also store all lessons, all protocols and the workbench in this browser.",
    "访问过的页面在没有网络时也能使用。你也可以把全部课程、全部协议和工作台保存到这个浏览器中。",
  ],
  download: ["Download everything for offline use", "下载全部内容以供离线使用"],
  downloadProgress: ["Download progress", "下载进度"],
  downloading: ["Downloading. Keep this page open.", "正在下载，请不要关闭此页面。"],
  remaining: ["The download needs {0} MB of storage.", "下载需要 {0} MB 存储空间。"],
  complete: ["Everything is available offline.", "全部内容均可离线使用。"],
  outdated: ["An earlier version is available offline. Download again to update it.", "已保存的离线内容是旧版本。再次下载即可更新。"],
  failed: [
    "The download failed. Check your connection and try again. The files downloaded so far are kept.",
    "下载失败。请检查网络连接后重试。已下载的文件会保留。",
  ],
  full: ["The browser has run out of storage. Free some space and try again.", "浏览器的存储空间不足。请释放一些空间后重试。"],
  retry: ["Retry the download", "重试下载"],
  unavailable: [
    "Offline use is unavailable here. It needs HTTPS and a browser that allows this site to store data.",
    "当前无法离线使用。离线使用需要 HTTPS，并且浏览器须允许本站保存数据。",
  ],
});

/**
 * The offer to download the site. `src/web/offline/download.ts` fills in the size.
 * @param {Lang} lang
 */
export function offlineSection(lang) {
  /** @param {string} key */
  const t = (key) => escape(say(lang, key, "{0}"));
  const messages = ["downloading", "remaining", "complete", "outdated", "failed", "full", "retry", "unavailable"];
  return `<section class="offline" id="offline" hidden ${messages.map((key) => `data-${key}="${t(key)}"`).join(" ")}>
<h2>${t("offline")}</h2>
<p>${t("offlineIntro")}</p>
<p class="acts"><button type="button">${t("download")}</button></p>
<progress aria-label="${t("downloadProgress")}" hidden></progress>
<p role="status"></p>
</section>`;
}

/** @param {Lang} lang */
export function progressSection(lang) {
  const sentences = ["taken", "passing", "large", "foreign", "later", "cleared", "restored"];
  return `<section class="kept" hidden ${sentences.map((key) => `data-${key}="${escape(say(lang, key))}"`).join(" ")}>
<h2>${escape(say(lang, "progress"))}</h2>
<p>${escape(say(lang, "kept"))}</p>
<p class="acts">${["save", "take", "clear", "undo"].map((key) => `<button type="button" data-act="${key}">${escape(say(lang, key))}</button>`).join(" ")}</p>
<input type="file" accept="application/json,.json" aria-label="${escape(say(lang, "file"))}" hidden>
<p role="status"></p>
</section>`;
}
