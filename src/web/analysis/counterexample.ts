// A counterexample: what it violates, its interventions, its link and its script.

import { editorPage, fragmentOf } from "../editor/link.ts";
import { html } from "../embed/dom.ts";
import type { Counterexample } from "../../view/search/api/search.d.ts";
import { hint, row } from "./controls.ts";
import { openControls } from "./opening.ts";
import { count, lang, say } from "./page.ts";

/** `summary` says how it was found. */
export function counterexample(found: Counterexample, summary: string): HTMLElement[] {
  const { kind, property, explanation, evidence, link, interventions, background, randomFaults, script } = found;
  const code = (text: string) => html("pre", { className: "analysis-code" }, text);
  const details = (title: string, ...content: Node[]) => html("details", {}, html("summary", {}, title), ...content);
  const title = kind === "condition" ? say(`Reached: ${property}`, `已达到：${property}`) : say(`Violated: ${property}`, `已违反：${property}`);
  const steps = interventions.map(({ step, text }) => html("li", {}, html("span", { className: "figures" }, say(`Step ${count(step)}`, `第 ${count(step)} 步`)), " ", html("span", {}, text)));
  return [
    html("div", { className: `verdict ${kind === "condition" ? "is-passed" : "is-failed"}` }, html("p", {}, title), html("p", {}, explanation), hint(summary)),
    openControls(link, kind !== "condition"),
    html("h3", {}, say("Interventions", "干预")),
    steps.length ? html("ol", { className: "analysis-interventions" }, ...steps) : hint(say("The run has no explicit intervention.", "这次运行没有显式的干预。")),
    ...(randomFaults ? [hint(say("The run also has random faults, which are not listed here.", "这次运行还含有随机故障，未在此列出。"))] : []),
    html("h3", {}, say("Setup", "配置")),
    html("ul", { className: "legend" }, ...background.map((text) => html("li", {}, text))),
    details(say("This run as a script", "这次运行的脚本"), code(script), row(html("a", { className: "boxed", href: editorPage(lang) + fragmentOf(script), target: "_blank" }, say("Edit the script", "编辑脚本")))),
    ...(evidence ? [details(say("The checker's evidence", "检查器给出的证据"), code(evidence))] : []),
  ];
}
