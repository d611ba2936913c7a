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
/// The same for a box that holds one word.
const ARGUMENT_ONE_ROW_MIN: f64 = 200.0;

fn is_one_row(part: &CommandBox, width: f64) -> bool {
    width >= if part.argument.is_some() { ARGUMENT_ONE_ROW_MIN } else { ONE_ROW_MIN }
}

pub(super) fn extent(part: &CommandBox, width: f64) -> Extent {
    let is_below = part.shows_response && !is_one_row(part, width);
    Extent::fixed(BOX_HEIGHT + if is_below { GAP + LINE + RESPONSE_LINE } else { 0.0 })
}

pub(super) fn draw(sheet: &mut Sheet<'_>, part: &CommandBox, mut rect: Rect) {
    let (at, mut width) = ((rect.x, rect.y), rect.width);
    if part.shows_response && is_one_row(part, width) {
        let share = if part.argument.is_some() { 0.54 } else { 0.62 };
        width = rect.take_left(share * width).width - 2.0 * GAP;
    } else {
        rect.take_top(BOX_HEIGHT + GAP);
    }
    sheet.controls.push(Control {
        at,
        size: (width, BOX_HEIGHT),
        client: part.client,
        suggestion: part.suggestion.clone(),
        scripted_step: part.scripted_step,
        argument: part.argument.clone(),
    });
    if !part.shows_response {
        return;
    }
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
