//! A chart of the recent past with one row per node, as plain data.

use crate::model::Tone;

/// Bars and marks on an axis of virtual time. What lies outside the axis is clipped.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Timeline {
    /// The left end of the axis, in µs.
    pub from_us: u64,
    /// The right end of the axis, in µs.
    pub to_us: u64,
    /// The kinds of bar, back to front. They form the legend.
    pub kinds: Vec<BarKind>,
    /// The rows, top to bottom.
    pub rows: Vec<TimelineRow>,
    /// Periods with a hazard, in µs. They are shaded across all rows.
    pub hazards: Vec<(u64, u64)>,
}

/// How a bar is drawn. Bars of different styles stay visible where they overlap.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum BarStyle {
    /// A dashed line.
    Dashed,
    /// A tinted box with an outline.
    Outlined,
    /// A thin solid bar.
    Solid,
    /// Diagonal hatching.
    Hatched,
}

/// A state that a row can be in.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct BarKind {
    /// Its name in the legend: a word or two.
    pub label: String,
    /// Its tooltip.
    pub hint: String,
    /// Its shape.
    pub style: BarStyle,
    /// Its color.
    pub tone: Tone,
}

impl BarKind {
    /// A kind of bar.
    pub fn new(label: &str, hint: &str, style: BarStyle, tone: Tone) -> BarKind {
        BarKind { label: label.to_owned(), hint: hint.to_owned(), style, tone }
    }
}

/// The past of one node.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct TimelineRow {
    /// The row header.
    pub name: String,
    /// Each bar's index in [`Timeline::kinds`], and its start and end in µs.
    pub bars: Vec<(u8, u64, u64)>,
    /// Events, oldest first.
    pub marks: Vec<TimelineMark>,
}

/// An event on a row.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct TimelineMark {
    /// When it happened, in µs.
    pub at_us: u64,
    /// A few characters. They are left out where a later mark needs the space.
    pub text: String,
    /// Its tooltip.
    pub hint: String,
    /// Its color.
    pub tone: Tone,
}

impl TimelineMark {
    /// A mark.
    pub fn new(at_us: u64, text: String, hint: String, tone: Tone) -> TimelineMark {
        TimelineMark { at_us, text, hint, tone }
    }
}
