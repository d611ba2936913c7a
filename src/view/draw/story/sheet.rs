//! Finds room for the rows of a strip, from top to bottom.

use crate::list::{Anchor, Font, Item};
use crate::path::Point;

pub(super) const TEXT: Font = Font::regular(12.5);
pub(super) const BOLD: Font = Font::bold(12.5);
pub(super) const LINE_HEIGHT: f64 = 16.0;
/// The space between a label and the left or right edge.
pub(super) const MARGIN: f64 = 4.0;
/// The space above the first row and below the last.
const PADDING: f64 = 7.0;
/// No row reaches farther above the point where it meets its lane.
const RISE_MAX: f64 = 24.0;

/// A line of text, centered vertically on a point.
pub(super) fn line((x, y): Point, text: impl Into<String>, font: Font, anchor: Anchor) -> Item {
    Item::text((x, y + 0.35 * font.size), text, font, anchor)
}

/// The left end of something centered on `center`, moved to lie between `low` and `high`.
pub(super) fn centered(center: f64, width: f64, low: f64, high: f64) -> f64 {
    (center - width / 2.0).min(high - width).max(low)
}

/// The space that something takes.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Bounds {
    pub left: f64,
    pub right: f64,
    pub top: f64,
    pub bottom: f64,
}

impl Bounds {
    pub(super) fn new(left: f64, width: f64, top: f64, height: f64) -> Bounds {
        Bounds { left, right: left + width, top, bottom: top + height }
    }

    pub(super) fn lowered(self, by: f64) -> Bounds {
        Bounds { top: self.top + by, bottom: self.bottom + by, ..self }
    }

    pub(super) fn overlaps(self, other: Bounds) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }
}

/// One way to draw a row, with y = 0 where it meets its lane.
#[derive(Default)]
pub(super) struct Figure {
    pub items: Vec<Item>,
    /// The space of its text and tiles. Lanes are interrupted there.
    pub labels: Vec<Bounds>,
    /// The space of its lines and symbols.
    pub marks: Vec<Bounds>,
}

impl Figure {
    fn bounds(&self, y: f64) -> impl Iterator<Item = Bounds> {
        self.labels.iter().chain(&self.marks).map(move |bounds| bounds.lowered(y))
    }
}

/// The rows placed so far.
#[derive(Default)]
pub(super) struct Sheet {
    pub items: Vec<Item>,
    pub labels: Vec<Bounds>,
    /// The space that later rows can still collide with.
    taken: Vec<Bounds>,
    bottom: f64,
}

impl Sheet {
    /// Draws the figure that fits highest, at `y_min` or below, and returns its y. Earlier figures win a tie.
    pub(super) fn place(&mut self, y_min: f64, figures: Vec<Figure>) -> f64 {
        self.taken.retain(|taken| taken.bottom > y_min - RISE_MAX);
        let placed = figures.into_iter().map(|figure| (self.highest(y_min, &figure), figure));
        let Some((y, figure)) = placed.min_by(|a, b| a.0.total_cmp(&b.0)) else { return y_min };
        self.bottom = figure.bounds(y).map(|bounds| bounds.bottom).fold(self.bottom, f64::max);
        self.taken.extend(figure.bounds(y));
        self.labels.extend(figure.labels.iter().map(|label| label.lowered(y)));
        self.items.push(Item::group(figure.items).at((0.0, y)).class("row"));
        y
    }

    fn highest(&self, y_min: f64, figure: &Figure) -> f64 {
        let mut y = figure.bounds(0.0).map(|bounds| PADDING - bounds.top).fold(y_min, f64::max).ceil();
        while figure.bounds(y).any(|bounds| self.taken.iter().any(|taken| taken.overlaps(bounds))) {
            y += 1.0;
        }
        y
    }

    pub(super) fn height(&self) -> f64 {
        (self.bottom + PADDING).ceil()
    }
}
