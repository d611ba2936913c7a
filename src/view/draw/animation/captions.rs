//! The band below the stage: a bar with a segment for each stop, and the caption.

use crate::list::{Anchor, Font, Item};
use crate::palette::Paint;

const FONT: Font = Font::regular(16.0);
const LINE_HEIGHT: f64 = 22.0;
const MARGIN: f64 = 14.0;
const SEGMENT_GAP: f64 = 3.0;

/// What a frame says.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Caption {
    pub text: String,
    /// Whether the picture has left what the text says, for the next stop.
    pub is_ahead: bool,
    /// The current stop, from 0.
    pub stop: usize,
    pub stops: usize,
}

impl Caption {
    fn lines(&self, width: f64) -> Vec<&str> {
        FONT.wrap(&self.text, width - 2.0 * MARGIN)
    }

    pub(super) fn height(&self, width: f64) -> f64 {
        2.0 * MARGIN + LINE_HEIGHT * self.lines(width).len() as f64
    }

    pub(super) fn item(&self, width: f64) -> Item {
        let pitch = (width - 2.0 * MARGIN + SEGMENT_GAP) / self.stops.max(1) as f64;
        let segment = |stop: usize| {
            let paint = if stop <= self.stop { Paint::Cursor } else { Paint::Lane };
            Item::rect((MARGIN + pitch * stop as f64, 5.0), pitch - SEGMENT_GAP, 3.0, 1.5).fill(paint)
        };
        let ink = if self.is_ahead { Paint::Muted } else { Paint::Ink };
        let line = |(number, text): (u16, &str)| {
            Item::text((MARGIN, 11.0 + LINE_HEIGHT * f64::from(number)), text, FONT, Anchor::Start).fill(ink)
        };
        Item::group((0..self.stops).map(segment).chain((1..).zip(self.lines(width)).map(line)).collect())
    }
}
