//! Where a reader is in a tour, as plain data.

use serde::{Deserialize, Serialize};

use super::commentary::Button;
use crate::model::Tone;
use crate::{Lang, say, word};

/// A position on the track, from 0 to [`TRACK_END`].
pub type TrackPosition = u16;

pub const TRACK_END: TrackPosition = 1_000;

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TourView {
    /// The script's stop, counted from 0, and how many it has. On the reader's run, it is the stop that they have left.
    pub stop: usize,
    pub stops: usize,
    /// Whether the picture is still on its way to a stop.
    pub is_ahead: bool,
    /// Whether it shows the script's last stop.
    pub is_at_end: bool,
    /// Whether the track has the reader's moves instead of the script's chapters.
    pub is_own_run: bool,
    /// A figure without chapters has a row of dots instead.
    pub has_track: bool,
    /// Whether it has one while the script is shown too. Otherwise the reader's track takes the place of the dots.
    pub script_has_track: bool,
    /// Each chapter's title, and where it starts. Without chapters, each stop has an untitled mark.
    pub chapters: Vec<(String, TrackPosition)>,
    /// On the reader's run, the result of each of those.
    pub results: Vec<Band>,
    pub position: TrackPosition,
    pub strip: Option<StripView>,
    /// The place in words: `8 of 26`.
    pub count: String,
    pub back: Button,
    pub next: Button,
    /// Leads to the tour from another run, or from the tour to the reader's run.
    pub swap: Option<Button>,
}

/// What a fault would lead to after each of some steps.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StripView {
    pub question: String,
    /// How the results were found, in sentences, and the script's actions.
    pub assumptions: Vec<String>,
    pub actions: Vec<String>,
    /// The results after each step, in the order in which they happen.
    pub cells: Vec<Vec<Band>>,
    /// Where each cell starts on the track, and where the last one ends.
    pub edges: Vec<TrackPosition>,
    /// The cell whose fork is shown.
    pub marker: Option<usize>,
    /// Otherwise, the cell of the tour's present step. Wide labels can move it away from its place on the track.
    pub present: Option<usize>,
    /// Whether the reader has come to its steps, and is not on a fork of their own, to which it would seem to apply.
    pub is_relevant: bool,
    /// Whether the tour is at the stop that points to the strip.
    pub is_introduced: bool,
}

/// One result of a fault.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Band {
    pub label: String,
    pub tone: Tone,
}

impl Default for Band {
    fn default() -> Band {
        Band { label: String::new(), tone: Tone::Plain }
    }
}

impl StripView {
    /// The marker's place and its results, for a screen reader.
    pub fn result(&self, lang: Lang) -> String {
        let Some((cell, bands)) = self.marker.and_then(|cell| Some((cell + 1, self.cells.get(cell)?))) else {
            return say!(lang, "No fault yet", "尚未注入故障");
        };
        let labels =
            Vec::from_iter(bands.iter().map(|band| band.label.as_str())).join(word!(lang, ", ", "，"));
        say!(lang, "Step {cell} of {}: {labels}", "第 {cell} 步，共 {} 步：{labels}", self.cells.len())
    }

    /// The marker's place on the track.
    pub(crate) fn marker_position(&self) -> Option<TrackPosition> {
        let cell = self.marker?;
        Some(self.edges.get(cell)?.midpoint(*self.edges.get(cell + 1)?))
    }
}

impl TourView {
    /// The index of the chapter that the caption belongs to.
    pub fn chapter(&self) -> usize {
        let is_reached = |start: TrackPosition| start <= self.position;
        self.chapters.iter().filter(|(_, start)| is_reached(*start)).count().saturating_sub(1)
    }

    /// Whether it shows one of the script's own runs.
    pub fn is_on_script(&self) -> bool {
        !self.is_own_run && self.strip.as_ref().is_none_or(|strip| strip.marker.is_none())
    }

    /// The place for a screen reader.
    pub fn spoken(&self) -> String {
        let title = self.chapters.get(self.chapter()).map_or("", |(title, _)| title);
        let result = self.results.get(self.chapter()).map_or("", |band| &band.label);
        Vec::from_iter([title, result, &self.count].into_iter().filter(|it| !it.is_empty())).join(" ")
    }
}
