// What the tools know about the page, and what they can ask of it. The other side is `src/web/ui/analysis.rs`.

import { addressWith } from "../embed/address.ts";

/** The run that is open in the workbench. */
export interface Run {
  protocol: string;
  /** A built-in scenario's name, or "custom". */
  scenario: string;
  /** A fragment without `#`. It has every intervention, but its cursor lags during playback. */
  link: string;
  cursor: number;
}

/** The content of a `<lamplight-analysis>` element. */
export interface View {
  /** The element's attributes have changed. */
  update(): void;
  close(): void;
}

/** The page's language tag, as of the last `readRun`. */
export let lang = "en";

export const say = (en: string, zh: string) => (lang.startsWith("zh") ? zh : en);

export const count = (value: number) => value.toLocaleString("en-US");

export function readRun(host: HTMLElement): Run {
  const text = (name: string) => host.getAttribute(name) ?? "";
  lang = host.lang;
  return { protocol: text("protocol"), scenario: text("scenario"), link: text("link"), cursor: Number(text("cursor")) };
}

const request = (detail?: number | string | { story: string } | { replace: string } | { share: string } | { play: true }) => void document.dispatchEvent(new CustomEvent("lamplight-request", { detail }));

export const seek = (step: number) => request(step);

/** Opens a run in a new history entry, and closes the dialog. */
export const openRun = (link: string) => request(link);

/** Like `openRun`, in the current history entry. */
export const replaceRun = (link: string) => request({ replace: link });

/** Like `openRun`, and opens the Share dialog. */
export const shareRun = (link: string) => request({ share: link });

/** Like `openRun`, in the Story view. Without a link, it shows the story of the open run. */
export const openStory = (link = "") => request({ story: link });

/** Like `openRun`, and starts to play. */
export function playRun(link: string) {
  request(link);
  request({ play: true });
}

export const openDialog = () => request();

/** The URL of a run. It drops the query, which may name a challenge that does not apply to that run. */
export const urlOf = (link: string) => addressWith({ search: "", hash: link });
