//! The reader's command box, and below it their last command with its response.

use super::rect::{Extent, Rect};
use super::sheet::{BOLD, LINE, Sheet, TEXT, fit, line};
use crate::kit::control::{Control, Format, Submit};
use crate::kit::picture::{Argument, CommandBox};
use crate::list::{Anchor, Font};
use crate::palette::Paint;
use crate::sim::Address;
use crate::{Lang, say, word};

pub(super) const BOX_HEIGHT: f64 = 44.0;
const RESPONSE: Font = Font::bold(16.0);
const RESPONSE_LINE: f64 = 22.0;
const GAP: f64 = 6.0;
/// From this width, the response is beside the box.
const ONE_ROW_MIN: f64 = 280.0;
/// The same for a box that holds one word.
const ARGUMENT_ONE_ROW_MIN: f64 = 200.0;

/// The row below a picture that has no box of its own.
pub(super) const ROW_HEIGHT: f64 = BOX_HEIGHT + GAP;
const BOX_WIDTH_MAX: f64 = 380.0;
/// A narrower row does not name the client.
const TITLE_MIN: f64 = 480.0;

pub(super) fn draw_row(sheet: &mut Sheet<'_>, part: &CommandBox, rect: Rect) {
    let mut row = Rect::new(rect.x, rect.y + GAP, rect.width, BOX_HEIGHT);
    if row.width >= TITLE_MIN {
        let name = sheet.given_name(&[part.client.into()]).map(|name| name.text.clone());
        let client = name.unwrap_or_else(|| part.client.to_string());
        let title = BOLD.fit(&say!(sheet.view.lang, "You ({client})", "你（{client}）"), 0.25 * row.width);
        let place = row.take_left(BOLD.width(&title) + 2.0 * GAP);
        sheet.push(line((place.x, place.center().1), title, BOLD, Anchor::Start).class("value"));
    }
    draw(sheet, part, row);
}

fn is_one_row(part: &CommandBox, width: f64) -> bool {
    width >= if part.argument.is_some() { ARGUMENT_ONE_ROW_MIN } else { ONE_ROW_MIN }
}

pub(super) fn extent(part: &CommandBox, width: f64) -> Extent {
    let is_below = part.shows_response && !is_one_row(part, width);
    Extent::fixed(BOX_HEIGHT + if is_below { GAP + LINE + RESPONSE_LINE } else { 0.0 })
}

/// Has the host lay its native box there.
pub(super) fn place(sheet: &mut Sheet<'_>, part: &CommandBox, rect: Rect) {
    let (lang, argument) = (sheet.view.lang, part.argument.as_ref());
    let submit = |Argument { button, before, after, .. }: &Argument| Submit {
        label: button.clone(),
        before: before.clone(),
        after: after.clone(),
    };
    let send = || Submit { label: say!(lang, "Send", "发送"), before: String::new(), after: String::new() };
    let second = part.live.as_ref().and_then(|live| live.second.as_ref());
    sheet.controls.push(Control {
        at: (rect.x, rect.y),
        size: (rect.width, rect.height),
        client: part.client,
        suggestion: part.suggestion.clone(),
        label: argument.map_or(word!(lang, "Your command", "你的命令"), |it| &it.label).to_owned(),
        format: argument.map(|argument| format(argument, part.live.is_some(), lang)),
        buttons: [argument.map_or_else(send, submit)].into_iter().chain(second.map(submit)).collect(),
        is_stacked: rect.height > BOX_HEIGHT,
        live: part.live.clone(),
    });
}

fn format(argument: &Argument, is_live: bool, lang: Lang) -> Format {
    let (pattern, hint, keyboard) = match (argument.is_number, is_live) {
        (true, _) => {
            (r"\s*\d{1,9}\s*", word!(lang, "A whole number, without a sign", "一个不带符号的整数"), "numeric")
        }
        (false, false) => (r"\s*\S+\s*", word!(lang, "One word", "一个词，不含空格"), "text"),
        // The picture follows any text, and says itself what is wrong with it.
        (false, true) => (".*", "", "text"),
    };
    Format { pattern: pattern.into(), hint: hint.into(), keyboard: keyboard.into() }
}

pub(super) fn draw(sheet: &mut Sheet<'_>, part: &CommandBox, mut rect: Rect) {
    let (at, mut width) = ((rect.x, rect.y), rect.width);
    sheet.boxes.extend(sheet.is_inside.then_some(Address::Client(part.client)));
    if part.shows_response && is_one_row(part, width) {
        let share = if part.argument.is_some() { 0.54 } else { 0.62 };
        width = rect.take_left((share * width).min(BOX_WIDTH_MAX)).width - 2.0 * GAP;
    } else {
        rect.take_top(BOX_HEIGHT + GAP);
    }
    place(sheet, part, Rect::new(at.0, at.1, width, BOX_HEIGHT));
    if !part.shows_response {
        return;
    }
    let response = Paint::text(part.tone);
    for (text, font, height, paint) in
        [(&part.command, TEXT, LINE, Paint::Muted), (&part.response, RESPONSE, RESPONSE_LINE, response)]
    {
        let row = rect.take_top(height);
        if !text.is_empty() {
            let shown = fit(text, TEXT, row.width);
            let font = if font.width(&shown) <= row.width { font } else { TEXT };
            let item = line((row.x, row.center().1), shown, font, Anchor::Start);
            sheet.push(item.class("value").fill(paint).tooltip(&text.text));
        }
    }
}
