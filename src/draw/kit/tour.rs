//! Where a reader is in a tour, as plain data.

use serde::{Deserialize, Serialize};

use crate::sim::Address;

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
    pub caption: Vec<Span>,
    pub highlighted: Vec<Address>,
    /// Each chapter's title, and where it starts. Without chapters, each stop has an untitled mark.
    pub chapters: Vec<(String, TrackPosition)>,
    /// On a fork, this is where that leaves the track.
    pub position: TrackPosition,
    pub fork: Option<Fork>,
}

/// A piece of a caption.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Span {
    pub text: String,
    pub is_strong: bool,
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
