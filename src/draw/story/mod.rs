//! A story: numbered passages beside a sequence diagram of the messages that matter.

mod model;

pub use model::{EventKind, Lane, Passage, PassageKind, Restored, Row, Story, StoryMessage};
