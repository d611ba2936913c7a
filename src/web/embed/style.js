// What a figure looks like. It is light or dark as the page around it is (`color-scheme`), reads the colours of its host,
// and nothing of it leaks out of its shadow root.

import { BAD, PUBLIC_COLOURS } from "./public-colours.ts";

// The figure is a size container, so its content gives it no width. `:host::before` does: 46rem where the parent shrinks to fit,
// and as little as the parent has. With a height, the stage and the tables shrink.
// `.stage::before` gives the stage the height that pictures need. A page's own `height` or `aspect-ratio` for the part overrides it.
// A guided figure's stage is lower, and as high as its highest stop needs. An animated poster has its own captions, so it also takes the sentence's space.
// `--_touch` is the least size of a control that a finger presses.
// `--_light` and `--_dark` belong to `withSupportedColours`.
export const BASE = `${PUBLIC_COLOURS}
:host {
  --_light: initial;
  --_dark: ;
  --_touch: 0px;
  --_control: max(2.25rem, var(--_touch));
  --_font: var(--lamplight-font, system-ui, sans-serif);
  display: block;
  max-inline-size: 46rem;
  margin-block: 1.5rem;
  font: 0.9375rem/1.45 var(--_font);
  color: var(--_ink);
  text-align: start;
}
@media (pointer: coarse) { :host { --_touch: 44px; } }
:host::before { content: ""; display: grid; grid-template-columns: minmax(0, calc(46rem * 1)); }
:host([hidden]) { display: none; }
:host([theme="light"]) { color-scheme: light; }
:host([theme="dark"]) { color-scheme: dark; }
figure { --lamplight-font: var(--_font); container-type: inline-size; display: flex; flex-direction: column; box-sizing: border-box; inline-size: 100%; block-size: 100%; max-block-size: inherit; position: relative; margin: 0; border: 1px solid var(--lamplight-edge); border-radius: 10px; background: var(--lamplight-paper); overflow: clip; }
figure > * { flex: none; }
.stage { position: relative; flex: 1 1 auto; min-block-size: 4rem; inline-size: 100%; overflow: clip; }
.stage::before { --_stage: max(72cqi, 440px, 27.5rem); content: ""; float: left; block-size: var(--_stage); }
:where(.has-stops) .stage::before { block-size: max(var(--_recorded, var(--_guided, 22.5rem * 1)), var(--_stops, 0px), var(--_picture, 0px)); }
@container (inline-size < calc(-2px + 30rem)) { .stage { --_guided: 25.5rem; } }
:where(.has-stops.is-tour) .stage { --_guided: max(440px, 27.5rem); }
:where(.is-animated) .stage::before { block-size: max(var(--_stage) + var(--_sentence, 5.5em), var(--_poster)); }
@media screen { img.poster, ::slotted(img) { color-scheme: var(--_scheme); } }
.is-animated .sentence { display: none; }
.is-animated .poster, .is-animated ::slotted(img) { object-position: top; }
.is-animated .stage .load { inset: 0.5rem 0.5rem auto auto; transform: none; }
.bar .load { position: static; transform: none; margin-inline: auto; min-block-size: 44px; margin-block: -4px; border-color: var(--lamplight-accent); }
figure:has(.load) .stage { cursor: pointer; }
.stage .still { position: absolute; inset: 0.5rem auto auto 0.5rem; }
figure.is-animated:has(.load) > .bar { min-block-size: 0; }
.is-animated:has(.load) [part="faults"] { display: none; }
.scheme { position: absolute; color: CanvasText; transition: color 1ms; }
.palette, .poster, ::slotted(img), ::slotted(svg) { position: absolute; inset: 0; inline-size: 100%; block-size: 100%; object-fit: contain; display: block; }
.load { position: absolute; inset-block-end: 1rem; inset-inline-start: 50%; transform: translateX(-50%); }
.sentence { margin: 0; padding: 0.6rem 0.9rem; block-size: 4.2em; overflow: auto; border-block-start: 1px solid var(--lamplight-edge); box-sizing: content-box; }
.challenge { margin: 0; padding: 0.35rem 0.9rem; min-block-size: 1.5em; border-block-start: 1px solid var(--lamplight-edge); }
@container (inline-size < calc(-2px + 30rem)) { .sentence { block-size: 6em; } .stage { --_sentence: 7.3em; } }
.bar { display: flex; flex-wrap: wrap; gap: 0.4rem; align-items: center; padding: 0.5rem 0.7rem; border-block-start: 1px solid var(--lamplight-edge); min-block-size: var(--_control); }
@container (inline-size < calc(-2px + 30rem)) { figure:not(.has-stops) > [part="bar"], .is-tour > [part="bar"] { min-block-size: calc(2.8rem + 2 * var(--_control)); align-content: start; } }
.has-stops .sentence { block-size: 3.1em; padding-block: 0.45rem; }
@container (inline-size < calc(-2px + 30rem)) { .has-stops .sentence { block-size: 4.65em; } .has-stops .bar { padding-block: 6px; min-block-size: 44px; } }
.bar[hidden], .sentence[hidden], .challenge[hidden], .stage[hidden], .more:empty { display: none; }
button, select, .open { box-sizing: border-box; font: inherit; color: inherit; background: var(--lamplight-raised); border: 1px solid var(--lamplight-edge); border-radius: 7px; min-inline-size: var(--_control); min-block-size: var(--_control); padding: 0 0.6rem; cursor: pointer; display: inline-flex; align-items: center; justify-content: center; text-decoration: none; }
:is(button, input, select, .open):focus-visible { outline: 3px solid var(--lamplight-focus); outline-offset: 2px; }
figcaption { padding: 0.6rem 0.9rem; border-block-start: 1px solid var(--lamplight-edge); color: var(--lamplight-muted); }
figcaption:empty { display: none; }
.failure p { margin: 0; flex: 1 1 12rem; }
.failure { padding: 0.6rem 0.9rem; display: flex; flex-wrap: wrap; gap: 0.3rem 0.9rem; align-items: center; justify-content: space-between; background: var(--lamplight-paper); position: absolute; inset-inline: 0; inset-block-end: 0; border-block-start: 2px solid ${BAD}; }

.palette { font-family: var(--lamplight-font); direction: ltr; letter-spacing: normal; text-transform: none; cursor: default; }

.loading { position: absolute; z-index: 1; inset-block-end: 0.5rem; inset-inline-end: 0.5rem; display: flex; gap: 0.5em; align-items: center; padding: 0.1em 0.7em; font-size: 0.85em; border: 1px solid var(--lamplight-edge); border-radius: 1em; background: var(--lamplight-raised); }
.loading::before { content: ""; inline-size: 0.7em; block-size: 0.7em; border: 2px solid var(--lamplight-edge); border-block-start-color: var(--lamplight-accent); border-radius: 50%; animation: spin 1s linear infinite; }
@keyframes ring-walk { from { stroke-dasharray: 0 3000; } }
@media (prefers-reduced-motion: no-preference) { .ring-walk { animation: ring-walk 0.7s ease-in-out; } }
@keyframes spin { to { rotate: 1turn; } }
@media (prefers-reduced-motion: reduce) { .loading::before { animation: none; } }
@media print {
  :host, :host([theme]) { color-scheme: light; }
  .bar, .load, .loading { display: none; }
  .sentence, .has-stops .sentence { block-size: auto; }
  figure:has(.stills) { block-size: auto !important; border: 0; background: none; overflow: visible; }
  figure:has(.stills) > :is(.stage, .sentence, .more) { display: none; }
  .stills li { break-inside: avoid; margin-block-end: 0.6rem; }
  .stills svg { position: static; inline-size: auto; display: block; max-inline-size: 100%; block-size: auto; max-block-size: 64mm; }
}
@media screen { .stills { display: none; } }
`;

/**
 * A still is the first picture and the captions, which a site generator's plugin has put into the element. It stays in the
 * layout below the live figure, so that the page does not move. `lamplight.css` gives it that figure's size.
 */
export const OVER_STILL = `
:host { display: grid; grid-template-columns: minmax(0, 1fr); font: inherit; }
:host::before, figure, ::slotted([slot="still"]) { grid-area: 1 / 1; }
figure { font: 0.9375rem/1.45 var(--_font); }
figure:not(.is-live) { visibility: hidden; }
.load, .loading, .failure { visibility: visible; }
.is-live + slot { visibility: hidden; }
@media print { :host { display: block; } figure:not(.is-live), .is-live + slot { display: none; } }
`;

/** A reveal.js slide is 700 or 720 px high, and usually has a heading. */
export const ON_SLIDE = `
:host { margin: 0.5rem auto; }
.sentence, .has-stops .sentence { block-size: 2.9em; padding-block: 0.35rem; }
.bar, figcaption { padding-block: 0.3rem; }
.stage::before { block-size: 420px; }
figure:has([part="faults"]:not([hidden])) .stage::before { block-size: 370px; }
.is-animated .stage::before { margin-block-end: 3.7em; }
`;

/** In a low window, the stage and the sentence fit on one screen. Not for a frame, whose height may follow the figure's. */
export const IN_WINDOW = `@media screen and (max-height: 30rem) {
figure:not(.is-animated) .stage::before { block-size: max(160px, 100svh - 6.35rem - var(--_control)); }
}`;

/** Switches to the dark colours where there is no `light-dark()`. */
export const DARK = "@media screen { :host { --_light: ; --_dark: initial; } }";

/** Safari has `light-dark()` from 17.5. */
export const hasLightDark = () => CSS.supports("color", "light-dark(#000,#fff)");

/** Replaces `light-dark()` where it is missing. Of the two properties, one is empty and the other yields its fallback. */
export const withSupportedColours = (text) => (hasLightDark() ? text : text.replace(/light-dark\((#\w+),(#\w+)\)/g, "var(--_light,$1) var(--_dark,$2)"));

const sheets = new Map();

/** The style sheet of a constant text, made once: a policy that allows no inline style allows this one. */
export function styleSheet(text) {
  if (!sheets.has(text)) {
    const sheet = new CSSStyleSheet();
    // A rem here is the size of the surrounding prose, which the shell measures. Some tools for docs make the page's rem 10 or 20 pixels.
    sheet.replaceSync(withSupportedColours(text).replace(/(-?[\d.]*\d)rem(?!\))/g, "calc($1 * var(--_prose, max(1rem, 15px)))"));
    sheets.set(text, sheet);
  }
  return sheets.get(text);
}
