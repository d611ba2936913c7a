//! Symbols that the stage and its legend share. Each is centred on the origin.

use crate::list::{Anchor, Font, Item};
use crate::model::{Message, Tone};
use crate::palette::Paint;
use crate::path::{Path, Point};

/// The smallest text on a stage.
pub(super) const SMALL: Font = Font::regular(11.0);
pub(super) const SMALL_BOLD: Font = Font::bold(11.0);
pub(super) const ORIGIN: Point = (0.0, 0.0);
/// A smaller message has no room for its letter.
pub(super) const LETTER_RADIUS_MIN: f64 = 8.0;

/// A line of text centred on a point, both horizontally and vertically.
pub(super) fn label((x, y): Point, text: impl Into<String>, font: Font) -> Item {
    Item::text((x, y + 0.35 * font.size), text, font, Anchor::Middle)
}

/// A message: solid for a request and hollow for a response.
pub(super) fn message(message: &Message, radius: f64) -> Vec<Item> {
    let (line, tone) = (Paint::line(message.tone), message.tone);
    let (fill, ink) =
        if message.answer { (Paint::Paper, Paint::text(tone)) } else { (line, Paint::on(tone)) };
    let mut items = vec![Item::circle(ORIGIN, radius).class("body").fill(fill).stroke(line, 1.8)];
    if radius >= LETTER_RADIUS_MIN {
        items.push(label(ORIGIN, message.letter, SMALL_BOLD).fill(ink));
    }
    items
}

/// A lost message or a cut link.
pub(super) fn cross(arm: f64) -> Item {
    Item::path(Path::cross(ORIGIN, arm)).class("cross").stroke(Paint::Bad, (arm * 0.45).min(2.4)).round()
}

/// A paused node or a held message.
pub(super) fn pause() -> Item {
    let mut bars = Path::through([(-2.0, -3.5), (-2.0, 3.5)]);
    bars.polyline([(2.0, -3.5), (2.0, 3.5)]);
    Item::group(vec![Item::circle(ORIGIN, 7.0).fill(Paint::Ink), Item::path(bars).stroke(Paint::Paper, 2.0)])
        .class("pause")
}

/// Writes that wait for fsync.
pub(super) fn unsynced(paint: Paint) -> Item {
    let sheet =
        Item::rect((-6.0, -5.0), 12.0, 10.0, 2.5).fill(Paint::Paper).stroke(paint, 1.4).dash(2.5, 2.0);
    Item::group(vec![sheet]).class("unsynced")
}

pub(super) fn lock(paint: Paint) -> Item {
    let mut shackle = Path::default();
    shackle.arc((0.0, -2.0), 2.6, -0.35, 0.35);
    Item::group(vec![
        Item::path(shackle).stroke(paint, 1.5),
        Item::rect((-4.5, -1.0), 9.0, 6.5, 1.0).fill(paint),
    ])
    .class("lock")
}

/// An invariant violation.
pub(crate) fn alert(fill: Paint, ink: Paint) -> Item {
    let triangle = Path::through([(0.0, -8.0), (8.5, 6.5), (-8.5, 6.5)]);
    let mut mark = Path::through([(0.0, -3.0), (0.0, 2.0)]);
    mark.polyline([(0.0, 3.2), (0.0, 5.2)]);
    Item::group(vec![Item::path(triangle).fill(fill), Item::path(mark).stroke(ink, 2.0)]).class("alert")
}

/// An item's class: its kind, its tone and the flags that are set.
pub(super) fn class(kind: &str, tone: Tone, flags: &[(bool, &str)]) -> String {
    let mut class = [kind, " tone-", Paint::line(tone).name()].concat();
    class.extend(flags.iter().filter(|(is_set, _)| *is_set).flat_map(|(_, flag)| [" ", flag]));
    class
}
