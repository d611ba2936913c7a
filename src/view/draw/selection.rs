//! What the reader can select.

use serde::{Deserialize, Serialize};

use crate::sim::{Address, EventId};

/// Something that can be chosen, anywhere on the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Selection {
    /// A node or a client.
    Party(Address),
    /// A message under way.
    Message(EventId),
    /// A step of the recording.
    Step(u32),
    /// A key, by its position on the circle.
    Key(u64),
}
