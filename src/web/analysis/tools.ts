// The Analyze dialog: one tab for each tool. The tools outlive the dialog, so a search continues while it is closed.

import { editorPage } from "../editor/link.ts";
import { html } from "../embed/dom.ts";
import { type Run, type View, lang, openDialog, readRun, say } from "./page.ts";
import { Search } from "./search.ts";
import { AcrossSeeds } from "./seeds.ts";

export interface Tool {
  readonly element: HTMLElement;
  /** The tool has become visible, and this is the workbench's run. */
  show(run: Run): void;
  /** Ends the tool's work, and frees its modules. */
  dispose(): void;
}

/** The tools of one protocol, in one language. */
let kept: { key: string; tools: [Search, AcrossSeeds] } | undefined;
let selected = 0;
let wantsShrink = false;

/** Opens the dialog on its first tab. `shrink` also starts to shrink the workbench's run. */
export function openSearch(shrink: boolean) {
  selected = 0;
  wantsShrink = shrink;
  openDialog();
}

/** The Break a rule dialog. Its search ends when it closes. */
export function showRules(host: HTMLElement): View {
  const search = new Search(readRun(host).protocol, { isRulesOnly: true });
  const update = () => search.show(readRun(host));
  host.replaceChildren(search.element);
  update();
  return { update, close: () => search.dispose() };
}

export function showTools(host: HTMLElement): View {
  let run = readRun(host);
  const key = `${run.protocol} ${lang}`;
  if (kept?.key !== key) {
    for (const tool of kept?.tools ?? []) tool.dispose();
    kept = { key, tools: [new Search(run.protocol), new AcrossSeeds(run.protocol)] };
  }
  const { tools } = kept;
  const panel = html("div", { id: "analysis-panel", role: "tabpanel" });
  const names = [say("Find a counterexample", "寻找反例"), say("Across seeds", "跨种子比较")];
  const tabs = names.map((name, index) => html("button", { type: "button", role: "tab", id: `analysis-tab-${index}`, onclick: () => select(index) }, name));

  function select(index: number) {
    selected = index;
    for (const tab of tabs) {
      tab.ariaSelected = String(tab === tabs[index]);
      tab.tabIndex = tab === tabs[index] ? 0 : -1;
      tab.setAttribute("aria-controls", panel.id);
    }
    panel.setAttribute("aria-labelledby", tabs[index].id);
    panel.replaceChildren(tools[index].element);
    tabs[index].focus();
    tools[index].show(run);
  }

  const onkeydown = (event: KeyboardEvent) => {
    const targets: Record<string, number> = { ArrowRight: selected + 1, ArrowLeft: selected - 1, Home: 0, End: -1 };
    if (!(event.key in targets)) return;
    event.preventDefault();
    select((targets[event.key] + tabs.length) % tabs.length);
  };
  const toEditor = html("a", { target: "_blank" }, say("Edit this run as a script", "以脚本形式编辑这次运行"));
  const linkRun = () => (toEditor.href = `${editorPage(lang)}?protocol=${run.protocol}#${run.link}`);
  linkRun();
  const list = html("div", { className: "tab-list", role: "tablist", ariaLabel: say("Tools", "工具"), onkeydown }, ...tabs);
  host.replaceChildren(html("div", { className: "analysis-tabs" }, list, toEditor), panel);
  select(selected);
  // If the tools were loaded already, the page shows the dialog only after this, which moves the focus.
  requestAnimationFrame(() => host.contains(document.activeElement) || tabs[selected].focus());
  if (wantsShrink) tools[0].shrink();
  wantsShrink = false;

  return {
    update() {
      run = readRun(host);
      linkRun();
      tools[selected].show(run);
    },
    close() {},
  };
}
