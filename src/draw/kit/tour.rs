//! Where a reader is in a tour, as plain data.

use serde::{Deserialize, Serialize};

use crate::model::Tone;
use crate::sim::Address;
use crate::{Lang, say, word};

/// A position on the track, from 0 to [`TRACK_END`].
pub type TrackPosition = u16;

pub const TRACK_END: TrackPosition = 1_000;

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TourView {
    /// The stop whose caption shows, counted from 0, and how many there are.
    pub stop: usize,
    pub stops: usize,
    /// Whether the picture is still on its way to that stop.
    pub is_ahead: bool,
    /// On a fork, it is empty unless the author explains this moment.
    pub caption: Vec<Span>,
    pub highlighted: Vec<Address>,
    /// Each chapter's title, and where it starts. Without chapters, each stop has an untitled mark.
    pub chapters: Vec<(String, TrackPosition)>,
    /// On a fork, this is where that leaves the track.
    pub position: TrackPosition,
    pub fork: Option<Fork>,
    pub strip: Option<StripView>,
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

/// A piece of a caption.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Span {
    pub text: String,
    pub is_strong: bool,
    pub is_code: bool,
}

/// The reader's own run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Fork {
    /// The cursor position at which it left the tour.
    pub step: u32,
    /// The latest of the reader's interventions, oldest first.
    pub marks: Vec<ForkMark>,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ForkMark {
    pub text: String,
    pub is_command: bool,
}

impl TourView {
    /// The index of the chapter that the caption belongs to.
    pub fn chapter(&self) -> usize {
        let is_reached = |start: TrackPosition| start <= self.position;
        self.chapters.iter().filter(|(_, start)| is_reached(*start)).count().saturating_sub(1)
    }

    /// The caption without its emphasis.
    pub fn text(&self) -> String {
        self.caption.iter().map(|span| span.text.as_str()).collect()
    }

    pub fn is_at_end(&self) -> bool {
        self.fork.is_none() && !self.is_ahead && self.stop + 1 >= self.stops
    }
}
