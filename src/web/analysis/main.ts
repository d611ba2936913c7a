// The analysis tools, bundled as `analysis-HASH.js`: the Properties tab and the Analyze dialog.

import { html } from "../embed/dom.ts";
import { type View, readRun, say } from "./page.ts";
import { showProperties } from "./properties.ts";
import { showRules, showTools } from "./tools.ts";

const VIEWS: Record<string, (host: HTMLElement) => View> = { properties: showProperties, rules: showRules, tools: showTools };

/** A lab has no checker module: its own panel runs its checks. */
function showLabNotice(host: HTMLElement): View {
  const update = () => host.replaceChildren(html("p", { className: "empty" }, say("A lab's checks and a tape's properties are in the Code view.", "实验的检查和录制文件的性质在“代码”视图中。")));
  update();
  return { update, close() {} };
}

export function mount(host: HTMLElement): View {
  const isLab = () => readRun(host).protocol === "lab";
  const show = () => (isLab() ? showLabNotice : VIEWS[host.getAttribute("view") ?? "tools"])(host);
  let [wasLab, view] = [isLab(), show()];
  return {
    update() {
      if (isLab() === wasLab) return view.update();
      view.close();
      [wasLab, view] = [isLab(), show()];
    },
    close: () => view.close(),
  };
}
