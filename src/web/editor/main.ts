// The script editor's page.

import { button } from "../analysis/controls.ts";
import { Module, ModuleError } from "../analysis/module.ts";
import { lang, readRun, say } from "../analysis/page.ts";
import { addressWith } from "../embed/address.ts";
import { languages } from "../lesson/languages.js";
import { Editor } from "./editor.ts";
import { knownProtocol, protocols } from "./engines.ts";
import { ExportMenu } from "./export-menu.ts";
import { deleteDraft, draftStore, drafts, firstScript, offerScripts } from "./library.ts";
import { fragmentOf, scriptIn } from "./link.ts";
import { byId } from "./parts.ts";

/** The URL follows the script this long after a key, in ms. Browsers limit how often a page may change it. */
const LINK_MS = 500;

readRun(document.documentElement);
const notice = byId("notice", HTMLElement);
const deleteButton = byId("delete", HTMLButtonElement);
const switchOf = (name: string) => byId(name, HTMLInputElement);
let linkTimer: ReturnType<typeof setTimeout> | undefined;

/** The workbench sends its run as `?protocol=NAME#run=…`. Without a usable script, the URL leads to a draft or a template. */
async function scriptOfUrl(): Promise<string> {
  const protocol = protocols().find((name) => name === new URLSearchParams(location.search).get("protocol"));
  try {
    if (location.hash.length < 2) return firstScript(protocol);
    if (!protocol || location.hash.startsWith("#script")) return scriptIn(location.hash);
    const checker = Module.checker(protocol);
    return await checker.call<string>("script", location.hash.slice(1), lang).finally(() => checker.stop());
  } catch (error) {
    notice.textContent = error instanceof ModuleError ? error.message : say("The link is incomplete, so its script could not be opened.", "链接不完整，无法打开其中的脚本。");
    return firstScript(protocol);
  }
}

function writeLinkSoon(script: string): void {
  clearTimeout(linkTimer);
  linkTimer = setTimeout(() => history.replaceState(null, "", addressWith({ search: "", hash: fragmentOf(script) })), LINK_MS);
}

/** Says if the drafts are not stored, and offers to delete the script if it is one of them. */
function showStorage(script: string): void {
  notice.textContent = draftStore().isSaved ? "" : say("The browser cannot store your draft. Download the script, or delete other drafts.", "浏览器无法保存草稿。请下载脚本，或删除其他草稿。");
  deleteButton.disabled = !drafts().includes(script);
}

function keep(script: string, before: string): void {
  draftStore().save(script, { from: before });
  showStorage(script);
  // Until the link is up to date, a reload must find the draft instead.
  if (draftStore().isSaved && (location.hash || location.search)) history.replaceState(null, "", addressWith({ search: "", hash: "" }));
  writeLinkSoon(script);
}

const first = await scriptOfUrl();
await customElements.whenDefined("lamplight-cluster");
const editor = new Editor(first, keep);

function open(script: string): void {
  editor.open(script);
  deleteButton.disabled = !drafts().includes(script);
  writeLinkSoon(script);
}

/** Opens a script after a draft was deleted or put back, and offers to undo the latest deletion. */
function openAfterDeletion(script: string): void {
  open(script);
  showStorage(script);
  if (!draftStore().canUndelete) return editor.field.focus();
  const undo = button(say("Undo", "撤销"), () => openAfterDeletion(draftStore().undelete() ?? editor.field.value));
  notice.append(" ", say("The draft is deleted.", "草稿已删除。"), " ", undo);
  undo.focus();
}

function showSwitches(): void {
  const frame = byId("frame", HTMLElement);
  frame.classList.toggle("is-phone", switchOf("phone").checked);
  frame.dataset.theme = switchOf("dark").checked ? "dark" : "light";
  byId("figure", HTMLElement).setAttribute("theme", frame.dataset.theme);
}

switchOf("dark").checked = (document.documentElement.dataset.theme ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light")) === "dark";
for (const name of ["phone", "dark"]) switchOf(name).onchange = showSwitches;
showSwitches();
switchOf("reader").onchange = () => editor.showAsReader(switchOf("reader").checked);
// A browser may restore the switch after a reload.
if (switchOf("reader").checked) editor.showAsReader(true);
offerScripts(byId("open", HTMLSelectElement), open);
deleteButton.disabled = !drafts().includes(first);
deleteButton.onclick = () => {
  const script = editor.field.value;
  deleteDraft(script);
  openAfterDeletion(drafts().at(0) ?? firstScript(knownProtocol(script)));
};
byId("add-stop", HTMLButtonElement).onclick = () => editor.addStop();
new ExportMenu(byId("export", HTMLElement), () => {
  const { stop, sayLine } = editor.moment;
  return { script: editor.field.value, stop: sayLine === undefined ? -1 : stop, isDark: switchOf("dark").checked };
});

const toReference = byId("to-reference", HTMLButtonElement);
toReference.onclick = () => {
  const reference = byId("reference", HTMLElement);
  reference.hidden = !reference.hidden;
  toReference.ariaExpanded = String(!reference.hidden);
  if (reference.hidden) return;
  reference.focus({ preventScroll: true });
  reference.scrollIntoView();
};

addEventListener("hashchange", () => void scriptOfUrl().then(open));
languages();
for (const link of document.querySelectorAll<HTMLAnchorElement>("a[data-lang]")) link.addEventListener("click", () => (link.hash = fragmentOf(editor.field.value)));
