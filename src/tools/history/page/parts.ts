// Words and small elements that the history view shares.

import { html } from "../../../web/embed/dom.ts";

export const pageLang = () => document.documentElement.lang;

export const say = (en: string, zh: string) => (pageLang().startsWith("zh") ? zh : en);

export const button = (label: string, onclick: () => unknown, className = "boxed") => html("button", { type: "button", className, onclick }, label);

export const row = (...children: (Node | string)[]) => html("div", { className: "history-row" }, ...children);

export const hint = (text: string) => html("p", { className: "hint" }, text);

/** A box between two fractions of its parent's width, clipped to the parent. */
export function box(className: string, from: number, to: number, ...children: (Node | string)[]) {
  const element = html("div", { className: `history-box ${className}` }, ...children);
  const [left, right] = [Math.max(from, 0), Math.min(to, 1)];
  Object.assign(element.style, { left: `${left * 100}%`, width: `${Math.max(right - left, 0) * 100}%` });
  return element;
}
