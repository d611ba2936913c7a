// The styles that only a live figure needs. They are not part of the loader, which every page with a figure pays for.

import { COMMAND_BOX_STYLE } from "./command-boxes.ts";
import { COMMENTARY_STYLE } from "./commentary.ts";
import { GUIDE_STYLE } from "./guide-view.ts";
import { BAD, GOOD, GOOD_SOFT, PALETTE } from "./palette.ts";
import { PICTURE_INPUT_STYLE } from "./picture-inputs.ts";

export const FIGURE_STYLE = `${PALETTE}
.source { color: var(--lamplight-muted); }
.notices { margin: 0; padding: 0.35rem 0.9rem; border-block-start: 1px solid var(--lamplight-edge); background: var(--lamplight-raised); font-size: 0.875em; }
.challenge code { font: 0.95em ui-monospace, monospace; }
.challenge.reached { background: ${GOOD_SOFT}; color: ${GOOD}; }
select { inline-size: 9.5em; padding: 0 0.3rem; text-overflow: ellipsis; }
select.short { inline-size: 4em; }
select.medium { inline-size: 7em; }
button[aria-pressed="true"] { border-color: var(--lamplight-accent); box-shadow: inset 0 0 0 2px var(--lamplight-accent); }
.stage-menu { position: absolute; inset: auto; margin: 0; padding: 0.25rem; border: 1px solid var(--lamplight-edge); border-radius: 9px; background: var(--lamplight-raised); color: inherit; box-shadow: 0 4px 16px #0003; }
.stage-menu button { display: flex; justify-content: start; inline-size: 100%; border: 0; white-space: nowrap; }
.stage-menu button:hover { background: color-mix(in srgb, currentColor 8%, transparent); }
@media (pointer: coarse) { .stage-menu button { min-block-size: 44px; } }
[name="undo"] { margin-inline-start: auto; border-color: var(--lamplight-accent); }
.knife { position: absolute; transform-origin: 0 0; border-block-start: 2px dashed ${BAD}; pointer-events: none; }
.scroller { position: absolute; inset: 0; margin: auto; }
.scroller:focus-visible { outline: 3px solid var(--lamplight-focus); outline-offset: -3px; }
@media screen {
  .scrolls { overflow: hidden auto; scrollbar-width: thin; }
  .scrolls > svg { inset: 0 auto auto 0; inline-size: var(--_width); block-size: var(--_height); }
  /* Shadows show that the picture goes on, also where scrollbars are hidden. The paper-coloured covers scroll over them at either end. */
  .scrolls {
    --_shadow: color-mix(in srgb, var(--lamplight-ink) 22%, transparent);
    background: linear-gradient(var(--lamplight-paper) 50%, transparent) top / 100% 24px local, linear-gradient(transparent, var(--lamplight-paper) 50%) bottom / 100% 24px local,
      linear-gradient(var(--_shadow), transparent) top / 100% 10px, linear-gradient(transparent, var(--_shadow)) bottom / 100% 10px;
    background-repeat: no-repeat;
  }
}
@media (prefers-reduced-motion: no-preference) { .scrolls { scroll-behavior: smooth; } }
.cuttable, .cuttable .scroller { -webkit-user-select: none; user-select: none; touch-action: pan-y pinch-zoom; }
button svg { inline-size: 1.1rem; block-size: 1.1rem; fill: currentColor; }
button.play { border-color: var(--lamplight-accent); }
button:disabled, button[aria-disabled="true"] { color: var(--lamplight-muted); cursor: default; }
input[type="range"] { flex: 1 1 4rem; min-inline-size: 4rem; accent-color: var(--lamplight-accent); min-block-size: max(1.75rem, var(--_touch)); }
.sliders { display: flex; flex-wrap: wrap; gap: 0 1em; padding: 0.3rem 0.9rem 0; border-block-start: 1px solid var(--lamplight-edge); font-size: 0.85em; line-height: 1.25; }
.sliders label { display: grid; flex: 1 1 6.5em; grid-template-columns: minmax(0, 1fr) auto; column-gap: 0.3em; min-inline-size: 0; max-inline-size: 18em; align-content: end; align-items: end; }
.sliders span { max-block-size: 2.5em; overflow: hidden; color: var(--lamplight-muted); }
.sliders b { white-space: nowrap; font-weight: 600; font-variant-numeric: tabular-nums; }
.sliders input { grid-column: 1 / -1; inline-size: 100%; margin: 0; touch-action: pan-y; }
@media print { .sliders input { display: none; } }
.where { color: var(--lamplight-muted); font-variant-numeric: tabular-nums; min-inline-size: 9.5em; }
.more { flex: 0 1 auto; min-block-size: 0; padding: 0.7rem 0.9rem; border-block-start: 1px solid var(--lamplight-edge); }
.more > div { overflow: auto; }
.more > .diagram { position: relative; overflow: clip; }
.filters { position: absolute; z-index: 1; inset: auto 0 0 auto; display: flex; gap: 0.3rem; padding: 0.2rem; font-size: 0.85em; }
@media (pointer: fine) { .filters button { min-block-size: 1.75rem; } }
@media print { .filters { display: none; } }
th, td { text-align: start; }
caption, h3 { text-align: start; font: inherit; font-weight: 600; margin: 0; }
.palette [role="button"] { cursor: pointer; outline: none; }
.ring { pointer-events: all; }
.palette :focus-visible .ring { stroke: var(--focus); stroke-width: 3; opacity: 1; }
${COMMAND_BOX_STYLE}${PICTURE_INPUT_STYLE}${GUIDE_STYLE}${COMMENTARY_STYLE}`;
