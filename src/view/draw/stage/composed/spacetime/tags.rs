//! The label of an event: a word, a number, or a vector with a cell for each entry.

use super::super::rect::Rect;
use super::super::sheet::line;
use crate::kit::picture::spacetime::{Status, Tag};
use crate::list::{Anchor, Font, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::path::Point;

const PADDING: f64 = 2.0;

pub(super) fn cells(tag: &Tag) -> impl Iterator<Item = (String, Option<usize>)> {
    let text = (!tag.text.is_empty()).then(|| (tag.text.clone(), None));
    text.into_iter().chain(tag.stamp.iter().enumerate().map(|(at, number)| (number.to_string(), Some(at))))
}

fn cell_width(text: &str, font: Font) -> f64 {
    font.width(text) + font.size - 7.0
}

pub(super) fn height(font: Font) -> f64 {
    1.6 * font.size
}

pub(super) fn width(tag: &Tag, font: Font) -> f64 {
    cells(tag).map(|(text, _)| cell_width(&text, font)).sum::<f64>() + 2.0 * PADDING
}

/// The entries of a vector that exceed those of `rival` are marked.
pub(super) fn items(tag: &Tag, center: Point, font: Font, rival: &[i64]) -> Vec<Item> {
    let rect = Rect::around(center, width(tag, font), height(font));
    let body = rect.item(5.0).fill(Paint::Raised);
    let (body, ink) = match (tag.status, tag.tone) {
        (Some(Status::Discarded), _) => (body.fill(Paint::BadSoft).stroke(Paint::Bad, 1.2), Paint::Ink),
        (Some(Status::Waiting), tone) => (body.stroke(Paint::line(tone), 1.4).dash(3.0, 3.0), Paint::Muted),
        (None, Tone::Plain) => (body.stroke(Paint::Edge, 1.2), Paint::Ink),
        (None, tone @ (Tone::Era(_) | Tone::Owner(_))) => {
            (body.fill(Paint::soft(tone)).stroke(Paint::line(tone), 1.4), Paint::Ink)
        }
        (None, tone) => (body.fill(Paint::solid(tone)), Paint::on(tone)),
    };
    let mut items = vec![body];
    let mut rest = rect.inset(PADDING, 0.0);
    if tag.status == Some(Status::Discarded) {
        items.push(Item::line((rest.x, center.1), (rest.right(), center.1)).stroke(Paint::Bad, 1.2));
    }
    for (text, entry) in cells(tag) {
        let cell = rest.take_left(cell_width(&text, font));
        if entry > Some(0) {
            items.push(Item::line((cell.x, cell.y), (cell.x, cell.bottom())).stroke(Paint::Muted, 1.0));
        }
        let is_ahead = rival.len() > 1 && entry.is_some_and(|at| tag.stamp.get(at) > rival.get(at));
        items.extend(is_ahead.then(|| cell.item(4.0).fill(Paint::Amber).stroke(Paint::Cursor, 1.2)));
        let ink = if is_ahead { Paint::OnAmber } else { ink };
        items.push(line(cell.center(), text, font, Anchor::Middle).class("value").fill(ink));
    }
    items
}
