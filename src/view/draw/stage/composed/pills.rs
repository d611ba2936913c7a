//! The shapes of a message: a dot, or a pill with its label. Each is centered on the origin.

use super::rect::Rect;
use super::sheet::{BOLD, TEXT, line};
use crate::area::Area;
use crate::kit::traffic::TokenLabel;
use crate::list::{Anchor, Item};
use crate::model::Tone;
use crate::palette::Paint;
use crate::stage::glyphs::ORIGIN;

pub(super) const DOT_RADIUS: f64 = 4.0;
const HEIGHT: f64 = 20.0;
/// A longer face is left to the tooltip, because half of it would mislead.
const FACE_WIDTH_MAX: f64 = 170.0;

/// The dot of a request, or the hollow one of a response.
pub(super) fn disc(paint: Paint, is_response: bool) -> Item {
    let circle = Item::circle(ORIGIN, DOT_RADIUS);
    if is_response { circle.fill(Paint::Paper).stroke(paint, 1.5) } else { circle.fill(paint) }
}

/// The parts of a label that are shown. With neither, the pill is a large dot.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) struct Pill<'a> {
    pub name: &'a str,
    pub face: &'a str,
}

impl<'a> Pill<'a> {
    /// The forms of a label that name the message, the longest first.
    pub(super) fn named(label: &'a TokenLabel) -> [Pill<'a>; 2] {
        let face = if BOLD.width(&label.face) <= FACE_WIDTH_MAX { label.face.as_str() } else { "" };
        [face, ""].map(|face| Pill { name: &label.name, face })
    }

    fn gap(self) -> f64 {
        if self.name.is_empty() || self.face.is_empty() { 0.0 } else { 5.0 }
    }

    pub(super) fn area(self) -> Area {
        if self == Pill::default() {
            return Area::circle(ORIGIN, 7.0);
        }
        let width = TEXT.width(self.name) + self.gap() + BOLD.width(self.face) + 14.0;
        Rect::around(ORIGIN, width, HEIGHT).area(HEIGHT / 2.0)
    }

    pub(super) fn items(self, tone: Tone, is_hollow: bool) -> Vec<Item> {
        let (fill, ink) = match tone {
            Tone::Bad if is_hollow => (Paint::BadSoft, Paint::Ink),
            _ if is_hollow => (Paint::Raised, Paint::text(tone)),
            // No text has enough contrast on these colors.
            Tone::Era(_) | Tone::Owner(_) => (Paint::soft(tone), Paint::Ink),
            _ => (Paint::solid(tone), Paint::on(tone)),
        };
        let mut items = vec![self.area().item().class("box").fill(fill).stroke(Paint::line(tone), 1.6)];
        // Both texts start at the split, so a narrower font leaves no hole between them.
        let split = 7.0 + TEXT.width(self.name) - self.area().half.0;
        let texts =
            [(self.name, TEXT, split, Anchor::End), (self.face, BOLD, split + self.gap(), Anchor::Start)];
        for (text, font, x, anchor) in texts.into_iter().filter(|(text, ..)| !text.is_empty()) {
            let (x, anchor) = if self.gap() > 0.0 { (x, anchor) } else { (0.0, Anchor::Middle) };
            items.push(line((x, 0.0), text, font, anchor).class("value").fill(ink));
        }
        items
    }
}
