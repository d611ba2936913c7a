//! Tells how a run came to a failure or to a step (`docs/guides/STORIES.md`).

pub use lamplight_draw::story::*;
use serde::{Deserialize, Serialize};

/// What to tell.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct StoryRequest {
    /// The step to explain, counted from 1. Without one, the run's failure.
    pub step: Option<u32>,
    /// Whether the diagram also has the messages that do not matter.
    pub shows_all: bool,
}
