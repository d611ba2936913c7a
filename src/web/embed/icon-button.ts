// The playback buttons that show an icon instead of their name.

import { html } from "./dom.ts";
import { say } from "./words.js";

const SVG = "http://www.w3.org/2000/svg";

const ICONS = {
  play: "M7 4v16l13-8z",
  pause: "M6 4h4v16H6zM14 4h4v16h-4z",
  step: "M6 4l10 8-10 8zM17 4h3v16h-3z",
  back: "M18 4L8 12l10 8zM4 4h3v16H4z",
  milestone: "M4 4l8 8-8 8zM12 4l8 8-8 8z",
  reset: "M12 5V1L6 6l6 5V7a6 6 0 1 1-6 6H4a8 8 0 1 0 8-8z",
  previous: "M15 4l2 2-6 6 6 6-2 2-8-8z",
};

/** Sets a button's icon, and the name that goes with it. */
export function writeIcon(button: HTMLButtonElement, name: keyof typeof ICONS, lang: string): void {
  button.title = say(lang, name);
  button.setAttribute("aria-label", button.title);
  button.querySelector("path")?.setAttribute("d", ICONS[name]);
}

export function iconButton(name: keyof typeof ICONS, lang: string, onclick: () => void): HTMLButtonElement {
  const icon = document.createElementNS(SVG, "svg");
  icon.setAttribute("viewBox", "0 0 24 24");
  icon.setAttribute("aria-hidden", "true");
  icon.append(document.createElementNS(SVG, "path"));
  const button = html("button", { type: "button", className: name, onclick }, icon);
  button.setAttribute("part", `button ${name}`);
  writeIcon(button, name, lang);
  return button;
}
