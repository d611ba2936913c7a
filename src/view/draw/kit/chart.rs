//! Line charts over virtual time, as plain data.

use crate::model::Tone;

/// Series that share both axes. The value axis starts at 0 and fits the data.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Chart {
    /// What is plotted, with its unit: `requests/s`.
    pub title: String,
    /// The left end of the time axis, in µs.
    pub from_us: u64,
    /// The right end of the time axis, in µs.
    pub to_us: u64,
    /// The number of decimal places in a value: with 2, the value 150 means 1.5.
    pub decimals: u8,
    /// The series, back to front. The legend shows each one's label and last value.
    pub series: Vec<Series>,
    /// A horizontal line, such as a capacity or an alert threshold.
    pub threshold: Option<i64>,
    /// Shaded periods: start and end in µs, color and tooltip.
    pub periods: Vec<(u64, u64, Tone, String)>,
}

impl Chart {
    /// A chart of the `window_us` that end at `now_us`. Until that much time has passed, its axis starts at 0.
    pub fn new(title: &str, now_us: u64, window_us: u64, series: Vec<Series>) -> Chart {
        let from_us = now_us.saturating_sub(window_us);
        Chart { title: title.to_owned(), from_us, to_us: from_us + window_us, series, ..Chart::default() }
    }
}

/// One line of a [`Chart`].
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Series {
    /// Its name in the legend: a word or two.
    pub label: String,
    /// Its color.
    pub tone: Tone,
    /// Whether the line is dashed.
    pub dashed: bool,
    /// Times in µs with their values, oldest first. `None` leaves a gap in the line.
    pub points: Vec<(u64, Option<i64>)>,
}

impl Series {
    /// A solid line, for example through `Gauge::samples`.
    pub fn new(label: &str, tone: Tone, points: impl IntoIterator<Item = (u64, Option<i64>)>) -> Series {
        Series { label: label.to_owned(), tone, dashed: false, points: points.into_iter().collect() }
    }

    /// The same line, dashed.
    pub fn dashed(self) -> Series {
        Series { dashed: true, ..self }
    }
}
