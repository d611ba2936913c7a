// Opening and sharing a run that a tool has made.

import { html } from "../embed/dom.ts";
import { button, hint, row, shareRow } from "./controls.ts";
import { openRun, openStory, say, urlOf } from "./page.ts";

/** Buttons that open a run, and its link. A run with a failure is offered as a story first. */
export function openControls(link: string, hasFailure: boolean) {
  return html(
    "div",
    { className: "analysis-opening" },
    row(
      ...(hasFailure ? [button(say("Read the story", "查看复盘"), () => openStory(link), "strong")] : []),
      button(say("Open in the workbench", "在工作台中打开"), () => openRun(link), hasFailure ? "boxed" : "strong"),
      html("a", { className: "boxed", href: urlOf(link), target: "_blank" }, say("Open in a new tab", "在新标签页中打开")),
    ),
    hint(say("The browser's Back button returns to your own run.", "浏览器的后退按钮可以回到你自己的运行。")),
    shareRow(urlOf(link)),
  );
}
