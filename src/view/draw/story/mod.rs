//! A story: numbered passages beside a sequence diagram of the messages that matter.

mod arrows;
mod columns;
mod document;
mod key;
mod layout;
mod lifelines;
mod model;
mod notes;
mod sheet;
#[cfg(test)]
mod tests;
mod words;

pub use document::svg;
pub use layout::{Layout, layout};
pub use model::{EventKind, Lane, Passage, PassageKind, Restored, Row, Story, StoryMessage};
pub use words::cells_text;
