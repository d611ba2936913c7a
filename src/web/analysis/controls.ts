// Small controls that the tools share.

import { html } from "../embed/dom.ts";
import { ModuleError, Stopped } from "./module.ts";
import { say } from "./page.ts";

let ids = 0;

export const newId = () => `analysis-${(ids += 1)}`;

export const button = (label: string, onclick: () => unknown, className = "boxed") => html("button", { type: "button", className, onclick }, label);

export const row = (...children: (Node | string)[]) => html("div", { className: "analysis-row" }, ...children);

export const hint = (text: string) => html("p", { className: "hint" }, text);

export const textInput = (value = "", className = "") => html("input", { type: "text", value, className, autocomplete: "off", autocapitalize: "off", spellcheck: false });

export const select = (options: [value: string, label: string][]) => html("select", {}, ...options.map(([value, label]) => html("option", { value }, label)));

/** A control below its label. `content` replaces the control if that is wrapped in something. */
export function field(label: string, control: HTMLElement, content: Node = control) {
  control.id ||= newId();
  return html("div", { className: "analysis-field" }, html("label", { htmlFor: control.id }, label), content);
}

/** Replaces the content of `place` with an error, and offers `retry` if trying again can help. */
export function showError(place: HTMLElement, error: unknown, retry: () => unknown) {
  if (error instanceof Stopped) return;
  if (!(error instanceof ModuleError)) throw error;
  place.replaceChildren(html("p", { className: "wrong", role: "alert" }, error.message));
  if (error.canRetry) place.append(row(button(say("Try again", "再试一次"), retry)));
}

/** Reads a whole number from a field, or focuses the field and throws a sentence that names it. */
export function wholeNumber(input: HTMLInputElement, min: number, max: number) {
  const value = Number(/^\d+$/.exec(input.value.replace(/[,\s]/g, ""))?.[0]);
  const isValid = value >= min && value <= max;
  input.ariaInvalid = isValid ? null : "true";
  if (isValid) return value;
  input.focus();
  const name = input.ariaLabel ?? input.labels?.[0]?.textContent;
  throw new ModuleError(say(`${name}: enter a whole number from ${min} to ${max}.`, `${name}：请输入 ${min} 到 ${max} 之间的整数。`), false);
}

export function download(name: string, type: string, content: BlobPart) {
  const href = URL.createObjectURL(new Blob([content], { type }));
  html("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** A read-only field with a URL, and a button that copies it. */
export function shareRow(url: string) {
  const input = Object.assign(textInput(url), { readOnly: true, onfocus: () => input.select() });
  const status = html("p", { className: "hint", role: "status" });
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(url);
      status.textContent = say("Link copied.", "已复制链接。");
    } catch {
      input.focus();
      status.textContent = say("The browser blocked clipboard access. Copy the selected link yourself.", "浏览器不允许复制，请手动复制已选中的链接。");
    }
  };
  const controls = html("div", { className: "copy-row" }, input, button(say("Copy link", "复制链接"), copy));
  return html("div", {}, field(say("Link to this run", "这次运行的链接"), input, controls), status);
}

/** Moves the focus to a result, unless the user has moved on to something else in the meantime. */
export function reveal(result: HTMLElement, from: Element) {
  if (!result.isConnected || ![from, document.body].includes(document.activeElement ?? from)) return;
  result.tabIndex = -1;
  result.focus({ preventScroll: true });
  result.scrollIntoView({ block: "start" });
}
