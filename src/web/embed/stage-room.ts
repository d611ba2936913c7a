// How much room a stage has, and which drawing fits into it.

/** The font size at which layouts are drawn unscaled, in pixels. A larger font enlarges the whole picture. */
const FONT_PX = 15;

/** A lower stage shows the network. `src/view/wire/picture.rs` has the same limit for posters. */
const PICTURE_HEIGHT_MIN = 300;

/** CSS pixels per unit of a layout. */
export const fontScale = (box: Element) => Math.max(1, parseFloat(getComputedStyle(box).fontSize) / FONT_PX || 1);

/** Whether a stage shows the system's own picture, given the `drawing` attribute. A hidden stage is assumed to have room. */
export function showsPicture(drawing: string, stage: Element): boolean {
  if (drawing !== "auto") return drawing === "picture";
  return !stage.clientHeight || stage.clientHeight / fontScale(stage) >= PICTURE_HEIGHT_MIN;
}
