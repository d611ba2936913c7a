// The element's shadow tree, and what it shows without a run: the poster, the load button, progress and errors.

import type { Desired } from "./desired.ts";
import { html } from "./dom.ts";
import { posterSuffix } from "./poster-sizes.js";
import { PREPARED, posterUrl } from "./poster-url.js";
import { type Poster, type RecordingFile, posterKey, recordingKey } from "./prepared.ts";
import { isTour, stopTexts } from "./script-source.ts";
import { say } from "./shell-words.ts";
import { fontScale, showsPicture } from "./stage-room.ts";
import { BASE, DARK, IN_WINDOW, ON_SLIDE, OVER_STILL, hasLightDark, styleSheet, withSupportedColours } from "./style.js";

/** The height of the lowest posters. A lower stage still takes the one that suits its width. */
const PICTURE_HEIGHT = 440;

/** The font sizes of prose that a figure follows, in pixels. */
const PROSE_MIN = 15;
const PROSE_MAX = 40;
/** An animation of this project stands still if its URL ends with this. */
const STILL = "#still";

/** A recording fills at least this much of the stage's width, and shrinks at most this far. */
const RECORDING_SHARE_MIN = 0.78;
const RECORDING_ZOOM_MIN = 0.88;
const STAGE_SHARE_MIN = 0.9;

const POSTERS_MAX = 64;
const posters = new Map<string, Promise<string>>();

/**
 * The poster that the build has drawn of a built-in scenario's start, fetched once for all figures of a page. Undefined if the
 * author wants another run or moment, or the network.
 */
function builtInPoster({ run, src, start, drawing }: Desired, stage: Element): Promise<string> | undefined {
  const isOther = /^lab\b/.test(run.scenario ?? run.protocol ?? "") || src || run.engine || run.link || run.file || run.seed || run.settings || start || drawing === "network";
  if (isOther) return undefined;
  const { lang, protocol = "raft", scenario = protocol } = run;
  const room = { clientWidth: stage.clientWidth, clientHeight: Math.max(stage.clientHeight, PICTURE_HEIGHT) } as Element;
  const path = `posters/${scenario}.${/^zh/i.test(lang) ? "zh" : "en"}${posterSuffix(room)}.svg`;
  if (!posters.has(path)) {
    if (posters.size === POSTERS_MAX) posters.clear();
    const fetched = posterUrl(path).then((url) => url && fetch(url)).then((response) => (response?.ok ? response.text() : ""));
    posters.set(path, fetched.catch(() => ""));
  }
  return posters.get(path);
}

/** The widest of the posters from `npx lamplight figures` that fits. */
function preparedPoster(desired: Desired, stage: Element): Poster | undefined {
  const sizes = PREPARED?.posters.get(posterKey(desired));
  return sizes?.find(({ width }) => width <= (stage.clientWidth || innerWidth)) ?? sizes?.at(-1);
}

function part<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, name: string, className = name) {
  const element = html(tag);
  element.className = className;
  element.setAttribute("part", name);
  return element;
}

export class Shell {
  readonly parts = {
    stage: part("div", "stage"),
    sentence: part("p", "sentence"),
    challenge: part("p", "challenge"),
    bar: part("div", "bar"),
    faults: part("div", "faults", "bar"),
    more: part("div", "more"),
    caption: part("figcaption", "caption"),
  };
  readonly #host: HTMLElement;
  readonly #figure = part("figure", "figure", "");
  /** The element's children are shown until the figure is there. */
  readonly #slot = html("slot");
  readonly #load: HTMLButtonElement;
  /** Its text colour tells which colour scheme applies, and its transition tells when that changes. */
  readonly #scheme = html("span", { className: "scheme" });
  /** Pauses a poster that loops. */
  readonly #pause = html("button", { className: "still", type: "button", onclick: () => this.#togglePoster() });
  #lang = "en";
  #proseStyle = "";
  #failure: HTMLElement | undefined;
  /** The poster that is wanted. One that arrives late is dropped. */
  #poster: Promise<string> | Poster | string | undefined;

  constructor(host: HTMLElement, load: () => Promise<unknown>, resized: () => void) {
    this.#host = host;
    this.#load = html("button", { className: "load", type: "button" });
    this.#figure.addEventListener("click", async ({ target }) => {
      if (!this.#load.isConnected || !(target as Element).closest(".load, .stage, img") || (target as Element).closest("a, .still")) return;
      const hadFocus = this.#load.matches(":focus");
      await load();
      // The button has gone, and a reader with a keyboard needs a place to continue from.
      const control = this.#figure.querySelector<HTMLElement>('[part~="next"]') ?? this.#figure.querySelector("button");
      if (hadFocus && document.activeElement === document.body) control?.focus({ preventScroll: true });
    });
    this.parts.challenge.setAttribute("role", "status");
    this.#figure.append(...Object.values(this.parts));
    const root = host.attachShadow({ mode: "open" });
    this.toggleStyle(BASE, true);
    root.append(this.#figure, html("slot", { name: "still" }), this.#scheme);
    // Turning a phone may call for another poster.
    if (PREPARED) new ResizeObserver(() => requestAnimationFrame(resized)).observe(host);
    this.#scheme.addEventListener("transitionend", () => this.#followColourScheme());
  }

  /** Adds or removes a style sheet. */
  toggleStyle(text: string, isOn: boolean): void {
    const [root, sheet] = [this.#host.shadowRoot as ShadowRoot, styleSheet(text)];
    const sheets = root.adoptedStyleSheets;
    if (sheets.includes(sheet) !== isOn) root.adoptedStyleSheets = isOn ? [...sheets, sheet] : sheets.filter((other) => other !== sheet);
  }

  #followColourScheme(): void {
    const isDark = /^rgba?\(2\d\d/.test(getComputedStyle(this.#scheme).color);
    this.toggleStyle(DARK, isDark && !hasLightDark());
    // In a page that declares no scheme, an image would follow the system's.
    this.#figure.style.setProperty("--_scheme", isDark ? "dark" : "light");
  }

  /** A slide's text is far larger than prose, and a lesson has a layout of its own. */
  #followProse(isOnSlide: boolean): void {
    const parent = this.#host.parentElement ?? document.documentElement;
    const size = Math.min(PROSE_MAX, Math.max(PROSE_MIN, Math.round(parseFloat(getComputedStyle(parent).fontSize))));
    const style = isOnSlide || !size || Symbol.for("lamplight.parts") in this.#host ? "" : `:host { --_prose: ${size}px; }`;
    if (style === this.#proseStyle) return;
    this.toggleStyle(this.#proseStyle, false);
    this.toggleStyle((this.#proseStyle = style), true);
  }

  #togglePoster(): void {
    const image = this.parts.stage.querySelector("img") ?? this.#host.querySelector("img");
    if (!image) return;
    const plays = image.src.endsWith(STILL);
    image.src = plays ? image.src.slice(0, -STILL.length) : image.src + STILL;
    this.#pause.textContent = say(this.#lang, plays ? "pause" : "play");
  }

  /** The widest recordings that are neither too wide nor much too narrow, highest first. Only the project's own pages have the attribute. */
  #widestRecordings(desired: Desired): RecordingFile[] {
    const own = this.#host.dataset.recordings;
    const files = own ? (JSON.parse(own) as RecordingFile[]) : PREPARED?.recordings.get(recordingKey(desired));
    const { stage } = this.parts;
    const room = files ? stage.offsetWidth / fontScale(stage) : 0;
    const widest = files?.find(({ width }) => width <= room && width >= RECORDING_SHARE_MIN * room);
    return files?.filter(({ width }) => width === widest?.width) ?? [];
  }

  /** The highest of them that fits. If the page makes the stage too low for all, the lowest may shrink a little. */
  recording(desired: Desired): RecordingFile | undefined {
    const [files, { stage }] = [this.#widestRecordings(desired), this.parts];
    const room = files.length ? stage.offsetHeight / fontScale(stage) : 0;
    return files.find(({ height }) => height <= room) ?? files.findLast(({ height }) => RECORDING_ZOOM_MIN * height <= room);
  }

  /** `isWanted` says whether the figure has been asked to load, and `isLive` whether it is there. */
  write(desired: Desired, isWanted: boolean, isLive: boolean): void {
    const { stage, sentence, challenge, bar, faults, caption } = this.parts;
    const { views, controls, run } = desired;
    sentence.hidden = !views.includes("sentence");
    stage.hidden = !views.includes("stage") && !this.#failure;
    challenge.hidden = !desired.challenge;
    bar.hidden = controls === "none";
    faults.hidden = controls !== "faults";
    caption.textContent = desired.caption ?? "";
    const isOnSlide = Boolean(this.#host.closest(".reveal .slides"));
    this.toggleStyle(ON_SLIDE, isOnSlide);
    this.toggleStyle(IN_WINDOW, !isOnSlide && window === top);
    // A script's `figure` line sets no attribute that a selector could match.
    for (const theme of ["light", "dark"]) this.toggleStyle(`@media screen { :host { color-scheme: ${theme}; } }`, desired.theme === theme);
    this.#followColourScheme();
    this.#followProse(isOnSlide);
    this.#figure.style.blockSize = desired.height ? `${desired.height}px` : "";

    const story = stopTexts(run.file).join(" ");
    const hasImage = desired.poster || this.#host.querySelector("img, svg");
    this.#figure.classList.toggle("has-stops", Boolean(story));
    this.#figure.classList.toggle("is-tour", isTour(run.file));
    const hasStill = Boolean(this.#host.querySelector(":scope > [slot=still]"));
    this.toggleStyle(OVER_STILL, hasStill);
    this.#figure.classList.toggle("is-live", isLive);
    const recorded = (this.#widestRecordings(desired).at(-1)?.height ?? 0) * fontScale(stage);
    // A still decides the figure's height, unless it is much too low. The stage then keeps the share that it has got.
    const height = hasStill ? Math.max(STAGE_SHARE_MIN * recorded, isLive ? Math.min(recorded / STAGE_SHARE_MIN, stage.offsetHeight) : 0) : recorded;
    stage.style.setProperty("--_recorded", height ? `${height}px` : "");
    const recording = this.recording(desired);
    const prepared = isLive || hasImage || recording ? undefined : preparedPoster(desired, stage);
    // An author's own poster of a guided figure is usually what `render --animate` has drawn.
    const isAnimated = prepared?.isAnimated ?? Boolean(!isLive && story && hasImage && !hasStill && !recording);
    this.#figure.classList.toggle("is-animated", isAnimated);
    this.#figure.style.setProperty("--_poster", `${prepared?.height ?? 0}px`);
    this.#load.textContent = say(run.lang, isAnimated ? "explore" : "load");
    // On the stage, the button would cover an animation's captions.
    const holder = isAnimated && !bar.hidden ? bar : stage;
    if (desired.loading !== "manual" || isWanted || recording) this.#load.remove();
    else if (this.#load.parentNode !== holder) holder.append(this.#load);
    this.#lang = run.lang;
    if (!isAnimated || !this.#load.parentNode) this.#pause.remove();
    else if (this.#pause.parentNode !== holder) holder.append(Object.assign(this.#pause, { textContent: say(run.lang, "pause") }));
    if (isLive) this.#slot.remove();
    else if (!this.#slot.parentNode) stage.prepend(this.#slot);

    const hasFallback = this.#host.childElementCount || this.#host.textContent?.trim();
    const poster = isLive ? undefined : (desired.poster ?? prepared ?? (hasFallback ? undefined : builtInPoster(desired, stage)));
    if (poster && poster === this.#poster) return;
    this.#poster = poster;
    stage.querySelector(".poster")?.remove();
    if (poster instanceof Promise) void this.#showPoster(poster, desired.drawing);
    else if (poster) {
      const image = html("img", { className: "poster", alt: story || (desired.caption ?? say(run.lang, "stage")) });
      stage.prepend(image);
      if (typeof poster === "string") image.src = poster;
      else void posterUrl(poster.path).then((src) => Object.assign(image, { loading: "lazy", src }));
    }
  }

  async #showPoster(poster: Promise<string>, drawing: string): Promise<void> {
    const text = await poster;
    const { stage, sentence } = this.parts;
    if (poster !== this.#poster || stage.querySelector(".poster")) return;
    // The style attribute and element are for use as an image. A strict CSP forbids them here, where the colour scheme is inherited.
    const markup = text.replace(/ style="[^"]*"/, "").replace(/<style>[^<]*<\/style>/, "");
    // Some hosts answer a missing file with their home page.
    if (!markup.startsWith("<svg")) return;
    const drawn = document.importNode(new DOMParser().parseFromString(withSupportedColours(markup), "image/svg+xml").documentElement, true);
    drawn.classList.add("poster", "palette");
    // As in the live figure, a picture that is too high is cut off instead of shrunk.
    const [width, height] = [Number(drawn.getAttribute("width")), Number(drawn.getAttribute("height"))];
    if (showsPicture(drawing, stage)) drawn.style.minBlockSize = `min(${height}px, ${(100 * height) / width}cqi)`;
    stage.prepend(drawn);
    sentence.textContent = drawn.querySelector("desc")?.textContent ?? "";
  }

  /** Shows a progress indicator until the returned function is called. */
  showProgress(lang: string): () => void {
    const label = say(lang, "loading");
    const indicator = html("div", { className: "loading", role: "progressbar", ariaLabel: label }, label);
    indicator.part.add("loading");
    this.#host.setAttribute("aria-busy", "true");
    this.parts.stage.before(indicator);
    return () => {
      indicator.remove();
      if (!this.#figure.querySelector(".loading")) this.#host.removeAttribute("aria-busy");
    };
  }

  /** Shows an error over whatever the stage holds. */
  showFailure(message: string, lang: string, retry: () => void): void {
    this.clearFailure();
    const again = html("button", { type: "button", onclick: retry }, say(lang, "again"));
    this.#failure = html("div", { className: "failure", role: "alert" }, html("p", {}, say(lang, "failed"), message), again);
    this.parts.stage.hidden = false;
    this.parts.stage.append(this.#failure);
  }

  clearFailure(): void {
    this.#failure?.remove();
    this.#failure = undefined;
  }
}
