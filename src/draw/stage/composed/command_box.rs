//! The reader's command box, and below it their last command with its response.

use super::rect::{Extent, Rect};
use super::sheet::{LINE, Sheet, TEXT, line};
use crate::kit::control::Control;
use crate::kit::picture::CommandBox;
use crate::list::{Anchor, Font};
use crate::palette::Paint;

const BOX_HEIGHT: f64 = 44.0;
const RESPONSE: Font = Font::bold(16.0);
const RESPONSE_LINE: f64 = 22.0;
const GAP: f64 = 6.0;
/// From this width, the response is beside the box.
const ONE_ROW_MIN: f64 = 280.0;

pub(super) fn extent(width: f64) -> Extent {
    Extent::fixed(BOX_HEIGHT + if width < ONE_ROW_MIN { GAP + LINE + RESPONSE_LINE } else { 0.0 })
}

pub(super) fn draw(sheet: &mut Sheet<'_>, part: &CommandBox, mut rect: Rect) {
    let input = match rect.width < ONE_ROW_MIN {
        true => rect.take_top(BOX_HEIGHT + GAP),
        false => rect.take_left(0.62 * rect.width),
    };
    let width = if input.x < rect.x { input.width - 2.0 * GAP } else { input.width };
    let (at, size) = ((input.x, input.y), (width, BOX_HEIGHT));
    sheet.controls.push(Control { at, size, client: part.client, suggestion: part.suggestion.clone() });
    let response = Paint::text(part.tone);
    for (text, font, height, paint) in
        [(&part.command, TEXT, LINE, Paint::Muted), (&part.response, RESPONSE, RESPONSE_LINE, response)]
    {
        let place = rect.take_top(height);
        if !text.is_empty() {
            let font = if font.width(text) <= place.width { font } else { TEXT };
            let item = line((place.x, place.center().1), font.fit(text, place.width), font, Anchor::Start);
            sheet.push(item.class("value").fill(paint).tooltip(text));
        }
    }
}
